name: Full test

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: full-test

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 300 # about three times the usual duration
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: "24"
          cache: npm
      # The runner has Chrome and Firefox. Newer systems have another name for the package with WebKit's driver.
      - name: Install WebKit
        run: |
          sudo apt-get update
          install() { sudo apt-get install -y --no-install-recommends xvfb "$1"; }
          install webkitgtk-webdriver || install webkit2gtk-driver
      - run: npm run test:full
        env:
          CHROMIUM_PATH: /usr/bin/google-chrome # Ubuntu allows only this build to use its sandbox

  advisories:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: "24"
      - run: npm audit --package-lock-only --audit-level=high
