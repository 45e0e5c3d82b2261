# Deploys the changes that wait for a maintenance window. It needs no reviewer, because it deploys only the commit and the fingerprint
# that a reviewer has approved in apply.yml. If nothing waits or no window is open, it does nothing.
#
# To enable this workflow:
# 1. Enable apply.yml.
# 2. Create the environment window-<stack> for each stack below, with the same variables and secrets as apply-<stack>. Restrict it to
#    the branch main. Do not require reviewers.
# 3. Generate a key for each stack with `openssl rand -hex 32`, and store it as the secret APPROVAL_KEY in both apply-<stack> and
#    window-<stack>. Do not use a repository secret, because every branch could read it.
# 4. Require a review by the stacks' reviewers for changes to .github/, for example with CODEOWNERS. Any workflow on main can use
#    the credentials of window-<stack>.
# 5. Set the repository variable APPLY_IN_WINDOWS to true.
name: apply in a window
on:
  schedule:
    # The times are in UTC. To save runner minutes, limit them to the hours of your windows.
    - cron: "7 * * * *"
  workflow_dispatch:
permissions:
  actions: read
  contents: read
jobs:
  apply:
    if: vars.APPLY_IN_WINDOWS == 'true'
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        stack: [dev, staging, prod]
    # This is not the group of apply.yml, because a later merge that waits for its reviewer must not delay an approved change.
    concurrency: window-${{ matrix.stack }}
    environment: window-${{ matrix.stack }}
    env:
      STACK: ${{ vars.PULUMI_ORGANIZATION || 'organization' }}/kafka-platform/${{ matrix.stack }}
    steps:
      # Nobody may have approved the newest commit, so its packages are never installed.
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - name: Find the last approval
        id: approval
        run: bash .github/scripts/window.sh find
        env:
          APPROVAL_KEY: ${{ secrets.APPROVAL_KEY }}
          GH_TOKEN: ${{ github.token }}
      - if: steps.approval.outputs.commit != ''
        uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          ref: ${{ steps.approval.outputs.commit }}
      - if: steps.approval.outputs.commit != ''
        uses: ./.github/actions/setup
        with:
          kubeconfig: ${{ secrets.KUBECONFIG }}
      # With exec, the signal of a cancelled run reaches the command, which stops the engine and releases the stack's lock.
      - name: Apply
        if: steps.approval.outputs.commit != ''
        run: exec bash .github/scripts/window.sh deploy
        env:
          FINGERPRINT: ${{ steps.approval.outputs.fingerprint }}
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
