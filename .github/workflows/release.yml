name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  gate:
    uses: ./.github/workflows/gate.yml
  build:
    needs: gate
    runs-on: ${{ matrix.runner }}
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    timeout-minutes: 60
    container: buildpack-deps:bookworm
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/set-up
      - name: Check that the tag names the version in pom.xml
        run: test "$GITHUB_REF_NAME" = "v$(deploy/version.sh)"
      - run: PATH="$(src/test/builders/build.sh helm):$PATH" deploy/release.sh
      - uses: actions/upload-artifact@v5
        with:
          name: metastore-${{ github.ref_name }}-${{ runner.arch }}
          path: target/release
          if-no-files-found: error
  # Only this job may write, and it builds nothing.
  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v6
        with:
          pattern: metastore-*
          path: target/releases
      - run: .ci/publish "$GITHUB_REF_NAME" target/releases/*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
