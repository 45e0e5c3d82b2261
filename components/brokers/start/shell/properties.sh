# shellcheck shell=sh
## Writes the server.properties of this pod.
: "${template:?}" "${properties:?}" "${pod:?}" "${ordinal:?}" "${node_id:?}" "${external_host:?}"

# What is mounted may be meant for another pod already, with mounts and an image that this one does not have.
if [ -s "$properties" ] && [ "$(cat '__REVISION__' 2>/dev/null || true)" != "${REVISION:-}" ]; then
  echo "node $node_id: keeps the configuration that its pod was made with"
else
  . ./values/zoneOfNode.sh
  . ./values/zoneFromList.sh
  . ./values/tokenKeys.sh
  . ./values/tokenIssuer.sh
  cp '__CONFIG__'/log4j* '__RENDERED__/' 2>/dev/null || true
  # shellcheck disable=SC2015
  sed -e "s|__FOR_NODE_ID__|$node_id|g" -e "s|__FOR_POD__|$pod|g" -e "s|__FOR_ZONE__|$zone|g" -e "s|__FOR_HOST__|$external_host|g" -e "s|__FOR_PORT__|$((__PORT_BASE__ + ordinal))|g" -e "s|__FOR_ISSUER__|$issuer|g" "$template" > "$properties.new" &&
    mv "$properties.new" "$properties" || refuse "cannot write to __RENDERED__: expected a writable volume there"
fi
