# shellcheck shell=sh
## Other installations keep their data in other folders: Bitnami's chart and Strimzi in data, and others at the top of the volume.
## The member would not see that data, and would start empty beside it.
: "${pod:?}" "${myid:?}"

## A member that already has its own storage must keep starting, whatever else is on its volumes.
if [ ! -s "$myid" ]; then
  # shellcheck disable=SC2043
  for volume in __VOLUMES__; do
    for sign in myid version-2 meta.properties; do
      for path in "$volume/$sign" "$volume"/*/"$sign" "$volume"/*/*/"$sign"; do
        case "$path" in '__SNAPSHOTS__'/"$sign" | '__LOG__'/"$sign" | "$volume"/lost+found/*) continue ;; esac
        [ ! -e "$path" ] || refuse "found $path, which belongs to another installation: expected an empty volume or this stack's \
storage. Nothing was changed. Give the stack other volumes, or delete the claims of $pod and then the pod if you no longer need that \
data. See docs/runbooks/uninstall.md#volumes-of-another-installation"
      done
    done
  done
fi
