# shellcheck shell=sh
## `up` and `status` show the last line of the log if it begins with "waits".
: "${properties:?}"

# The sidecar builds these key stores from existing Secrets. Their paths come from this pod's own properties, because
# the script may be meant for a later pod that has more listeners.
# shellcheck disable=SC2013
for keystore in $(sed -n 's|^listener\.name\.[^=]*\.ssl\.keystore\.location=\(__CONVERTED_KEYSTORES__/\)|\1|p' "$properties"); do
  polls=0
  until [ -s "$keystore" ]; do
    polls=$((polls + 1))
    [ "$polls" -ne 150 ] ||
      echo "waits for a certificate: the sidecar has not written $keystore. Read the log of the container sidecar"
    sleep 0.2
  done
  [ "$polls" -lt 150 ] || echo "the sidecar has written $keystore"
done
