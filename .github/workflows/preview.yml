# Shows what a pull request would change, in one comment for each stack. apply.yml applies the change after the merge.
#
# To enable this workflow:
# 1. Create the environment preview-<stack> for each stack, with:
#    - the variable PULUMI_BACKEND_URL, and on Pulumi Cloud the variable PULUMI_ORGANIZATION
#    - the secret PULUMI_ACCESS_TOKEN or PULUMI_CONFIG_PASSPHRASE
#    - the secret KUBECONFIG, for a read-only account. docs/platforms/permissions.md of kafka-platform has its role. If comments
#      should list the affected clients, add the role in docs/plans.md#who-is-affected-by-a-change, which lets the account act as Kafka's admin.
# 2. If the state is in a bucket, or the stack creates a bucket or role on AWS, add the cloud's login to .github/actions/setup.
# 3. Set the repository variable PREVIEW_PULL_REQUESTS to true.
#
# Anyone who can push a branch can run code with these credentials, and the state contains passwords. Require reviewers for the
# environments of production stacks.
name: preview
on:
  pull_request:
    # teams.yml previews these files.
    paths-ignore: ["teams/**"]
permissions:
  contents: read
  pull-requests: write
jobs:
  preview:
    # A fork's code must never run with credentials, even if they are read-only.
    if: vars.PREVIEW_PULL_REQUESTS == 'true' && github.event.pull_request.head.repo.full_name == github.repository
    strategy:
      fail-fast: false
      matrix:
        stack: [dev, staging, prod]
    concurrency:
      group: preview-${{ matrix.stack }}-${{ github.event.pull_request.number }}
      cancel-in-progress: true
    uses: ./.github/workflows/preview-stack.yml
    with:
      stack: ${{ matrix.stack }}
      environment: preview-${{ matrix.stack }}
    secrets: inherit
