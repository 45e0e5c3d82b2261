#!/usr/bin/env bash
# Previews $STACK after a merge. The run's summary shows the plan, and whether the pull request showed the same fingerprint.
# The output `fingerprint` is set only if there is something to apply, at once or in a maintenance window.
set -euo pipefail

review="$RUNNER_TEMP/review.json"
plan="$RUNNER_TEMP/plan.md"

# Prints the field $1 of the review. It fails unless the field has the type $2, so that a missing field never counts as "no loss".
read_field() {
  # shellcheck disable=SC2016
  node -e '
    const [file, name, type] = process.argv.slice(1);
    const value = require(file)[name];
    if (typeof value === type && value !== "") {
      process.stdout.write(String(value));
    } else {
      const remedy = "Run `kafka-platform init <stack> --workflows` to check that the workflows match the installed package.";
      console.error(`::error::The preview has no valid field "${name}": found ${JSON.stringify(value)}, expected a ${type}. ${remedy}`);
      process.exitCode = 1;
    }' "$review" "$1" "$2"
}

status=0
bash .github/scripts/kafka-platform.sh preview "$STACK" --markdown --json ${NOW:+--now} > "$review" || status=$?
# A refused preview fails too, but prints a review that belongs in the summary.
[[ $status == 0 || -s $review ]] || exit "$status"
# The log gets the plan too, because GitHub drops a summary of more than 1 MiB.
read_field markdown string | tee -a "$GITHUB_STEP_SUMMARY" "$plan"
[[ $status == 0 ]] || exit "$status"

outcome=$(read_field outcome string)
# A change that waits is not deployed yet, even if there is nothing to do before its window.
pending=$(node -p 'String("pending" in require(process.argv[1]))' "$review")
[[ $outcome != unchanged || $pending == true ]] || exit 0
if [[ $outcome != changes && $outcome != unchanged ]]; then
  echo "::error::The preview's outcome is \"$outcome\", expected \"changes\" or \"unchanged\". Read the plan in the summary."
  exit 1
fi
fingerprint=$(read_field fingerprint string)
loses_data=$(read_field losesData boolean)

# `up` would reject this plan too, but only after the reviewers have approved it.
if [[ $loses_data == true && ${ALLOW_DATA_LOSS:-} != true ]]; then
  remedy="The plan deletes data, so it was not applied. To apply it, run: gh workflow run apply.yml -f allow-data-loss=true${NOW:+ -f now=true}"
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
