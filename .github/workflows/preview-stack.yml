# Previews one stack for preview.yml or teams.yml, and posts the plan as a comment.
name: preview one stack
on:
  workflow_call:
    inputs:
      stack: { type: string, required: true }
      environment: { type: string, required: true }
jobs:
  preview:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    environment: ${{ inputs.environment }}
    # This job may run the pull request's code, so its token cannot write comments.
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: ./.github/actions/setup
        with:
          kubeconfig: ${{ secrets.KUBECONFIG }}
      - name: Copy the teams' files from the pull request
        if: github.event_name == 'pull_request_target'
        run: bash .github/scripts/team-files.sh
        env:
          NUMBER: ${{ github.event.pull_request.number }}
          SHA: ${{ github.event.pull_request.head.sha }}
      - name: Preview
        # Naming the shell enables pipefail, so that a refusal fails the step.
        shell: bash
        run: bash .github/scripts/kafka-platform.sh preview "$STACK" --markdown | tee "$RUNNER_TEMP/plan.md"
        env:
          STACK: ${{ vars.PULUMI_ORGANIZATION || 'organization' }}/kafka-platform/${{ inputs.stack }}
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: plan-${{ inputs.stack }}
          path: ${{ runner.temp }}/plan.md
          if-no-files-found: ignore
          overwrite: true
          retention-days: 1
  # This job may write comments, so it runs only a script from the default branch and treats the plan as text.
  comment:
    needs: preview
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      contents: read
      pull-requests: write
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          ref: ${{ github.event.repository.default_branch }}
          sparse-checkout: .github/scripts
          persist-credentials: false
      # If the preview failed early, there is no plan. The comment then reports the failure.
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        continue-on-error: true
        with:
          name: plan-${{ inputs.stack }}
          path: ${{ runner.temp }}/plan
      - name: Comment
        run: bash .github/scripts/comment.sh
        env:
          PLAN_FILE: ${{ runner.temp }}/plan/plan.md
          STACK: ${{ inputs.stack }}
          NUMBER: ${{ github.event.pull_request.number }}
          SHA: ${{ github.event.pull_request.head.sha }}
          GH_TOKEN: ${{ github.token }}
