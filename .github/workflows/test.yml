name: test

on:
  pull_request:
  # A pull request can read the caches of main, but not those of other pull requests.
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        command:
          - .ci/run
          - cargo xtask test --only api
          - cargo xtask test --only dist,e2e-all
          - cargo xtask test --only doc
          - cargo xtask test --only release
          - cargo xtask test --only release-local
          - cargo xtask test --only sweeps
          - cargo xtask test --only systems
    runs-on: ubuntu-latest
    # Debian has the three browsers as packages. Ubuntu has Chromium and Firefox only as snaps.
    container:
      image: rust:1.100-trixie
      options: --init --shm-size=2g
    env:
      RINGSCOPE_CACHE: /var/cache/ringscope
      CARGO_TARGET_DIR: /var/cache/ringscope/target
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: git config --global --add safe.directory "$PWD"
      - uses: actions/cache@v6
        with:
          path: |
            /var/cache/ringscope
            /usr/local/cargo/registry
          key: 1.100 ${{ strategy.job-index }} ${{ hashFiles('Cargo.*', 'xtask/src/setup/*') }}
      - run: ${{ matrix.command }}

  # The README's two commands. `dist --quick` builds the page of `play`, and ends instead of serving it.
  readme:
    strategy:
      fail-fast: false
      matrix:
        system: [macos-15, windows-2025]
    runs-on: ${{ matrix.system }}
    env:
      RUSTUP_TOOLCHAIN: "1.100"
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: rustup toolchain install ${{ env.RUSTUP_TOOLCHAIN }} --profile minimal
      - uses: actions/cache@v6
        with:
          path: |
            target
            ~/.cargo/registry
          key: ${{ env.RUSTUP_TOOLCHAIN }} ${{ matrix.system }} ${{ hashFiles('Cargo.*') }}
      - run: cargo xtask dist --quick
      - run: cargo test

  workflows:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: docker://rhysd/actionlint:1.7.12
