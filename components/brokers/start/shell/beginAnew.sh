# shellcheck shell=sh
## Where all voters of a dynamic quorum may begin empty, the first of them begins a metadata log of its own, and the others join it. It
## may have begun as one that waits for a leader: then its log has nothing in it, and goes.
: "${pod:?}" "${unfinished:?}"
begins=''
if [ -s '__VOTED__' ] && ! grep -qv ' __MAY_BE_EMPTY__$' '__VOTED__'; then
  read -r begins _ < '__VOTED__'
fi
log='__METADATA__/__cluster_metadata-0'
if [ "$begins" = "$pod" ] && [ -f '__METADATA__/meta.properties' ] && [ ! -s "$log/00000000000000000000.log" ] &&
  [ -z "$(find "$log" -name '__SNAPSHOTS__' 2>/dev/null)" ]; then
  true > "$unfinished" || refuse "cannot write to __DATA__: check the volume and the pod's fsGroup"
  rm -rf '__METADATA__'
fi
