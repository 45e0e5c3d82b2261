# shellcheck shell=bash
## Writes the login for Kafka Connect in the form that ksqlDB reads.
printf 'username=%s\npassword=%s\n' "$(cat __CONNECT_USERNAME__)" "$(cat __CONNECT_PASSWORD__)" > __CONNECT_CREDENTIALS__
