name: Set up
description: Installs Node.js, the packages and the Pulumi CLI, and writes the kubeconfig
inputs:
  kubeconfig:
    description: The contents of the kubeconfig file
    required: true
runs:
  using: composite
  steps:
    - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
      with:
        node-version-file: .nvmrc
        cache: npm
    - run: npm ci
      shell: bash
    # Without a command, this action only installs the CLI.
    - uses: pulumi/actions@8e5e406f4007fca908480587cb9893c07090f58d # v7.0.0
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
