# shellcheck shell=sh
## Prints the hosts of all members that a configuration lists.
sed -n 's/^server\.[0-9]*=\([^:]*\):.*/\1/p' __LIST__
