# shellcheck shell=sh disable=SC2034
: "${ordinal:?}"
case $((ordinal % __ZONE_COUNT__)) in
  __ZONE_INDEX__) zone='__ZONE__' ;;
esac
