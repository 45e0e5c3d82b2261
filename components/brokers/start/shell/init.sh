#!/bin/sh
# Prepares a Kafka node: its server.properties, and its storage on first start.
## components/shared/shellTemplate.ts renders this template. It replaces each __NAME__, inlines the sourced files that a
## node needs, and drops comments that start with two hash signs.
set -eu
# Process 1 gets no signal that it has not asked for: a pod that is deleted now would start its server, and keep it until it is killed.
trap 'exit 143' TERM

template='__TEMPLATE__'
properties='__PROPERTIES__'
directories='__METADATA__ __LOG__'
# Stays behind when formatting is cut short, so that the next start finishes it.
unfinished='__DATA__/.formatting'
storage_tool='__STORAGE_TOOL__'
. ./functions.sh
. ./pod.sh
. ./classArchive.sh
. ./values/externalHost.sh
. ./properties.sh
. ./values/listenerKeystores.sh
. ./formerPasswords.sh
. ./limits.sh
. ./zookeeper.sh
## This comes first, because a full volume of another installation needs no more room.
. ./otherInstallation.sh
. ./room.sh
## Storage: a broker's on ZooKeeper is claimed there for this cluster, a KRaft node's is formatted.
. ./claim.sh
. ./removeAttempt.sh
. ./refuseAttempt.sh
. ./format.sh
. ./reserve.sh

. ./combined.sh

## On any other node the same process becomes the server, so that signals reach it.
[ "$#" -eq 0 ] || exec "$@"
