# shellcheck shell=sh
: "${storage_tool:?}" "${properties:?}"
"$storage_tool" format --ignore-formatted "--cluster-id=$CLUSTER_ID" "--config=$properties" --release-version=__RELEASE__ "$__QUORUM__"
