#!/bin/sh
# Prepares a member of the ensemble: its configuration and its id.
## components/shared/shellTemplate.ts renders this template, and drops comments that start with two hash signs.
set -eu

refuse() {
  echo "refused: $1" >&2
  echo "refused: $1" > "${TERMINATION_LOG:-/dev/termination-log}" 2>/dev/null || true
  exit 1
}

. ./join.sh

# shellcheck disable=SC3028
pod=${HOSTNAME:-}
ordinal=${pod##*-}
case "$ordinal" in
  "$pod" | '' | *[!0-9]* | 0?*) refuse "pod name '$pod' has no ordinal: expected it to end in a number, as zookeeper-0 does" ;;
esac
id=$((__HIGHEST_ID__ - ordinal))
voted='__VOTED__'

config='__CONFIG__/__SERVER_FILE__'
for file in __SERVER_FILE__ __JVM_FILE__ __LOGGING_FILE__; do
  # It runs again in the same pod where the pod's node was started anew.
  [ -e "__RENDERED__/$file" ] || { cp "__CONFIG__/$file" "__RENDERED__/$file.new" &&
    mv "__RENDERED__/$file.new" "__RENDERED__/$file"; } || refuse "cannot write to __RENDERED__: expected a writable volume there"
done

myid='__SNAPSHOTS__/myid'
. ./otherInstallation.sh
mkdir -p '__SNAPSHOTS__' '__LOG__' || refuse "cannot write to __DATA__: check the volume and the pod's fsGroup"
if [ -s "$myid" ]; then
  found=$(cat "$myid")
  [ "$found" = "$id" ] || refuse "$myid is '$found', expected '$id': the volume belongs to another member. Nothing was changed"
elif [ -d '__SNAPSHOTS__/version-2' ]; then
  refuse "__SNAPSHOTS__ has data but no myid: the volume lost its identity. Nothing was changed. \
Restore the file, or empty the volume of this one member so that it copies its data from the others"
else
  join
  # On disk before it has its name: a node that fails now would leave an empty file.
  # shellcheck disable=SC2015
  echo "$id" > "$myid.new" && sync "$myid.new" && mv "$myid.new" "$myid" || refuse "cannot write to __DATA__"
fi
# What a full disk leaves of a new log: ZooKeeper would not start beside it, even with room again (ZOOKEEPER-1621).
for file in '__LOG__'/version-2/log.*; do
  [ -s "$file" ] || rm -f "$file"
done
echo "member $id: ready to start"
