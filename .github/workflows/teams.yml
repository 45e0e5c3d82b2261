# What a pull request to the files of teams would change in each environment. Everybody pushes there, so main's own code runs beside the
# credentials: of the pull request come nothing but the plain files teams/*.yaml, as text. All other paths are for preview.yml and its
# reviewers. It takes what drift.yml has: the environments drift-dev, drift-staging and drift-prod, which are for the branch main alone.
name: teams
on:
  # Runs the workflow and the code of the default branch, whatever the pull request has in their place.
  pull_request_target:
    paths: ["teams/**"]
permissions:
  contents: read
  pull-requests: write
jobs:
  preview:
    if: github.event.pull_request.head.repo.full_name == github.repository
    runs-on: ubuntu-latest
    timeout-minutes: 15
    strategy:
      fail-fast: false
      matrix:
        stack: [dev, staging, prod]
    environment: drift-${{ matrix.stack }}
    concurrency:
      group: teams-${{ matrix.stack }}-${{ github.event.pull_request.number }}
      cancel-in-progress: true
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
        with:
          kubeconfig: ${{ secrets.KUBECONFIG }}
      # As they would be after the merge. No checkout: a link, a script or a folder of the pull request never gets here.
      - name: Take the teams' files of the pull request
        run: |
          git fetch --quiet --depth=1 origin "refs/pull/$NUMBER/merge"
          rm -rf teams && mkdir teams
          git ls-tree FETCH_HEAD teams/ | while read -r mode type object path; do
            if [[ $mode == 100644 && $type == blob && $path =~ ^teams/[a-z0-9-]+(\.[A-Za-z0-9._-]+)?\.yaml$ ]]; then
              git cat-file blob "$object" > "$path"
            else
              echo "::error::$path: found $type $mode, expected plain files <team>.yaml" && exit 1
            fi
          done
        env:
          NUMBER: ${{ github.event.pull_request.number }}
      - run: .github/scripts/comment.sh
        env:
          STACK: ${{ vars.PULUMI_ORGANIZATION || 'organization' }}/kafka-platform/${{ matrix.stack }}
          NUMBER: ${{ github.event.pull_request.number }}
          SHA: ${{ github.event.pull_request.head.sha }}
          GH_TOKEN: ${{ github.token }}
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
