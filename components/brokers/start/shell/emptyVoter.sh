# shellcheck shell=sh
: "${pod:?}" "${unfinished:?}"
  # Two of three voters that begin empty would elect a log without anything in it.
  if [ ! -e "$unfinished" ] && grep -qx "$pod" '__VOTED__' 2>/dev/null; then
    refuse "the volume is empty, and this node has voted before. Nothing was changed. If one of the other voters leads, \
let it begin empty by coordination.emptyVoters: [$pod]"
  fi
