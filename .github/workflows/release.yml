# Publishes a tag of `npm run release`: its entry of CHANGELOG.md as the text, and the archives with their checksums.
name: release
on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]
permissions:
  contents: read
jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version-file: .nvmrc
          package-manager-cache: false
      - run: npm ci
      - run: mkdir -p dist && npm run --silent release -- --notes "$GITHUB_REF_NAME" > dist/notes.md
      - run: npm test
      - run: npm run pack && cd dist && sha256sum -- *.tgz > SHA256SUMS
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: |
            dist/*.tgz
            dist/SHA256SUMS
            dist/notes.md
  # Apart from the build, so that no dependency's code runs beside a token that may write.
  publish:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: release
      - run: |
          case $(gh release view "$TAG" --json isDraft --jq .isDraft || true) in
            # Lock files hold the checksums of published archives: they are never replaced.
            false) echo "$TAG is published already" && exit 0 ;;
            # Left by a run that was cut off while it uploaded.
            true) gh release delete "$TAG" --yes ;;
          esac
          gh release create "$TAG" --verify-tag --title "$TAG" --notes-file notes.md ./*.tgz SHA256SUMS
        env:
          TAG: ${{ github.ref_name }}
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
