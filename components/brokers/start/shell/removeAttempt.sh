# shellcheck shell=sh
## What a controller that waits for the brokers does about a log that is there while ZooKeeper knows of no copy: it is that of an
## attempt that was given up, and ZooKeeper has gone on since. The next attempt would begin where the last one ended.
: "${chroot:?}" "${unfinished:?}" "${node_id:?}"

if [ -e '__METADATA__' ]; then
  answers=$(zookeeper "get $chroot/cluster/id" "get $chroot/migration" || true)
  own_cluster "$answers"
  migration_answered "$answers"
  ## Every controller makes the node as it starts, with the offset -1: only a copy gives it another.
  if ! printf '%s' "$answers" | grep -Eq '"kraft_metadata_offset" *: *[0-9]'; then
      true > "$unfinished" || refuse "cannot write to __DATA__: check the volume and the pod's fsGroup"
      rm -rf '__METADATA__' '__LOG__'
      echo "controller $node_id: removed the metadata of an attempt that was given up"
  fi
fi
