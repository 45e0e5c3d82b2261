# Checks every night that each stack still matches its stack file. A difference fails the run.
#
# To enable this workflow:
# 1. Create the environment drift-<stack> for each stack, with the variables and secrets that preview.yml lists.
# 2. Restrict these environments to the branch main. Do not require reviewers, because every nightly run would wait for them.
# 3. Set the repository variable DETECT_DRIFT to true.
name: drift
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  drift:
    if: vars.DETECT_DRIFT == 'true'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        stack: [dev, staging, prod]
    environment: drift-${{ matrix.stack }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: ./.github/actions/setup
        with:
          kubeconfig: ${{ secrets.KUBECONFIG }}
      - name: Compare
        run: bash .github/scripts/kafka-platform.sh preview "$STACK" --refresh --expect-no-changes
        env:
          STACK: ${{ vars.PULUMI_ORGANIZATION || 'organization' }}/kafka-platform/${{ matrix.stack }}
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
