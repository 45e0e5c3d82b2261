#!/usr/bin/env bash
# Previews $STACK after a merge. The run's summary shows the plan, and whether the pull request showed the same fingerprint.
# The output `fingerprint` is set only if there is something to apply.
set -euo pipefail

plan="$RUNNER_TEMP/plan.md"
# The log gets the plan too, because GitHub drops a summary of more than 1 MiB.
bash .github/scripts/kafka-platform.sh preview "$STACK" --markdown | tee -a "$GITHUB_STEP_SUMMARY" "$plan"
# Only the third line counts, because later lines quote settings, which could imitate it.
# shellcheck disable=SC2016
fingerprint=$(sed -n '3s/^Fingerprint: `\([A-Za-z0-9._-]*\)`$/\1/p' "$plan")
[[ -n $fingerprint ]] || exit 0

# `up` would reject this plan too, but only after the reviewers have approved it.
if [[ $(head -n 1 "$plan") == *", with data loss" && ${ALLOW_DATA_LOSS:-} != true ]]; then
  remedy="The plan deletes data, so it was not applied. To apply it, run: gh workflow run apply.yml -f allow-data-loss=true"
  printf '\n⚠️ **%s**\n' "$remedy" >> "$GITHUB_STEP_SUMMARY"
  echo "::error::$remedy"
  exit 3
fi
echo "fingerprint=$fingerprint" >> "$GITHUB_OUTPUT"

# Other workflows comment as the same bot, so a comment counts only if it begins with this stack's marker, title and fingerprint.
HEADING="${STACK##*/} -->"$'\n'"$(head -n 3 "$plan")"$'\n'
export HEADING
matching='.[] | select(.user.login == "github-actions[bot]")
  | select(.body | startswith("<!-- preview " + env.HEADING) or startswith("<!-- teams " + env.HEADING)) | .id'
find_comments() {
  number=$(gh api "repos/$GITHUB_REPOSITORY/commits/$GITHUB_SHA/pulls" --jq '.[0].number // empty') || return
  [[ -z $number ]] || comments=$(gh api --paginate "repos/$GITHUB_REPOSITORY/issues/$number/comments" --jq "$matching")
}
# This is only a hint for the reviewers, so a failure of GitHub's API does not stop the deployment.
if ! find_comments; then
  printf "\n⚠️ **The pull request's comments could not be read.** Read the plan before you approve.\n"
elif [[ -n ${comments:-} ]]; then
  printf '\nPull request #%s showed the same fingerprint. Comments can be edited, so base your approval on the plan above.\n' "$number"
else
  printf '\n⚠️ **No pull request showed this plan.** Read it before you approve.\n'
fi >> "$GITHUB_STEP_SUMMARY"
