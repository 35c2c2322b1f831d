name: Install
description: Installs Node and the programs that the tests use, and builds Quorate.

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v5
      with:
        node-version: '26'
        cache: npm
    # The tests of the metrics need promtool. The tests of the console use the runner's Chrome.
    - run: sudo apt-get update -q && sudo apt-get install -yq --no-install-recommends prometheus
      shell: bash
    - run: npm ci
      shell: bash
