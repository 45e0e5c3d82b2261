#!/usr/bin/env bash
# Previews $STACK and puts the result into pull request $NUMBER: one comment for each workflow and stack, edited on every push.
# A refusal or a failure replaces the former plan too, and fails the step.
set -euo pipefail

marker="<!-- $GITHUB_WORKFLOW $STACK -->"
log="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID"
status=0
plan=$(node deploy/command.mjs deploy preview "$STACK" --markdown) || status=$?
printf '%s\n' "$plan"
# GitHub rejects a comment of more than 65,536 characters, and the previous plan would stay. A part of the list of losses would
# mislead, so the comment then has the title alone.
if (($(LC_ALL=C.UTF-8 wc -m <<< "$plan") > 64000)); then
  plan="$(head -n 1 <<< "$plan")"$'\n\n'"⚠️ **The list of losses or refusals is too long for a comment.** Read all of it in the log."
fi
printf '%s\n%s\n\nAt %s · [log](%s)\n' "$marker" "${plan:-### ${STACK##*/}: the preview failed}" "$SHA" "$log" > "$RUNNER_TEMP/comment.md"

issues="repos/$GITHUB_REPOSITORY/issues"
own='.[] | select(.user.login == "github-actions[bot]" and (.body | startswith(env.MARKER))) | .id'
former=$(MARKER=$marker gh api --paginate "$issues/$NUMBER/comments" --jq "$own" | tail -n 1)
if [[ -n $former ]]; then
  gh api --silent --method PATCH "$issues/comments/$former" --field "body=@$RUNNER_TEMP/comment.md"
else
  gh api --silent --method POST "$issues/$NUMBER/comments" --field "body=@$RUNNER_TEMP/comment.md"
fi
exit "$status"
