#!/usr/bin/env bash
# Carries the approval of a change that waits in $STACK from apply.yml to apply-window.yml.
#
#   save    After a deployment, sets the output `pending`. If a change waits, writes the approved commit and $FINGERPRINT to a file.
#   find    Sets the outputs `commit` and `fingerprint` from the newest of those files, if there is one.
#   deploy  Deploys the change with $FINGERPRINT, if it still waits and a window is open.
#
# Any workflow run can upload an artifact with any name, so the file is signed with $APPROVAL_KEY. Only a job that a reviewer has
# approved and the scheduled job receive that secret.
set -euo pipefail

name=${STACK##*/}

fail() {
  echo "::error::$1"
  exit 1
}

report() {
  echo "$1"
  printf '\n%s\n' "$1" >> "$GITHUB_STEP_SUMMARY"
}

require_key() {
  [[ -n ${APPROVAL_KEY:-} ]] || fail "The secret APPROVAL_KEY is empty. Set the same value in the environments apply-$name and window-$name."
}

# Signs a run's id, a commit and a fingerprint. With the id, a copy of an old approval in a newer run is invalid.
sign() {
  node -p 'require("node:crypto").createHmac("sha256", process.env.APPROVAL_KEY).update(JSON.stringify(process.argv.slice(1))).digest("hex")' \
    -- "$GITHUB_REPOSITORY" "$STACK" "$@"
}

# Runs the command $1, and prints whether its result has a change that waits.
has_pending() {
  bash .github/scripts/kafka-platform.sh "$1" "$STACK" --json > "$RUNNER_TEMP/result.json" || return
  node -p 'String("pending" in require(process.argv[1]))' "$RUNNER_TEMP/result.json"
}

save_approval() {
  pending=$(has_pending outputs)
  echo "pending=$pending" >> "$GITHUB_OUTPUT"
  [[ $pending == true ]] || return 0
  report "A change waits for the maintenance window of $name, so this run deploys no further stack."
  if [[ ${APPLY_IN_WINDOWS:-} != true ]]; then
    report "To deploy the change, run \`gh workflow run apply.yml\` in the window, or add \`-f now=true\` to deploy it at once. If it loses data, also add \`-f allow-data-loss=true\`."
    return
  fi
  require_key
  # GitHub silently limits the retention of an artifact to that of the repository.
  ((${GITHUB_RETENTION_DAYS:-30} >= 15)) ||
    fail "The repository keeps artifacts for $GITHUB_RETENTION_DAYS days, so the approval may expire before the window. Raise that setting to 15 or more."
  signature=$(sign "$GITHUB_RUN_ID" "$GITHUB_SHA" "${FINGERPRINT:?}")
  echo "$GITHUB_SHA $FINGERPRINT $signature" > "$RUNNER_TEMP/approval.txt"
  report "apply-window.yml deploys the change in the window. To continue with the next stack afterwards, run \`gh workflow run apply.yml\`."
}

find_approval() {
  require_key
  # The signature decides. This filter only keeps the artifacts of forks and other branches from being downloaded.
  # shellcheck disable=SC2016
  candidates='.artifacts[] | select(.expired | not) | .workflow_run as $run
    | select($run.head_repository_id == $run.repository_id and $run.head_branch == env.GITHUB_REF_NAME)
    | "\(.created_at) \(.id) \($run.id)"'
  artifacts="repos/$GITHUB_REPOSITORY/actions/artifacts"
  newest_first=$(gh api --paginate "$artifacts?name=approval-$name&per_page=100" --jq "$candidates" | sort -r)
  if [[ -z $newest_first ]]; then
    report "No approved change waits in $name."
    return
  fi
  while read -r _ artifact run; do
    gh api "$artifacts/$artifact/zip" > "$RUNNER_TEMP/approval.zip" < /dev/null
    # Nothing is extracted into a folder, because the archive is not trusted yet.
    read -r commit fingerprint signature <<< "$(unzip -p "$RUNNER_TEMP/approval.zip" approval.txt < /dev/null)"
    expected=$(sign "$run" "$commit" "$fingerprint")
    if [[ $signature == "$expected" ]]; then
      printf 'commit=%s\nfingerprint=%s\n' "$commit" "$fingerprint" >> "$GITHUB_OUTPUT"
      report "The last approval for $name is that of commit $commit, in $GITHUB_SERVER_URL/$GITHUB_REPOSITORY/actions/runs/$run"
      return
    fi
    echo "::warning::The artifact approval-$name of run $run is ignored, because its signature is invalid."
  done <<< "$newest_first"
  fail "No artifact approval-$name has a valid signature. Check that apply-$name and window-$name have the same APPROVAL_KEY, delete these artifacts, and run: gh workflow run apply.yml"
}

deploy_approved_change() {
  # The state shows whether the change has been deployed or withdrawn since its approval, even from outside these workflows.
  pending=$(has_pending outputs)
  if [[ $pending == false ]]; then
    report "No change waits in $name."
    return
  fi
  pending=$(has_pending preview)
  if [[ $pending == true ]]; then
    # After a failed deployment, a lost pod may return with the new template until another deployment has finished.
    [[ $(node -p 'require(process.argv[1]).isUpToDate' "$RUNNER_TEMP/result.json") == true ]] ||
      fail "$name differs from its last approved commit, for example after a failed deployment. Run: gh workflow run apply.yml"
    report "No maintenance window of $name is open."
    return
  fi
  report "The change in $name is due. If this job succeeds, continue with the next stack by running \`gh workflow run apply.yml\`."
  # A loss was confirmed when it began to wait, so no other loss is allowed here.
  exec bash .github/scripts/kafka-platform.sh up "$STACK" --approved "$FINGERPRINT"
}

case ${1:-} in
  save) save_approval ;;
  find) find_approval ;;
  deploy) deploy_approved_change ;;
  *) fail "The first argument is \"${1:-}\", expected save, find or deploy." ;;
esac
