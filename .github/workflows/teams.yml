# Shows what a pull request to the teams' files would change, in one comment for each stack. The preview runs the code of the default
# branch and copies only the YAML files in teams/ from the pull request, so it needs no reviewers. preview.yml handles all other files.
#
# To enable this workflow, create the environments that drift.yml describes, and set the repository variable PREVIEW_PULL_REQUESTS to true.
name: teams
on:
  # This event uses the workflow and the code of the default branch, even if the pull request changes them.
  pull_request_target:
    paths: ["teams/**"]
permissions:
  contents: read
  pull-requests: write
jobs:
  preview:
    if: vars.PREVIEW_PULL_REQUESTS == 'true' && github.event.pull_request.head.repo.full_name == github.repository
    strategy:
      fail-fast: false
      matrix:
        stack: [dev, staging, prod]
    concurrency:
      group: teams-${{ matrix.stack }}-${{ github.event.pull_request.number }}
      cancel-in-progress: true
    uses: ./.github/workflows/preview-stack.yml
    with:
      stack: ${{ matrix.stack }}
      environment: drift-${{ matrix.stack }}
    secrets: inherit
