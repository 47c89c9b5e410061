name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2]
    # .ci/tools needs root on Debian, and the tests start a Docker Engine of their own.
    container:
      image: node:26-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$PWD"
      - uses: actions/setup-python@v6
      - uses: actions/setup-go@v6
        with:
          go-version: '1.27'
          cache-dependency-path: docs/examples/go/go.sum
      - run: bash .ci/run ${{ matrix.part }}
        env:
          ASDRAWN_REQUIRE_TOOLS: '1'
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: asdrawn-report-${{ matrix.part }}
          path: reports/index.html
          if-no-files-found: ignore
