# shellcheck shell=sh
: "${properties:?}"
    printf '"%s"\n' kafka.tools.StorageTool format --ignore-formatted "--cluster-id=$CLUSTER_ID" "--config=$properties" --release-version=__RELEASE__ "$__QUORUM__"
    printf '"%s"\n"SCRAM-SHA-512=[name=__USER__,password=%s]"\n' '--add-scram' "$(cat '__SECRETS__/__PASSWORD_FILE__')"
