# shellcheck shell=sh
: "${properties:?}"
    printf '"%s"\n' kafka.admin.ConfigCommand --zookeeper '__ZOOKEEPER_SERVERS____CHROOT__' __ZOOKEEPER_TLS__ --alter --entity-type users --entity-name '__USER__'
    printf '"%s"\n"SCRAM-SHA-512=[iterations=4096,password=%s]"\n' '--add-config' "$(cat '__SECRETS__/__PASSWORD_FILE__')"
