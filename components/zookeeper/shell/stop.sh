# shellcheck shell=bash
## The hook before a member stops: while this one serves it waits until the others make a majority without it.
serves() {
  # shellcheck disable=SC2016
  timeout 5 bash -c 'exec 3<>"/dev/tcp/$0/__CLIENT_PORT__" && echo srvr >&3 && grep -q "^Mode: " <&3' "$1" 2>/dev/null
}
hosts=$(. ./hosts.sh)
members=$(echo "$hosts" | wc -l)
[ "$members" -gt 2 ] || exit 0
# shellcheck disable=SC2170
while [ "$SECONDS" -lt __LIMIT__ ] && serves 127.0.0.1; do
  others=0
  for host in $hosts; do
    case "$host" in "$HOSTNAME".*) ;; *) serves "$host" && others=$((others + 1)) ;; esac
  done
  [ "$others" -le $((members / 2)) ] || exit 0
  sleep 1
done
exit 0
