# shellcheck shell=sh
## Asks ZooKeeper with the client that Kafka ships, a JVM of a second or two: only where the answer decides something, which is
## on a first start, and where there is metadata of an attempt to leave ZooKeeper.

# zookeeper <command>...: runs the commands in one session and prints what they answer.
chroot='__CHROOT__'
zookeeper() {
  printf '%s\n' "$@" quit | '__ZOOKEEPER_SHELL__' __ZOOKEEPER_ARGUMENTS__ 2>&1
}

# cluster_in <answers>: the cluster id among them.
cluster_in() {
  printf '%s\n' "$1" | sed -n 's/^{.*"id" *: *"\([^"]*\)".*}$/\1/p' | tail -n 1
}

# own_cluster <answers>: ZooKeeper knows this cluster.
own_cluster() {
  known=$(cluster_in "$1")
  [ -n "$known" ] || refuse "ZooKeeper at __ZOOKEEPER_SERVERS__ does not answer: $(printf '%s\n' "$1" | grep -v -e '^$' -e '^WATCH' -e '^Watch' | tail -n 3)"
  [ "$known" = "$CLUSTER_ID" ] || refuse "ZooKeeper belongs to cluster '$known', expected '$CLUSTER_ID': \
give each cluster a path of its own (zookeeper.chroot), or an empty ensemble. Nothing was changed"
}

# migration_answered <answers>: a lost connection must not look like a missing znode, because metadata is then deleted.
migration_answered() {
  if printf '%s\n' "$1" | grep -Eq 'KeeperErrorCode = (Connection|Session|Operation)' ||
    ! printf '%s\n' "$1" | grep -Eq "kraft_metadata_offset|(Node does not exist: |NoNode for )$chroot/migration"; then
    refuse "ZooKeeper did not say whether a migration to KRaft has begun. Nothing was changed, and the next start asks again"
  fi
}

claim_cluster() {
  own_cluster "$(zookeeper __CREATE_PATHS__ \
    "create $chroot/cluster/id {\"version\":\"1\",\"id\":\"$CLUSTER_ID\"}" "get $chroot/cluster/id")"
}
