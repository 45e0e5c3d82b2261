# shellcheck shell=sh
## A controller that leads brokers by the log of an attempt that was given up would undo what they did meanwhile.
: "${chroot:?}"

if [ -e '__METADATA__' ]; then
  answers=$(zookeeper "get $chroot/cluster/id" "get $chroot/migration" || true)
  own_cluster "$answers"
  if ! printf '%s' "$answers" | grep -Eq 'kraft_metadata_offset'; then
      refuse "ZooKeeper knows of no copy: it got the cluster back, and the metadata here is of an attempt that \
was given up. Nothing was changed. Finish the way back with coordination.phase=rollback"
  fi
fi
