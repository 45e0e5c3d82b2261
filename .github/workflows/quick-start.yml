# Runs README's quick start, unedited, on kind with the official images and the released Pulumi, and `npm test` on macOS. The steps
# rely on exit codes and records, not on the wording of messages. It needs no secrets. This workflow has not run on GitHub.
name: quick-start
on:
  pull_request:
    paths-ignore: ["teams/**"]
  push:
    branches: [main]
    paths-ignore: ["teams/**"]
  schedule:
    # A new release of Pulumi or of a runner's image can break the quick start without a commit.
    - cron: "17 4 * * 1"
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: quick-start-${{ github.ref }}
  cancel-in-progress: true
defaults:
  run:
    # Naming the shell turns on pipefail.
    shell: bash
env:
  # The oldest release that README allows.
  NODE_VERSION: "26.0"
jobs:
  kind:
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        include:
          - { runner: ubuntu-24.04, pulumi: latest }
          - { runner: ubuntu-24.04-arm, pulumi: latest }
          - { runner: ubuntu-24.04, pulumi: none }
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: ${{ env.NODE_VERSION }}
          package-manager-cache: false
      - uses: helm/kind-action@ef37e7f390d99f746eb8b610417061a60e82a6cc # v1.14.0
        with:
          install_only: true
      - if: matrix.pulumi != 'none'
        uses: pulumi/actions@8e5e406f4007fca908480587cb9893c07090f58d # v7.0.0
        with:
          pulumi-version: ${{ matrix.pulumi }}
      - name: Remove the runner's Pulumi, so that start has to download it
        if: matrix.pulumi == 'none'
        run: |
          sudo rm -f /usr/local/bin/pulumi*
          if command -v pulumi; then exit 1; fi
      - name: Quick start
        run: |
          npm start
          npx kafka-platform init shop
          npx kafka-platform destroy dev --local --yes --allow-data-loss
          npx kafka-platform start shop
      - name: Check that it used kind and the released plugins, and left nothing to change
        run: |
          kind get clusters | grep -x kafka-platform
          ls -d ~/.pulumi/plugins/resource-kubernetes-v*/ ~/.pulumi/plugins/resource-random-v*/
          npx kafka-platform preview shop --local --refresh --expect-no-changes
      - name: Write and read a record with each codec, which loads the image's native libraries
        run: |
          for codec in gzip snappy lz4 zstd; do
            echo "$codec" | npx kafka-platform exec shop --local -- kafka-console-producer.sh --topic orders --compression-codec "$codec"
          done
          npx kafka-platform exec shop --local -- kafka-console-consumer.sh --topic orders --from-beginning --timeout-ms 30000 > "$RUNNER_TEMP/records"
          for codec in gzip snappy lz4 zstd; do grep -x "$codec" "$RUNNER_TEMP/records"; done
      - name: Restart the broker by changing a setting
        run: |
          sed -i 's/{ replicas: 1 }/{ replicas: 1, heap: 768m }/' Pulumi.shop.yaml
          grep 'heap: 768m' Pulumi.shop.yaml
          npx kafka-platform up shop --local --yes
      - name: Resume a stopped cluster, as after a reboot
        run: |
          docker stop kafka-platform-control-plane
          npx kafka-platform start shop
      - name: Destroy the stack and deploy it again on the same cluster
        run: |
          npx kafka-platform destroy shop --local --yes --allow-data-loss
          npx kafka-platform start shop
          npx kafka-platform destroy shop --local --yes --allow-data-loss
      - name: On your cluster, into a namespace that already exists
        if: matrix.pulumi != 'none'
        run: |
          kind export kubeconfig --name kafka-platform
          kubectl create namespace kafka-shop
          pulumi login --local
          pulumi stack init shop
          npx kafka-platform up shop --yes
          pulumi preview --stack shop --expect-no-changes
          npx kafka-platform destroy shop --yes --allow-data-loss
        env:
          KUBECONFIG: ${{ runner.temp }}/kubeconfig
          PULUMI_CONFIG_PASSPHRASE: only-for-this-run
      # The runners of a private repository have two cores, on which `npm start` would leave these components out.
      - name: Deploy the dev stack with its optional components
        if: ${{ !github.event.repository.private }}
        run: npm start
      - if: failure()
        run: kind export logs --name kafka-platform "$RUNNER_TEMP/logs"
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: kind-logs-${{ matrix.runner }}-${{ matrix.pulumi }}
          path: ${{ runner.temp }}/logs
  # These runners can't run kind, so they check the installation and the commands that need no cluster.
  without-cluster:
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-latest, windows-latest]
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: ${{ env.NODE_VERSION }}
          package-manager-cache: false
      - run: npx kafka-platform init shop
      - run: npx kafka-platform check shop
      - run: npx kafka-platform render shop --out "$RUNNER_TEMP/rendered"
      - if: runner.os == 'macOS'
        run: npm test
