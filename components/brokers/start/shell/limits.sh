# shellcheck shell=sh

warn_below "$(cat /proc/sys/vm/max_map_count 2>/dev/null || echo '')" 262144 "vm.max_map_count of the node" \
  "two files a segment are mapped, and beyond the limit the broker stops with 'Map failed'"
# shellcheck disable=SC3045
warn_below "$(ulimit -n)" 100000 "limit of open files" "a broker needs two to three a segment, and one a connection"
