# shellcheck shell=sh disable=SC2034
## The host that the pod's external listener advertises.
: "${pod:?}" "${ordinal:?}"

case "$ordinal" in
  __HOST_ORDINAL__) external_host='__HOST__' ;;
  *) refuse "no address is known for $pod: expected one in externalAccess.addresses.brokers" ;;
esac
