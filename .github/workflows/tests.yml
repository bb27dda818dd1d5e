# The linters and all tiers of the tests. release.yml calls this workflow; pages.yml does not wait for it.
name: tests
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  workflow_call:
    inputs:
      packaging:
        description: Also run the slow checks of packages and examples.
        type: boolean
permissions:
  contents: read
concurrency:
  group: tests-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  test:
    # A newer image would bring other versions of Redis and RabbitMQ.
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        # The short tier reports most failures early.
        tier: ${{ fromJSON(inputs.packaging && '["", "--all", "--packaging"]' || '["", "--all"]') }}
    steps:
      - uses: actions/checkout@v7
        with:
          # Tests read the last release, and earlier versions of the list of files without lints.
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 20
      - uses: actions/setup-python@v7
        with:
          python-version: "3.12"
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cargo/registry
            target
          key: tests${{ matrix.tier }}-${{ runner.os }}-${{ hashFiles('Cargo.lock', 'rust-toolchain.toml', 'examples/package-lock.json', 'examples/requirements.txt') }}
      # With it, .ci/run installs MySQL, and the checks of packages install actionlint.
      - if: matrix.tier != ''
        uses: mamba-org/setup-micromamba@v3
      - name: The version of PostgreSQL that the manual names
        if: matrix.tier == '--all'
        run: |
          micromamba create -qy -p "$RUNNER_TEMP/postgres" --override-channels -c conda-forge postgresql=15
          echo "POSTGRES_BIN=$RUNNER_TEMP/postgres/bin" >> "$GITHUB_ENV"
      - name: LaTeX, for the Sphinx recipe
        if: matrix.tier == '--packaging'
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends latexmk texlive-latex-extra texlive-fonts-recommended tex-gyre poppler-utils
      - run: bash .ci/run ${{ matrix.tier }}
