name: Long checks
on:
  schedule:
    - cron: "17 2 * * 6"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  # Each tier gets a job, because a job may take at most six hours.
  list:
    runs-on: ubuntu-24.04
    outputs:
      tiers: ${{ steps.list.outputs.tiers }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        shell: bash
        run: |
          tiers=$(.ci/long --list | jq -Rnc '[inputs | split(" ")[0]] - ["build"]')
          echo "tiers=$tiers" >>"$GITHUB_OUTPUT"
  tier:
    needs: list
    runs-on: ${{ matrix.runner }}
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
        tier: ${{ fromJSON(needs.list.outputs.tiers) }}
    container:
      image: buildpack-deps:bookworm
      # Tests make namespaces, loop devices and overlay mounts, and wait for orphaned processes to be reaped.
      options: --privileged --init --volume /dev:/dev --volume /tmp
    steps:
      - uses: actions/checkout@v5
        with:
          # Earlier releases are built from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/set-up
      - run: .ci/long "$TIER"
        env:
          TIER: ${{ matrix.tier }}
      - if: failure()
        uses: actions/upload-artifact@v5
        with:
          name: logs-${{ matrix.tier }}-${{ matrix.runner }}
          path: |
            target/ci
            src/test/target/e2e-logs
