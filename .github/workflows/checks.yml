# Runs `.ci/run`. The first job repeats its `npm test`, so that a pull request gets a first result within minutes.
name: checks
on:
  pull_request:
  push:
    branches: [main]
  schedule:
    # A run without changes spends the time that is left after the mandatory files on the rotation.
    - cron: "41 2 * * *"
permissions:
  contents: read
concurrency:
  group: checks-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          # Some tests read earlier releases from the history.
          fetch-depth: 0
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version-file: .nvmrc
          cache: npm
      - run: npm ci
      - run: npm test
  # The build fails if the manual has a dead link.
  site:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version-file: .nvmrc
          cache: npm
          cache-dependency-path: site/package-lock.json
      - run: npm --prefix site ci --ignore-scripts && npm --prefix site run build
  pods:
    runs-on: ubuntu-24.04
    timeout-minutes: 100
    # The embedded cluster needs root on Debian 12. It creates cgroups, mounts and networks, and its overlay mounts need a cache
    # folder outside the container's own overlay file system.
    container:
      image: mambaorg/micromamba:2.3.2-debian12
      options: --user root --privileged --cgroupns host --init
      volumes: ["/mnt/kafka-platform:/cache"]
    env:
      KAFKA_PLATFORM_CACHE: /cache
    steps:
      - name: Install git, Python and Go
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends git libatomic1 openssl procps zstd
          micromamba create --yes --prefix /opt/tools --override-channels --channel conda-forge go-nocgo=1.27 python=3.15 pip
          echo /opt/tools/bin >> "$GITHUB_PATH"
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          # The tests deploy earlier releases from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version-file: .nvmrc
          package-manager-cache: false
      - name: Continue the rotation of the previous run
        uses: actions/cache@0057852bfaa89a56745cba8c7296529d2fc39830 # v4.3.0
        with:
          path: /cache/ci
          key: ci-history-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: ci-history-
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run ${BASE:+--base "$BASE"}
        env:
          BASE: ${{ github.event.pull_request.base.sha }}
