# shellcheck shell=sh
## Brokers on ZooKeeper log in at each other from their first start on, by credentials that ZooKeeper has (KIP-84).
  errors=$(. ./runClass.sh 2>&1) || refuse "ZooKeeper did not take the login of __USER__: $(printf '%s\n' "$errors" | tail -n 3)"
