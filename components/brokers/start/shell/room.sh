# shellcheck shell=sh
## Kafka 4 takes any I/O error while it reads a log back for a corrupt segment, and cuts the log there (`LogLoader.recoverLog`).
: "${node_id:?}"

# Kafka that starts on a full disk deletes records that were acknowledged, and Kubernetes starts it again just where it ended: so it
# waits for room, and keeps a reserve of it.
reserve='__DATA__/.reserve'
free=0
least=0
larger=0
# look: what of the volume is free, and what has to be, in KiB.
look() {
  # Read from the right, as devices may have spaces in their names.
  # shellcheck disable=SC2046
  set -- $(df -Pk '__DATA__' | sed -n 's/.* \([0-9][0-9]*\)  *[0-9][0-9]*  *\([0-9][0-9]*\)  *[0-9-][0-9]*%* .*/\1 \2/p')
  [ "$#" -eq 2 ] || { echo "warning: df did not say how full __DATA__ is"; return 0; }
  free=$2
  # In MiB. The disk guard may have expanded the volume, and a setting below its present size has no effect.
  larger=$(($1 * 3 / 2048))
  # Bounded, as it may be a folder on a large disk that is there for others, too.
  least=$(($1 / 50))
  [ "$least" -lt 262144 ] || least=262144
}

look
if [ "$free" -lt "$least" ] && rm "$reserve" 2>/dev/null; then
  echo "node $node_id: __DATA__ was full, and its reserve of $((least / 1024)) MiB is free now: raise __SIZE_SETTING__ \
to ${larger}Mi before that is full, too"
  look
fi
while [ "$free" -lt "$least" ]; do
  echo "waits for room: __DATA__ has $((free / 1024)) MiB free, expected at least $((least / 1024)), as Kafka may delete records \
when it starts on a full disk. Raise __SIZE_SETTING__ to ${larger}Mi and run up: the node then starts by itself"
  # A signal ends `wait` at once, and `sleep` not at all.
  sleep 10 &
  wait $!
  look
done
