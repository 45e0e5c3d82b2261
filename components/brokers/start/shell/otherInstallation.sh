# shellcheck shell=sh
## Other installations keep their data in other folders: Bitnami's chart in data, Strimzi in kafka-log<id>, Confluent's operator in
## logs, and others at the top of the volume. The node would not see that data, and would start empty beside it.
: "${pod:?}"

# refuse_if_exists <path>...: each path is a sign of another installation's data.
refuse_if_exists() {
  for path in "$@"; do
    case "$path" in '__DATA__'/lost+found/*) continue ;; esac
    [ ! -e "$path" ] || refuse "found $path, which belongs to another installation: expected an empty volume or this stack's \
storage. Nothing was changed. Give the stack other volumes, or delete the claim data-$pod and then the pod if you no longer need that \
data. See docs/runbooks/uninstall.md#volumes-of-another-installation"
  done
}

## A node that already has its own storage must keep starting, whatever else is on the volume.
if [ ! -f '__METADATA__/meta.properties' ]; then
  ## Strimzi's node 0 uses the same folder for partitions, but also keeps its metadata log there.
  refuse_if_exists '__LOG__/__cluster_metadata-0'
  if [ ! -f '__LOG__/meta.properties' ]; then
    for sign in meta.properties myid version-2; do
      refuse_if_exists '__DATA__'/"$sign" '__DATA__'/*/"$sign" '__DATA__'/*/*/"$sign"
    done
  fi
fi
