#!/bin/sh
# Prepares a Kafka node: its server.properties, and its storage on first start.
set -eu
# Process 1 gets no signal that it has not asked for: a pod that is deleted now would start its server, and keep it until it is killed.
trap 'exit 143' TERM

template='/etc/kafka-platform/server.properties'
properties='/run/kafka-platform/server.properties'
directories='/var/lib/kafka/data/kafka-metadata /var/lib/kafka/data/kafka-log0'
# Stays behind when formatting is cut short, so that the next start finishes it.
unfinished='/var/lib/kafka/data/.formatting'
storage_tool='/opt/kafka/bin/kafka-storage.sh'

# The reason shows in `kubectl describe pod` too.
refuse() {
  echo "refused: $1" >&2
  echo "refused: $1" > "${TERMINATION_LOG:-/dev/termination-log}" 2>/dev/null || true
  exit 1
}

# same <key> <expected> <file> <meaning>: the file's value of the key is the expected one.
same() {
  found=$(sed -n "s/^$1=//p" "$3" | tr -d '\r\\')
  [ "$found" = "$2" ] || refuse "$3 has $1 '$found', expected '$2': $4. Nothing was changed"
}

# same_node <file>: the storage is this node's. A volume that came from ZooKeeper says broker.id.
same_node() {
  key=node.id
  grep -q '^node.id=' "$1" || key=broker.id
  same "$key" "$node_id" "$1" "the volume belongs to another node"
}

# warn_below <found> <wanted> <what> <why>: a limit that hurts only under load is worth a line, not a refusal.
warn_below() {
  case "$1" in '' | *[!0-9]*) return 0 ;; esac
  [ "$1" -ge "$2" ] || echo "warning: $3 is $1, expected at least $2: $4"
}

pod=${HOSTNAME:-}
ordinal=${pod##*-}
case "$pod" in
  *-*) ;;
  *) refuse "pod name '$pod' has no ordinal: expected the name of a StatefulSet pod such as kafka-0 in HOSTNAME" ;;
esac
case "$ordinal" in
  '' | *[!0-9]* | 0?*) refuse "pod name '$pod' has no ordinal: expected it to end in a number, as kafka-0 does" ;;
esac
[ -n "${CLUSTER_ID:-}" ] || refuse "CLUSTER_ID is not set: expected the cluster id of this stack"
[ -r "$template" ] || refuse "$template is missing: is the ConfigMap mounted?"
node_id=$((0 + ordinal))

# Halves the time of a start. One that is named in the JVM's own options wins.
case "$*" in
  *SharedArchiveFile*) ;;
  *) [ ! -r '/opt/kafka/kafka.jsa' ] || export KAFKA_OPTS='-XX:SharedArchiveFile=/opt/kafka/kafka.jsa' ;;
esac

# What is mounted may be meant for another pod already, with mounts and an image that this one does not have.
if [ -s "$properties" ] && [ "$(cat '/etc/kafka-platform/revision' 2>/dev/null || true)" != "${REVISION:-}" ]; then
  echo "node $node_id: keeps the configuration that its pod was made with"
else
# Without an answer of the issuer the sidecar writes an empty set: passwords need no keys.
[ -s '/run/kafka-token-keys/client.json' ] || echo "waiting for the sidecar to write /run/kafka-token-keys/client.json"
until [ -s '/run/kafka-token-keys/client.json' ]; do sleep 0.1; done
issuer=$(cat '/run/kafka-token-keys/issuer')
  cp '/etc/kafka-platform'/log4j* '/run/kafka-platform/' 2>/dev/null || true
  sed -e "s|@NODE_ID@|$node_id|g" -e "s|@POD@|$pod|g" -e "s|@TOKEN_ISSUER@|$issuer|g" "$template" > "$properties.new" &&
    mv "$properties.new" "$properties" || refuse "cannot write to /run/kafka-platform: expected a writable volume there"
fi

for reference in $(grep -o '[$]{secret:[^}]*}' "$properties" | sort -u); do
  file=$(printf '%s\n' "$reference" | sed -e 's|^..secret:||' -e 's|}$||' -e 's|:|/|')
  [ -e "$file" ] || {
    echo "node $node_id: $file is gone, and opens nothing any more"
    sed -i "s|$reference|$(cat /proc/sys/kernel/random/uuid)|g" "$properties"
  }
done

warn_below "$(cat /proc/sys/vm/max_map_count 2>/dev/null || echo '')" 262144 "vm.max_map_count of the node" \
  "two files a segment are mapped, and beyond the limit the broker stops with 'Map failed'"
warn_below "$(ulimit -n)" 100000 "limit of open files" "a broker needs two to three a segment, and one a connection"

# refuse_if_exists <path>...: each path is a sign of another installation's data.
refuse_if_exists() {
  for path in "$@"; do
    case "$path" in '/var/lib/kafka/data'/lost+found/*) continue ;; esac
    [ ! -e "$path" ] || refuse "found $path, which belongs to another installation: expected an empty volume or this stack's \
storage. Nothing was changed. Give the stack other volumes, or delete the claim data-$pod and then the pod if you no longer need that \
data. See docs/runbooks/uninstall.md#volumes-of-another-installation"
  done
}

if [ ! -f '/var/lib/kafka/data/kafka-metadata/meta.properties' ]; then
  refuse_if_exists '/var/lib/kafka/data/kafka-log0/__cluster_metadata-0'
  if [ ! -f '/var/lib/kafka/data/kafka-log0/meta.properties' ]; then
    for sign in meta.properties myid version-2; do
      refuse_if_exists '/var/lib/kafka/data'/"$sign" '/var/lib/kafka/data'/*/"$sign" '/var/lib/kafka/data'/*/*/"$sign"
    done
  fi
fi

# Kafka that starts on a full disk deletes records that were acknowledged, and Kubernetes starts it again just where it ended: so it
# waits for room, and keeps a reserve of it.
reserve='/var/lib/kafka/data/.reserve'
free=0
least=0
larger=0
# look: what of the volume is free, and what has to be, in KiB.
look() {
  # Read from the right, as devices may have spaces in their names.
  set -- $(df -Pk '/var/lib/kafka/data' | sed -n 's/.* \([0-9][0-9]*\)  *[0-9][0-9]*  *\([0-9][0-9]*\)  *[0-9-][0-9]*%* .*/\1 \2/p')
  [ "$#" -eq 2 ] || { echo "warning: df did not say how full /var/lib/kafka/data is"; return 0; }
  free=$2
  # In MiB. The disk guard may have expanded the volume, and a setting below its present size has no effect.
  larger=$(($1 * 3 / 2048))
  # Bounded, as it may be a folder on a large disk that is there for others, too.
  least=$(($1 / 50))
  [ "$least" -lt 262144 ] || least=262144
}

look
if [ "$free" -lt "$least" ] && rm "$reserve" 2>/dev/null; then
  echo "node $node_id: /var/lib/kafka/data was full, and its reserve of $((least / 1024)) MiB is free now: raise kafka.storage.data \
to ${larger}Mi before that is full, too"
  look
fi
while [ "$free" -lt "$least" ]; do
  echo "waits for room: /var/lib/kafka/data has $((free / 1024)) MiB free, expected at least $((least / 1024)), as Kafka may delete records \
when it starts on a full disk. Raise kafka.storage.data to ${larger}Mi and run up: the node then starts by itself"
  # A signal ends `wait` at once, and `sleep` not at all.
  sleep 10 &
  wait $!
  look
done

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
    refuse "/var/lib/kafka/data holds only part of a node's storage. Nothing was changed. Restore the rest, or empty the \
volume of this one node so that it copies its data from the others"
  fi
  # Two of three voters that begin empty would elect a log without anything in it.
  if [ ! -e "$unfinished" ] && grep -qx "$pod" '/etc/kafka-platform/voted' 2>/dev/null; then
    refuse "the volume is empty, and this node has voted before. Nothing was changed. If one of the other voters leads, \
let it begin empty by coordination.emptyVoters: [$pod]"
  fi
  true > "$unfinished" || refuse "cannot write to /var/lib/kafka/data: check the volume and the pod's fsGroup"
  # Standard output would show the keys of SCRAM users from 4.3 on.
  if ! errors=$("$storage_tool" format --ignore-formatted "--cluster-id=$CLUSTER_ID" "--config=$properties" 2>&1 >/dev/null); then
    refuse "formatting the storage failed: $(printf '%s\n' "$errors" | tail -n 5)"
  fi
  rm -f "$unfinished"
  echo "node $node_id: formatted its storage for cluster $CLUSTER_ID"
fi

# Made anew, or larger, only where there is plenty: the room is meant for records.
if [ "$free" -gt $((least * 8)) ]; then
  # Some file systems can only be written to.
  fallocate -l $((least * 1024)) "$reserve" 2>/dev/null || [ -s "$reserve" ] ||
    dd if=/dev/zero of="$reserve" bs=1024 count="$least" 2>/dev/null || rm -f "$reserve"
fi


# Kills a stopping server once the sidecar says that no controller is left to agree to its shutdown.
kill_without_quorum() {
  bash -c 'exec 3<>/dev/tcp/127.0.0.1/9081 && printf "GET /quorum-gone HTTP/1.0\r\n\r\n" >&3 &&
    read -r _ status _ <&3 && [ "$status" = 200 ]' 2>/dev/null || return 0
  echo "the metadata quorum is gone, so the controlled shutdown cannot finish: the server is killed, and recovers its logs when it starts"
  kill -KILL "$server"
}

if [ "$#" -gt 0 ] && grep -qx 'process.roles=broker,controller' "$properties" &&
  grep -Eq '^controller\.quorum\.(voters|bootstrap\.servers)=.*,' "$properties"; then
  "$@" &
  server=$!
  trap 'again=1; kill -QUIT "$server" || true' QUIT
  trap 'again=1; kill -TERM "$server" || true; kill_without_quorum &' TERM
  # A signal ends `wait` at once.
  again=1
  while [ -n "$again" ]; do
    again=''
    status=0
    wait "$server" || status=$?
  done
  exit "$status"
fi

[ "$#" -eq 0 ] || exec "$@"
