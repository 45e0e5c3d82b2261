# shellcheck shell=sh
## Prepares the storage of a broker on ZooKeeper. The cluster's id is written to ZooKeeper before a broker could draw one, so
## that it is the one in the stack's state, and stays it on the way to KRaft.
: "${node_id:?}"

meta='__LOG__/meta.properties'
if [ -f "$meta" ]; then
  same cluster.id "$CLUSTER_ID" "$meta" "the volume belongs to another cluster"
  same_node "$meta"
elif [ -d '__LOG__' ] && [ -n "$(ls -A '__LOG__')" ]; then
  refuse "__LOG__ has data but no meta.properties: the storage lost its identity. Nothing was changed. \
Restore the file, or empty the volume of this one node so that it copies its data from the others"
else
  mkdir -p '__LOG__' || refuse "cannot write to __DATA__: check the volume and the pod's fsGroup"
  claim_cluster
  . ./firstLogin.sh
fi
. ./removeCopy.sh
echo "broker $node_id: storage is ready for cluster $CLUSTER_ID"
