# shellcheck shell=sh
## Ends when the quorum holds a copy of ZooKeeper's metadata.
. ./migration.sh

while :; do
  offset=$(field "$(zookeeper "get $chroot/migration")" kraft_metadata_offset)
  case "$offset" in
    '' | -*) once_more "the quorum has copied no metadata" ;;
    *) echo "metadata is copied, up to offset $offset of the quorum's log"; exit 0 ;;
  esac
done
