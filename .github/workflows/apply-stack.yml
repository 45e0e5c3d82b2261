# One stack of apply.yml.
name: apply one stack
on:
  workflow_call:
    inputs:
      stack: { type: string, required: true }
      confirm-replace: { type: boolean, required: true }
jobs:
  plan:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    environment: drift-${{ inputs.stack }}
    outputs:
      fingerprint: ${{ steps.plan.outputs.fingerprint }}
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
        with:
          kubeconfig: ${{ secrets.KUBECONFIG }}
      - id: plan
        run: .github/scripts/plan.sh
        env:
          STACK: ${{ vars.PULUMI_ORGANIZATION || 'organization' }}/kafka-platform/${{ inputs.stack }}
          GH_TOKEN: ${{ github.token }}
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
  apply:
    needs: plan
    if: needs.plan.outputs.fingerprint != ''
    runs-on: ubuntu-latest
    environment: apply-${{ inputs.stack }}
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
        with:
          kubeconfig: ${{ secrets.KUBECONFIG }}
      # By exec, a cancelled run's signal reaches the command, which stops the engine and so releases the stack's lock.
      - run: exec node deploy/command.mjs deploy up "$STACK" --approved "$FINGERPRINT" ${REPLACE:+--confirm-replace}
        env:
          STACK: ${{ vars.PULUMI_ORGANIZATION || 'organization' }}/kafka-platform/${{ inputs.stack }}
          FINGERPRINT: ${{ needs.plan.outputs.fingerprint }}
          REPLACE: ${{ inputs.confirm-replace && 'yes' || '' }}
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
