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
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          # Some tests run the code of earlier releases.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@6044e13b5dc448c55e2357c09f80417699197238 # v6.2.0
        with:
          node-version-file: packaging/repository/node-version
      - run: sudo apt-get update && sudo apt-get install -y nftables
      - run: npm run lint
      - run: npm run typecheck
      # Ubuntu restricts user namespaces, so the real failovers need root.
      - run: sudo env "PATH=$PATH" npm test
      # The quick tier permits a skip, and this tier does not.
      - run: sudo env "PATH=$PATH" CI=true npm test -- --tier ci failover
