# shellcheck shell=sh
## Gives ZooKeeper the cluster back: when the controllers are gone, their claim and their progress are deleted, and one of the
## brokers becomes the controller. Before that the cluster has none, so nothing else may come in between.
. ./migration.sh

# shellcheck disable=SC2043
for host in __CONTROLLERS__; do
  while getent hosts "$host" > /dev/null; do once_more "$host is still there"; done
done
echo "the controllers are gone; what they knew: $(zookeeper "get $chroot/migration" | grep kraft || true)"
zookeeper "deleteall $chroot/controller" "deleteall $chroot/migration" > /dev/null
while :; do
  answers=$(zookeeper "get $chroot/controller" "get $chroot/migration")
  controller=$(field "$answers" brokerid)
  # The client gives a command up where the first member that it tries is away: what it was to delete is still there.
  case "$(field "$answers" kraftControllerEpoch)" in
    [0-9]*) controller=''; zookeeper "deleteall $chroot/controller" > /dev/null ;;
  esac
  case "$(field "$answers" kraft_metadata_offset)" in
    [0-9]*) controller=''; zookeeper "deleteall $chroot/migration" > /dev/null ;;
  esac
  case "$controller" in
    '') once_more "no broker has become the controller" ;;
    *) echo "broker $controller is the controller"; exit 0 ;;
  esac
done
