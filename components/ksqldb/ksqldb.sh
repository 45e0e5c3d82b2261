# shellcheck shell=bash
## Starts a server of ksqlDB. The image's own start writes its configuration into the image, which is read-only here. Passwords of
## the platform are letters and digits, so that no line needs an escape.
set -eu
cat __CONFIG__ > __PROPERTIES__
echo "ksql.advertised.listener=http://__HOST__:__PORT__" >> __PROPERTIES__
if [ -f __LOGIN__/sasl.jaas.config ]; then printf '%s=%s\n' sasl.jaas.config "$(cat __LOGIN__/sasl.jaas.config)" >> __PROPERTIES__; fi
if [ -f __LOGIN__/truststore.password ]; then printf '%s=%s\n' ssl.truststore.password "$(cat __LOGIN__/truststore.password)" >> __PROPERTIES__; fi
exec ksql-server-start __PROPERTIES__
