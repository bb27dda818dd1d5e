# A tag builds every file of a release and attaches them to a draft. Started manually on a branch, it leaves
# them as artifacts of the run. docs/releasing.md has the steps.
name: release
on:
  push:
    tags: ["v[0-9]*"]
  workflow_dispatch:
permissions:
  contents: read
defaults:
  run:
    shell: bash
jobs:
  version:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - name: The tag names the version
        if: github.ref_type == 'tag'
        run: |
          expected="v$(jq --raw-output .version package.json)"
          if [[ "$GITHUB_REF_NAME" != "$expected" ]]; then
            echo "::error::The tag is $GITHUB_REF_NAME; expected $expected, the version in package.json."
            exit 1
          fi

  test:
    needs: version
    uses: ./.github/workflows/tests.yml
    with:
      packaging: true

  web:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 20
      - run: cargo xtask dist
      - uses: actions/upload-artifact@v7
        with:
          name: web
          path: |
            dist/consensus-playground.html
            dist/consensus-playground-*.tgz
          if-no-files-found: error

  # Each system builds for itself, so it can run what it has built.
  native:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { runner: ubuntu-24.04, target: x86_64-unknown-linux-gnu }
          - { runner: ubuntu-24.04-arm, target: aarch64-unknown-linux-gnu }
          - { runner: macos-15, target: aarch64-apple-darwin }
          - { runner: macos-15-intel, target: x86_64-apple-darwin }
          - { runner: windows-2025, target: x86_64-pc-windows-msvc }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version: "3.12"
      - id: binary
        uses: taiki-e/upload-rust-binary-action@v1
        with:
          bin: consensus-playground
          target: ${{ matrix.target }}
          locked: true
          include: README.md,LICENSE-MIT,LICENSE-APACHE,pkg/THIRD-PARTY-LICENSES.txt
          leading-dir: true
          checksum: sha256
          # Only the last job may write to the release.
          dry-run: true
      - run: target/${{ matrix.target }}/release/consensus-playground run raft/figure-8
      # The wheel is built in a container with an older glibc, which cannot use this build.
      - if: runner.os == 'Linux'
        run: cargo clean
      - uses: PyO3/maturin-action@v1
        with:
          maturin-version: v1.16.0
          target: ${{ matrix.target }}
          manylinux: "2_28"
          args: --release --out .
      - name: The wheel installs and searches
        run: |
          python -m pip install --no-index ./*.whl
          consensus-playground explore spec_two_phase_commit --nodes 3
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.target }}
          path: |
            ${{ steps.binary.outputs.archive }}.*
            *.whl
          if-no-files-found: error

  draft:
    if: github.ref_type == 'tag'
    needs: [test, web, native]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: files
          merge-multiple: true
      - run: gh release create "$GITHUB_REF_NAME" files/* --draft --verify-tag --notes "See CHANGELOG.md."
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
