# Deploys the stacks in turn after a merge. For each stack, it shows the plan in the run's summary, waits for a reviewer, and applies
# exactly that plan. A plan that deletes data is applied only if you start the workflow manually with allow-data-loss.
#
# If a change waits for a stack's maintenance window, the run ends after that stack. apply-window.yml can deploy the change in the
# window. Start this workflow again afterwards, to continue with the next stack.
#
# To enable this workflow:
# 1. Create the environments that drift.yml describes, because the previews use them.
# 2. Create the environment apply-<stack> for each stack, with the same variables and secrets, but with a KUBECONFIG that may write.
# 3. Restrict these environments to the branch main, require reviewers, and select "Prevent self-review".
# 4. Set the repository variable APPLY_AFTER_MERGE to true.
name: apply
on:
  push:
    branches: [main]
  workflow_dispatch:
    inputs:
      allow-data-loss:
        description: Allow a plan that deletes records, or that deletes or replaces a StatefulSet, a volume or a namespace
        type: boolean
      confirm-replace:
        description: The earlier name of allow-data-loss, with the same effect
        type: boolean
      now:
        description: Restart pods although no maintenance window is open
        type: boolean
permissions:
  contents: read
  pull-requests: read
# With `concurrency`, the next merge is previewed only after this one is applied or rejected. An earlier plan would be outdated.
# With `!cancelled()`, a stack also proceeds if the previous stack had nothing to apply, and therefore skipped a job.
jobs:
  dev:
    if: vars.APPLY_AFTER_MERGE == 'true'
    concurrency: apply-dev
    uses: ./.github/workflows/apply-stack.yml
    with:
      stack: dev
      allow-data-loss: ${{ inputs.allow-data-loss == true || inputs.confirm-replace == true }}
      now: ${{ inputs.now == true }}
    secrets: inherit
  staging:
    needs: dev
    if: ${{ !cancelled() && needs.dev.result == 'success' && needs.dev.outputs.pending != 'true' }}
    concurrency: apply-staging
    uses: ./.github/workflows/apply-stack.yml
    with:
      stack: staging
      allow-data-loss: ${{ inputs.allow-data-loss == true || inputs.confirm-replace == true }}
      now: ${{ inputs.now == true }}
    secrets: inherit
  prod:
    needs: staging
    if: ${{ !cancelled() && needs.staging.result == 'success' && needs.staging.outputs.pending != 'true' }}
    concurrency: apply-prod
    uses: ./.github/workflows/apply-stack.yml
    with:
      stack: prod
      allow-data-loss: ${{ inputs.allow-data-loss == true || inputs.confirm-replace == true }}
      now: ${{ inputs.now == true }}
    secrets: inherit
