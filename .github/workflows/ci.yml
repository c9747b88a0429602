name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

# A new push ends the run of the one before it.
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.ref != 'refs/heads/main' }}

jobs:
  test:
    name: ${{ matrix.system }}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 180 # only ends a hang; two slow cores need about an hour
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-24.04, macos-15, windows-2025]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: "26"
          cache: npm
      - run: npm run check # the runners have Chrome
      # The proof runs the commands of the manual in a POSIX shell. Its part `tour` needs none.
      - if: runner.os == 'Linux'
        run: npx nx run @lightcone/release:prove
      - if: runner.os != 'Linux'
        run: npx nx run "@lightcone/release:prove" --args=tour
