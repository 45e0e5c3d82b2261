#!/usr/bin/env bash
# Runs kafka-platform in a project that uses the package, or in a checkout. It replaces npx, which would download a package of that
# name if none is installed. With exec, the signal of a cancelled run reaches the command, which then releases the stack's lock.
set -euo pipefail

if [[ -x node_modules/.bin/kafka-platform ]]; then exec node_modules/.bin/kafka-platform "$@"; fi
if [[ -f deploy/command.mjs ]]; then exec node deploy/command.mjs "$@"; fi
echo "::error::kafka-platform is not installed. Install it with npm, and commit package.json and package-lock.json." >&2
exit 1
