# shellcheck shell=bash
## Writes the files of the REST API's login module, and then runs the worker, whose command is in the arguments.
## The module accepts every request if its file is empty, so a worker without a valid login must not start.
## It reads the file only once. The probes get a copy too, so that a changed Secret cannot make a running worker fail them.
set -euo pipefail
refuse() {
  local message="refused: Secret __SECRET__, key $1: found a missing or invalid value, expected $2, without a line break. Correct the Secret."
  echo "$message" >&2
  echo "$message" > "${TERMINATION_LOG:-/dev/termination-log}" 2>/dev/null || true
  exit 1
}
## Other characters would need an escape in a properties file. The minimum length also rejects a placeholder.
accept() {
  local LC_ALL=C
  username='' password=''
  IFS= read -r -d '' username < "__LOGIN__/${1}__USERNAME_KEY__" || true
  IFS= read -r -d '' password < "__LOGIN__/${1}__PASSWORD_KEY__" || true
  [[ $username =~ ^[A-Za-z0-9._-]+$ ]] || refuse "${1}__USERNAME_KEY__" "letters, digits and ._-"
  [[ $password =~ ^[A-Za-z0-9._+/=-]{16,}$ ]] || refuse "${1}__PASSWORD_KEY__" "16 or more letters, digits and ._+/=-"
  echo "$username=$password" >> __FILES__/credentials.properties
}
true > __FILES__/credentials.properties
if [ -e __LOGIN__/__ALTERNATE____USERNAME_KEY__ ]; then
  accept __ALTERNATE__
  alternate=$username
fi
accept ''
[ "${alternate:-}" != "$username" ] || refuse __ALTERNATE____USERNAME_KEY__ "a name that differs from __USERNAME_KEY__"
printf %s "$username:$password" | base64 > __FILES__/authorization
echo 'KafkaConnect { __MODULE__ required file="__FILES__/credentials.properties"; };' > __JAAS__
exec "$@"
