# What a pull request would change in each environment, as one comment a stack that is edited on every push: refusals, who loses
# what, restarts with their reasons, and the plan's fingerprint. apply.yml applies it after the merge.
# The environments preview-dev, preview-staging and preview-prod hold what a preview needs:
#   vars.PULUMI_BACKEND_URL, vars.PULUMI_ORGANIZATION (Pulumi Cloud only), secrets.PULUMI_ACCESS_TOKEN or
#   secrets.PULUMI_CONFIG_PASSPHRASE, secrets.KUBECONFIG of an account that may only read: the ClusterRole `view`, and get on
#   secrets, roles, rolebindings, clusterroles and clusterrolebindings, which `view` leaves out. A state in a bucket also takes
#   the cloud's own login, as a step before the preview; so do backups whose bucket or role the stack makes on AWS.
# Whoever can push a branch runs its code beside them, and the state holds passwords: have preview-prod ask for reviewers.
name: preview
on:
  pull_request:
    # teams.yml has them.
    paths-ignore: ["teams/**"]
permissions:
  contents: read
  pull-requests: write
jobs:
  preview:
    # A fork's code must never run beside credentials, not even read-only ones.
    if: github.event.pull_request.head.repo.full_name == github.repository
    runs-on: ubuntu-latest
    timeout-minutes: 15
    strategy:
      fail-fast: false
      matrix:
        stack: [dev, staging, prod]
    environment: preview-${{ matrix.stack }}
    concurrency:
      group: preview-${{ matrix.stack }}-${{ github.ref }}
      cancel-in-progress: true
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
        with:
          kubeconfig: ${{ secrets.KUBECONFIG }}
      - run: .github/scripts/comment.sh
        env:
          STACK: ${{ vars.PULUMI_ORGANIZATION || 'organization' }}/kafka-platform/${{ matrix.stack }}
          NUMBER: ${{ github.event.pull_request.number }}
          SHA: ${{ github.event.pull_request.head.sha }}
          GH_TOKEN: ${{ github.token }}
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
