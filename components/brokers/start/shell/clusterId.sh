# shellcheck shell=sh
## A rendering without an id goes on here with what it asks of one.
[ -n "${CLUSTER_ID:-}" ] || refuse "CLUSTER_ID is not set: expected the cluster id of this stack"
