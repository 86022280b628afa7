# Runs the checks that need only Node.js. The tier of .ci/run needs a Debian machine: see docs/internals/testing.md.
name: Test

on:
  push:
    branches: ['**']
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          # Some tests run the code of earlier releases.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version-file: packaging/repository/node-version
      - run: npm run lint
      - run: npm run typecheck
      # Ubuntu restricts user namespaces, so the real failovers need root.
      - run: sudo env "PATH=$PATH" npm test
