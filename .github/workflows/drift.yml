# Every night: does each environment still look like its stack file? A difference fails the run. The environments drift-dev,
# drift-staging and drift-prod hold what those of preview.yml do, and take the same logins to clouds. They are for the branch main
# alone and ask for no reviewers: a run would wait for them every night.
name: drift
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  drift:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        stack: [dev, staging, prod]
    environment: drift-${{ matrix.stack }}
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
        with:
          kubeconfig: ${{ secrets.KUBECONFIG }}
      - uses: pulumi/actions@v7
        with:
          command: preview
          stack-name: ${{ vars.PULUMI_ORGANIZATION || 'organization' }}/kafka-platform/${{ matrix.stack }}
          cloud-url: ${{ vars.PULUMI_BACKEND_URL }}
          pulumi-version-file: .pulumi.version
          refresh: true
          expect-no-changes: true
          diff: true
        env:
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
