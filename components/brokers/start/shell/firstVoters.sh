# shellcheck shell=sh disable=SC2034
## How a voter begins where the set of voters can change: as one of those that the cluster begins with, or to be added by those that
## vote. Never twice as one of the first: two of three that do so elect a log without anything in it, and the third one cuts off its own.
: "${pod:?}" "${node_id:?}" "${unfinished:?}" "${begins?}"
  quorum=--no-initial-controllers
  first=''
  first="$first,__VOTER_ID__@__VOTER_ADDRESS__:$(printf '%.16s%05dA' "$CLUSTER_ID" __VOTER_ID__)"
  case "$first" in
    *",$node_id@"*) [ -e '__VOTED__' ] || quorum="--initial-controllers=${first#,}" ;;
  esac
  if [ "$begins" = "$pod" ]; then
    quorum=--standalone
  elif [ "$(cat '__VOTED__' 2>/dev/null)" = "$pod" ] && [ ! -e "$unfinished" ]; then
    refuse "the volume is empty, and no other node has the metadata that was on it. Nothing was changed. \
Bring the volume back, or begin without any topic by coordination.emptyVoters: [$pod]"
  elif [ "$quorum" = --no-initial-controllers ]; then
    echo "node $node_id: has no metadata, and waits for voters that have. If all have lost their volumes, begin without any topic \
by naming all of them in coordination.emptyVoters"
  fi
