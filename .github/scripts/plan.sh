#!/usr/bin/env bash
# Previews $STACK after a merge. The run's summary gets the plan, and whether the pull request showed the same one;
# the output `fingerprint` is set where there is something to apply.
set -euo pipefail

# The log gets the plan too, because GitHub drops a summary of more than 1 MiB.
node deploy/command.mjs deploy preview "$STACK" --markdown | tee -a "$GITHUB_STEP_SUMMARY" | tee "$RUNNER_TEMP/plan.md"
# By its line: further down, settings are quoted.
# shellcheck disable=SC2016
fingerprint=$(sed -n '3s/^Fingerprint: `\([A-Za-z0-9._-]*\)`$/\1/p' "$RUNNER_TEMP/plan.md")
[[ -n $fingerprint ]] || exit 0
echo "fingerprint=$fingerprint" >> "$GITHUB_OUTPUT"

number=$(gh api "repos/$GITHUB_REPOSITORY/commits/$GITHUB_SHA/pulls" --jq '.[0].number // empty')
own='.[] | select(.user.login == "github-actions[bot]") | .body'
if [[ -n $number && $(gh api --paginate "repos/$GITHUB_REPOSITORY/issues/$number/comments" --jq "$own") == *"$fingerprint"* ]]; then
  printf '\nThis is the plan that pull request #%s showed.\n' "$number"
else
  printf '\n⚠️ **No pull request showed this plan.** Read it before you approve.\n'
fi >> "$GITHUB_STEP_SUMMARY"
