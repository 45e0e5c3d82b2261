# shellcheck shell=sh
## Which node the pod is.
: "${template:?}"

# shellcheck disable=SC3028
pod=${HOSTNAME:-}
ordinal=${pod##*-}
case "$pod" in
  *-*) ;;
  *) refuse "pod name '$pod' has no ordinal: expected the name of a StatefulSet pod such as kafka-0 in HOSTNAME" ;;
esac
case "$ordinal" in
  '' | *[!0-9]* | 0?*) refuse "pod name '$pod' has no ordinal: expected it to end in a number, as kafka-0 does" ;;
esac
. ./clusterId.sh
[ -r "$template" ] || refuse "$template is missing: is the ConfigMap mounted?"
# shellcheck disable=SC2034
node_id=$((__NODE_ID_BASE__ + ordinal))
