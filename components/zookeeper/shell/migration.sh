# shellcheck shell=sh
## What both scripts between two phases begin with.
set -eu
# shellcheck disable=SC2034
chroot='__CHROOT__'
left=__LOOKS__
. ./clientTls.sh

zookeeper() {
  printf '%s\n' "$@" quit | '__ZOOKEEPER_SHELL__' __ZOOKEEPER_ARGUMENTS__ 2>&1 || true
}

# field <json> <name>: a number of the JSON, or nothing.
field() {
  printf '%s\n' "$1" | sed -n "s/.*\"$2\" *: *\"\{0,1\}\(-\{0,1\}[0-9][0-9]*\).*/\1/p" | tail -n 1
}

# once_more <what>: waits a little, or gives up.
once_more() {
  left=$((left - 1))
  [ "$left" -gt 0 ] || { echo "$1 after __TIMEOUT__ s: see docs/guides/zookeeper-to-kraft.md" >&2; exit 1; }
  sleep __PAUSE__
}
