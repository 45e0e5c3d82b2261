# shellcheck shell=sh
: "${chroot:?}" "${node_id:?}"

# What an attempt to leave ZooKeeper left: an old copy of metadata, as long as it is ZooKeeper that owns the cluster.
if [ -e '__METADATA__' ]; then
  answers=$(zookeeper "get $chroot/cluster/id" "get $chroot/controller" "get $chroot/migration" || true)
  own_cluster "$answers"
  migration_answered "$answers"
  if printf '%s\n' "$answers" | grep -Eq '"(kraftControllerEpoch|kraft_metadata_offset)" *: *[0-9]'; then
    refuse "a quorum of controllers leads this cluster: it has copied ZooKeeper's metadata, and on ZooKeeper alone this \
broker would have no controller. Nothing was changed. Go on with coordination.phase=dual-write; from there \
coordination.phase=rollback leads back"
  fi
  rm -rf '__METADATA__'
  echo "broker $node_id: removed the metadata of a quorum that was given up"
fi
