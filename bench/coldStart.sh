#!/usr/bin/env bash
# Measures the quick start of one commit from a fresh clone and empty caches. It must run as root on a machine that can
# run the local cluster without Docker, and on which that cluster is down. bench/results.md has the results.
#
#   bench/coldStart.sh <commit> [--without-conda]
set -euo pipefail
commit=${1:?usage: bench/coldStart.sh <commit> [--without-conda]}
project=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
work=$(mktemp -d)
cgroups=$(findmnt --noheadings --first-only --types cgroup2 --output TARGET)
# The cluster's processes outlive the command that starts them, so `time` would miss them. Pods have their own cgroup.
processes=$cgroups/kafka-platform-cold-start
pods=$cgroups/kafka-platform

export KAFKA_PLATFORM_CACHE=$work/cache XDG_STATE_HOME=$work/state TMPDIR=$work/tmp npm_config_cache=$work/npm
export GOCACHE=$work/go-build GOMODCACHE=$work/go-modules MAVEN_OPTS="${MAVEN_OPTS:-} -Dmaven.repo.local=$work/maven"
# apt downloads as a user of its own, which must be able to reach the temporary folder.
chmod 755 "$work"
mkdir -m 1777 "$TMPDIR"
mkdir "$work/bin" "$processes"

if [ "${2:-}" = --without-conda ]; then
  # A folder of links replaces PATH, because the folders that contain these tools also contain others.
  IFS=: read -ra folders <<<"$PATH"
  for folder in "${folders[@]}"; do
    [ ! -d "$folder" ] || cp --symbolic-link --no-clobber "$folder"/* "$work/bin" 2>/dev/null || true
  done
  rm -f "$work"/bin/{micromamba,mamba,conda}
  export PATH=$work/bin:/usr/sbin:/usr/bin
  if command -v micromamba || command -v mamba || command -v conda; then exit 1; fi
fi

git clone --quiet "$project" "$work/project"
cd "$work/project"
git checkout --quiet "$commit"
trap 'npm run --silent local -- down; rmdir "$processes"; echo "Delete $work when you no longer need it."' EXIT

SECONDS=0
(
  echo "$BASHPID" >"$processes/cgroup.procs"
  npm run init -- --stack shop
  npm start -- --stack shop
)
cpu=$(awk '$1 == "usage_usec" { sum += $2 } END { printf "%d", sum / 1e6 }' "$processes/cpu.stat" "$pods/cpu.stat")
echo "$(git rev-parse --short HEAD): $cpu s of CPU time, $SECONDS s elapsed"
