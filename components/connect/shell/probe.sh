# shellcheck shell=bash
## Requests the path in $1 from the worker in this pod. An httpGet probe would need the password in the pod's spec, and Kafka's
## image has no curl. Bash's own commands keep the password out of every command line.
set -eu
path=$1
expect() {
  local response=
  exec 3<> /dev/tcp/127.0.0.1/__PORT__
  printf 'GET %s HTTP/1.0\r\nHost: localhost\r\n%s\r\n' "$path" "$2" >&3
  IFS= read -r -d '' -t __SECONDS__ response <&3 || true
  [ "${response:9:3}" != "$1" ] || return 0
  echo "GET $path $3: found the status '${response:9:3}', expected $1"
  exit 1
}
IFS= read -r -d '' login < __FILES__/authorization || true
expect 200 "Authorization: Basic ${login//$'\n'/}"$'\r\n' "with the login"
## A worker that answers without a login never becomes ready, whatever has disabled the extension.
expect 401 '' "without a login"
