# shellcheck shell=sh
## A broker ends its controlled shutdown only when the active controller agrees, and waits five minutes for that
## (`BrokerServer.shutdown`). When all combined nodes stop at once, the first ones take the quorum with them, and the last one would
## wait that long, or until the kubelet kills it. It is killed sooner, at the price of a log recovery where it might have stopped cleanly
## later: with a terminationGrace of over five minutes, or where the other pods take long to come back.
## Nothing in a container can kill its process 1, so this shell stays process 1 beside such a server.
: "${properties:?}"

# Kills a stopping server once the sidecar says that no controller is left to agree to its shutdown.
kill_without_quorum() {
  # shellcheck disable=SC2016
  bash -c 'exec 3<>/dev/tcp/127.0.0.1/__GATE_PORT__ && printf "GET /quorum-gone HTTP/1.0\r\n\r\n" >&3 &&
    read -r _ status _ <&3 && [ "$status" = 200 ]' 2>/dev/null || return 0
  echo "the metadata quorum is gone, so the controlled shutdown cannot finish: the server is killed, and recovers its logs when it starts"
  kill -KILL "$server"
}

if [ "$#" -gt 0 ] && grep -qx 'process.roles=broker,controller' "$properties" &&
  grep -Eq '^controller\.quorum\.(voters|bootstrap\.servers)=.*,' "$properties"; then
  "$@" &
  server=$!
  trap 'again=1; kill -QUIT "$server" || true' QUIT
  trap 'again=1; kill -TERM "$server" || true; kill_without_quorum &' TERM
  # A signal ends `wait` at once.
  again=1
  while [ -n "$again" ]; do
    again=''
    status=0
    wait "$server" || status=$?
  done
  exit "$status"
fi
