# shellcheck shell=sh
: "${node_id:?}"

# The reason shows in `kubectl describe pod` too.
refuse() {
  echo "refused: $1" >&2
  echo "refused: $1" > "${TERMINATION_LOG:-/dev/termination-log}" 2>/dev/null || true
  exit 1
}

# same <key> <expected> <file> <meaning>: the file's value of the key is the expected one.
same() {
  # shellcheck disable=SC1003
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
