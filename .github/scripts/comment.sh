#!/usr/bin/env bash
# Posts the plan in the file $PLAN_FILE to pull request $NUMBER. Each workflow keeps one comment for each stack, and edits it on every push.
# If the file is empty or missing, the comment reports that the preview failed, so that an outdated plan does not stay visible.
set -euo pipefail

marker="<!-- $GITHUB_WORKFLOW $STACK -->"
log="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID"
plan="### $STACK: the preview failed"
if [[ -s $PLAN_FILE ]]; then plan=$(< "$PLAN_FILE"); fi
# GitHub rejects a comment of more than 65,536 characters. An incomplete list of losses would mislead, so the comment then contains
# only the title.
if (($(LC_ALL=C.UTF-8 wc -m <<< "$plan") > 64000)); then
  plan="$(head -n 1 <<< "$plan")"$'\n\n'"⚠️ **The list of losses or refusals is too long for a comment.** Read all of it in the log."
fi
printf '%s\n%s\n\nAt %s · [log](%s)\n' "$marker" "$plan" "$SHA" "$log" > "$RUNNER_TEMP/comment.md"

issues="repos/$GITHUB_REPOSITORY/issues"
own='.[] | select(.user.login == "github-actions[bot]" and (.body | startswith(env.MARKER))) | .id'
previous=$(MARKER=$marker gh api --paginate "$issues/$NUMBER/comments" --jq "$own" | tail -n 1)
if [[ -n $previous ]]; then
  gh api --silent --method PATCH "$issues/comments/$previous" --field "body=@$RUNNER_TEMP/comment.md"
else
  gh api --silent --method POST "$issues/$NUMBER/comments" --field "body=@$RUNNER_TEMP/comment.md"
fi
