#!/usr/bin/env bash
# Replaces teams/ with the YAML files that it would contain after the merge of pull request $NUMBER. The files are copied as text and
# not checked out, so that no link or script of the pull request reaches a job that has credentials.
set -euo pipefail

# These are the files that kafka-platform looks at. It ignores all others, such as teams/README.md.
team_file='^teams/([^./][^/]*/)?[^./][^/]*\.ya?ml$'
git fetch --quiet --depth=1 origin "refs/pull/$NUMBER/merge"
rm -rf teams
git ls-tree -r -z FETCH_HEAD teams/ | while IFS= read -r -d '' entry; do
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
