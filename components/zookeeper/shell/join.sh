# shellcheck shell=sh
## Members with the old list and members with the new one could elect a leader each, if one of them had to be elected while the
## ensemble rolls. The first pod restarts last; while it leads, no one has to. The roll waits for new members.
: "${config:?}" "${pod:?}" "${voted:?}"

# join: comes back when a member that was never here before may start.
join() {
  list=$config
  wanted=$(grep -c '^server\.' "$list" || true)
  while :; do
    leader=''
    for host in $(. ./hosts.sh); do
      # shellcheck disable=SC2016
      answer=$(timeout 5 bash -c 'exec 3<>"/dev/tcp/$0/__CLIENT_PORT__" && echo mntr >&3 && cat <&3' "$host" 2>/dev/null || true)
      # The state alone: every member has metrics with "leader" in their names, further down.
      case "$answer" in *zk_server_state?leader*) leader=$host; break ;; esac
    done
    if [ -z "$leader" ]; then
      # A first start, or one that was let begin without data. Read anew: that may be said while it waits.
      grep -q "^${pod%-*}-[0-9]" "$voted" 2>/dev/null && ! grep -qx "$pod __MAY_BE_EMPTY__" "$voted" || return 0
      # Two of three members that begin empty would elect a leader without data.
      echo "waits for a leader to copy from: the volume is empty, and the ensemble has voted before. If all others have lost their \
data too, let it begin without by coordination.emptyVoters: [$pod]"
      sleep 10
      continue
    fi
    [ "$(printf '%s\n' "$answer" | sed -n 's/^zk_quorum_size[^0-9]*\([0-9]*\).*/\1/p')" != "$wanted" ] || return 0
    [ "${leader%%.*}" != "${pod%-*}-0" ] || return 0
    echo "waits until ${pod%-*}-0 leads: delete pod ${leader%%.*}, which leads now, while all members are Ready"
    sleep 10
  done
}
