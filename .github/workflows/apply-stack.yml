# Previews and applies one stack for apply.yml.
name: apply one stack
on:
  workflow_call:
    inputs:
      stack: { type: string, required: true }
      allow-data-loss: { type: boolean, default: false }
      # The earlier name of allow-data-loss, which existing callers pass.
      confirm-replace: { type: boolean, default: false }
      now: { type: boolean, default: false }
    outputs:
      pending:
        description: Is `true` if a change still waits for the stack's maintenance window
        value: ${{ jobs.apply.outputs.pending }}
jobs:
  plan:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    environment: drift-${{ inputs.stack }}
    outputs:
      fingerprint: ${{ steps.plan.outputs.fingerprint }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: ./.github/actions/setup
        with:
          kubeconfig: ${{ secrets.KUBECONFIG }}
      - name: Plan
        id: plan
        run: bash .github/scripts/plan.sh
        env:
          STACK: ${{ vars.PULUMI_ORGANIZATION || 'organization' }}/kafka-platform/${{ inputs.stack }}
          ALLOW_DATA_LOSS: ${{ inputs.allow-data-loss || inputs.confirm-replace }}
          NOW: ${{ inputs.now && 'yes' || '' }}
          GH_TOKEN: ${{ github.token }}
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
  apply:
    needs: plan
    if: needs.plan.outputs.fingerprint != ''
    runs-on: ubuntu-latest
    environment: apply-${{ inputs.stack }}
    outputs:
      pending: ${{ steps.window.outputs.pending }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: ./.github/actions/setup
        with:
          kubeconfig: ${{ secrets.KUBECONFIG }}
      # With exec, the signal of a cancelled run reaches the command, which stops the engine and releases the stack's lock.
      - name: Apply
        run: exec bash .github/scripts/kafka-platform.sh up "$STACK" --approved "$FINGERPRINT" ${DATA_LOSS:+--allow-data-loss} ${NOW:+--now}
        env:
          STACK: ${{ vars.PULUMI_ORGANIZATION || 'organization' }}/kafka-platform/${{ inputs.stack }}
          FINGERPRINT: ${{ needs.plan.outputs.fingerprint }}
          DATA_LOSS: ${{ (inputs.allow-data-loss || inputs.confirm-replace) && 'yes' || '' }}
          NOW: ${{ inputs.now && 'yes' || '' }}
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
      - name: Check whether a change waits
        id: window
        run: bash .github/scripts/window.sh save
        env:
          STACK: ${{ vars.PULUMI_ORGANIZATION || 'organization' }}/kafka-platform/${{ inputs.stack }}
          FINGERPRINT: ${{ needs.plan.outputs.fingerprint }}
          APPLY_IN_WINDOWS: ${{ vars.APPLY_IN_WINDOWS }}
          APPROVAL_KEY: ${{ secrets.APPROVAL_KEY }}
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
      - name: Keep the approval for apply-window.yml
        if: steps.window.outputs.pending == 'true' && vars.APPLY_IN_WINDOWS == 'true'
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: approval-${{ inputs.stack }}
          path: ${{ runner.temp }}/approval.txt
          if-no-files-found: error
          overwrite: true
          retention-days: 30
