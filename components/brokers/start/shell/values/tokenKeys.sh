# shellcheck shell=sh
# Without an answer of the issuer the sidecar writes an empty set: passwords need no keys.
[ -s '__TOKEN_KEYS__' ] || echo "waiting for the sidecar to write __TOKEN_KEYS__"
until [ -s '__TOKEN_KEYS__' ]; do sleep 0.1; done
