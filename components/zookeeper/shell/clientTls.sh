# shellcheck shell=sh
## How the client connects with TLS, in a file: its arguments hold no properties.
properties=/tmp/zookeeper.properties
cat > "$properties" <<'END'
__PROPERTY__
END
