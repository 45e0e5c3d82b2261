# After a merge: previews one stack after the other, waits for a reviewer, and applies exactly the plan in the run's summary.
# To turn it on, set the repository's variable APPLY_AFTER_MERGE to true, and make the environments apply-dev, apply-staging and
# apply-prod: for the branch main alone, with required reviewers and "Prevent self-review". They hold what those of preview.yml do, with a
# KUBECONFIG that may write. The previews take the environments of drift.yml, which must name the same PULUMI_BACKEND_URL.
name: apply
on:
  push:
    branches: [main]
  workflow_dispatch:
    inputs:
      confirm-replace:
        description: Allow a plan that deletes or replaces a StatefulSet, a volume or a namespace
        type: boolean
permissions:
  contents: read
  pull-requests: read
jobs:
  dev:
    if: vars.APPLY_AFTER_MERGE == 'true'
    uses: ./.github/workflows/apply-stack.yml
    with: { stack: dev, confirm-replace: "${{ inputs.confirm-replace == true }}" }
    secrets: inherit
    # The next merge is previewed after this one is applied or rejected: an earlier plan would be refused.
    concurrency: apply-dev
  staging:
    needs: dev
    uses: ./.github/workflows/apply-stack.yml
    with: { stack: staging, confirm-replace: "${{ inputs.confirm-replace == true }}" }
    secrets: inherit
    concurrency: apply-staging
  prod:
    needs: staging
    uses: ./.github/workflows/apply-stack.yml
    with: { stack: prod, confirm-replace: "${{ inputs.confirm-replace == true }}" }
    secrets: inherit
    concurrency: apply-prod
