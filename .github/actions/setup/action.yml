name: Set up
description: Node.js, the packages, the Pulumi CLI and a kubeconfig, for the steps that work on a stack
inputs:
  kubeconfig:
    description: Its text
    required: true
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v5
      with:
        node-version-file: .nvmrc
        cache: npm
    - run: npm ci
      shell: bash
    # Without a command it only installs the CLI.
    - uses: pulumi/actions@v7
      with:
        pulumi-version-file: .pulumi.version
    - name: Write the kubeconfig
      shell: bash
      run: |
        umask 077
        printf '%s' "$CONTENT" > "$RUNNER_TEMP/kubeconfig"
        echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >> "$GITHUB_ENV"
      env:
        CONTENT: ${{ inputs.kubeconfig }}
