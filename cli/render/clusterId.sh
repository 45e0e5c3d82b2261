# shellcheck shell=sh
## Comes after the line by which a node asks for an id. Nodes that have begun under the placeholder go on.
case "$CLUSTER_ID" in
  __PATTERN__)
    [ -f '__LOG__/meta.properties' ] || [ -f '__METADATA__/meta.properties' ] ||
      refuse "CLUSTER_ID is a placeholder. Render again with --cluster-id <id>: a new one by 'kafka-storage.sh random-uuid', \
or the cluster.id that other nodes of this cluster have in __LOG__/meta.properties" ;;
esac
