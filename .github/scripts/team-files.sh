#!/usr/bin/env bash
# Replaces teams/ with the YAML files that it would contain after the merge of pull request $NUMBER. The files are copied as text and
# not checked out, so that no link or script of the pull request reaches a job that has credentials.
set -euo pipefail

# These are the files that kafka-platform looks at. It ignores all others, such as teams/README.md.
team_file='^teams/([^./][^/]*/)?[^./][^/]*\.ya?ml$'

# GitHub starts this workflow before it has merged the newest push, so the ref can be missing or belong to an earlier push.
attempts=0
until git fetch --quiet --depth=2 origin "refs/pull/$NUMBER/merge" && [[ $(git rev-parse FETCH_HEAD^2) == "$SHA" ]]; do
  if ((++attempts == 12)); then
    echo "::error::GitHub has no merge result for commit $SHA. Resolve the pull request's conflicts, or run this job again."
    exit 1
  fi
  sleep 5
done

# GitHub's merge can be based on an older commit of the default branch, and would then revert other teams' changes. So only its
# difference is applied, and only to git's index.
git diff --binary FETCH_HEAD^ FETCH_HEAD -- teams/ | git apply --cached --3way --allow-empty --whitespace=nowarn
merged=$(git write-tree)
rm -rf teams
git ls-tree -r -z "$merged" teams/ | while IFS= read -r -d '' entry; do
  read -r mode _ object <<< "${entry%%$'\t'*}"
  path=${entry#*$'\t'}
  [[ $path =~ $team_file ]] || continue
  if [[ $mode != 100* ]]; then
    printf '::error::%q: found a link or a submodule, expected a regular file. Commit the text itself.\n' "$path"
    exit 1
  fi
  mkdir -p "${path%/*}"
  git cat-file blob "$object" > "$path"
done
