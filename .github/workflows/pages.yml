# Builds the static files and publishes them to GitHub Pages. To use it, choose "GitHub Actions" as
# the source in the repository's settings under Pages.
name: pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read
  pages: write
  id-token: write

# One publication at a time; a newer one waits for the running one to finish.
concurrency:
  group: pages
  cancel-in-progress: false

env:
  RUSTUP_TOOLCHAIN: "1.100"

jobs:
  publish:
    runs-on: ubuntu-latest
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      # wasm-split is compiled once and kept until its version changes.
      - uses: actions/cache@v6
        with:
          path: ~/.cache/ringscope/tools
          key: tools-${{ runner.os }}-${{ hashFiles('xtask/src/setup/*') }}
      - id: site
        uses: actions/configure-pages@v6
      - run: cargo xtask dist
        env:
          RINGSCOPE_SITE: ${{ steps.site.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v5
