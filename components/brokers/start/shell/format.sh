# shellcheck shell=sh
## Formats the storage of a KRaft node, if it is empty.
: "${directories:?}" "${unfinished:?}" "${pod:?}" "${node_id:?}"

. ./beginAnew.sh
formatted=0
missing=0
for directory in $directories; do
  meta="$directory/meta.properties"
  if [ -f "$meta" ]; then
    formatted=$((formatted + 1))
    same cluster.id "$CLUSTER_ID" "$meta" "the volume belongs to another cluster"
    same_node "$meta"
  else
    missing=$((missing + 1))
    if [ ! -e "$unfinished" ] && [ -d "$directory" ] && [ -n "$(ls -A "$directory")" ]; then
      refuse "$directory has data but no meta.properties: the storage lost its identity. Nothing was changed. \
Restore the file, or empty the volume of this one node so that it copies its data from the others"
    fi
  fi
done

if [ "$missing" -eq 0 ]; then
  echo "node $node_id: storage is formatted for cluster $CLUSTER_ID"
else
  if [ "$formatted" -gt 0 ] && [ ! -e "$unfinished" ]; then
    refuse "__DATA__ holds only part of a node's storage. Nothing was changed. Restore the rest, or empty the \
volume of this one node so that it copies its data from the others"
  fi
  . ./emptyVoter.sh
  . ./firstVoters.sh
  true > "$unfinished" || refuse "cannot write to __DATA__: check the volume and the pod's fsGroup"
  # Standard output would show the keys of SCRAM users from 4.3 on.
  if ! errors=$(. ./formatter.sh 2>&1 >/dev/null); then
    refuse "formatting the storage failed: $(printf '%s\n' "$errors" | tail -n 5)"
  fi
  rm -f "$unfinished"
  echo "node $node_id: formatted its storage for cluster $CLUSTER_ID"
fi
