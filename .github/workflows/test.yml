# The three test tiers (CONTRIBUTING.md). All stories run weekly and on request.
name: test
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: 23 1 * * 6
  workflow_dispatch:
permissions:
  contents: read
jobs:
  unit:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "25", cache: maven}
      - run: ./test

  cluster:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the changes since a chain's last pass select it
      - uses: ./.github/actions/lab
        with:
          options: --cluster
      - if: ${{ failure() }}
        uses: actions/upload-artifact@v6
        with:
          name: cluster
          path: target/stories/failed

  stories:
    if: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7]
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # one story builds an earlier release
      - uses: ./.github/actions/lab
        with:
          options: --all --shard ${{ matrix.shard }}/${{ strategy.job-total }}
          addons: "true"
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: stories-${{ matrix.shard }}
          include-hidden-files: true
          path: |
            .ci/stories.tsv
            target/stories/failed
