# shellcheck shell=sh
## A password that is given up leaves the Secret before the last node has heard of it, and Kafka takes a reference to a file
## that is not there for the password itself, which everybody could read.
: "${properties:?}" "${node_id:?}"

# shellcheck disable=SC2013
for reference in $(grep -o '[$]{secret:[^}]*}' "$properties" | sort -u); do
  file=$(printf '%s\n' "$reference" | sed -e 's|^..secret:||' -e 's|}$||' -e 's|:|/|')
  [ -e "$file" ] || {
    echo "node $node_id: $file is gone, and opens nothing any more"
    sed -i "s|$reference|$(cat /proc/sys/kernel/random/uuid)|g" "$properties"
  }
done
