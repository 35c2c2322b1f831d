# A known failure is printed as KNOWN FAILURE, and fails its job only beyond its limit. test/README.md lists them.
name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: Long tests
            command: QUORATE_ALL_BUGS=1 npm test -- long
          - name: Planted bugs
            command: npm test -- mutants
          - name: Mutation
            command: npm test -- mutation --count 200 --seed "$GITHUB_RUN_NUMBER"
          - name: Examples of the manual
            command: npm test -- manual
          - name: Node releases
            command: npm test -- releases
          - name: Kafka brokers
            command: npm test -- kafka
          - name: Kafka's own tests
            command: npm test -- kafka-own --short
          # A wrong advertised port, a missing super user, a broken option of Java and a misspelled key must be refused.
          # A wrong digit in the heap's size must pass, and go through a restart under load.
          - name: Mistakes in files
            command: npm test -- mistakes --seeds 142,25,94,16,22 --passing 22 --restarts 1 --changes none
          - name: Mistaken requests
            command: npm test -- mistakes --requests 1-500
          - name: Histories on combined nodes
            command: npm test -- histories --seeds "$(seq -s, 1 2 39)"
          - name: Histories with separate controllers
            command: npm test -- histories --seeds "$(seq -s, 2 2 40)"
          - name: Histories of disks
            command: npm test -- histories --disks
          - name: TLS set-ups
            command: npm test -- tls
          - name: Ports
            command: npm test -- ports --minutes 20 --seed "$GITHUB_RUN_NUMBER"
          - name: Faults
            command: npm test -- faults brokers --seed "$GITHUB_RUN_NUMBER"
          - name: Faults on the Python store
            command: npm test -- faults store --seed "$GITHUB_RUN_NUMBER"
          - name: Soak test
            command: npm test -- long-life
          - name: New simulator seeds
            command: npm run sim:nightly -- --minutes 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # A long test builds the last release from its commit.
          fetch-depth: 0
      - uses: ./.github/actions/install
      - uses: actions/setup-python@v6
        with:
          python-version: '3.15'
      - uses: actions/setup-go@v6
        with:
          go-version-file: examples/go-broker/go.mod
          cache-dependency-path: examples/go-broker/go.sum
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - if: matrix.name == 'Kafka brokers'
        run: sudo DEBIAN_FRONTEND=noninteractive apt-get install -yq --no-install-recommends krb5-kdc krb5-admin-server python3-venv
      - if: matrix.name == 'Kafka brokers'
        run: |
          python3 -m venv "$RUNNER_TEMP/python" && "$RUNNER_TEMP/python/bin/pip" install confluent-kafka
          echo "QUORATE_BENCH_PYTHON=$RUNNER_TEMP/python/bin/python" >> "$GITHUB_ENV"
      # Ubuntu lets no ordinary user mount in a user namespace.
      - if: matrix.name == 'Histories of disks'
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: ${{ matrix.command }}
      - name: Keep the scenarios of failed seeds
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: sim-failures-${{ strategy.job-index }}
          path: sim-failures
          if-no-files-found: ignore

  machines:
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: Random failures
            command: npm test -- machines --seed "$GITHUB_RUN_NUMBER" --minutes 20
          - name: Transactions under random failures
            command: npm test -- machines transactions --seed "$GITHUB_RUN_NUMBER" --failures 60
          - name: Transactions under failures of zones
            command: npm test -- machines transactions --layout six-brokers --seed "$GITHUB_RUN_NUMBER" --failures 60
          - name: Twin runs
            command: npm test -- twins --runs 3 --kafka-runs 2
          - name: Twin runs with early fail-over
            command: npm test -- twins --runs 3 --kafka-runs 2 --early-topics all
          - name: Twin runs of single faults
            command: npm test -- twins --singles 1-30 --runs 3
          - name: Twin runs of hung devices
            command: npm test -- twins --runs 3 --kafka-runs 2 --early-topics both hung-xfs hung-xfs-active hung-ext4 hung-ext4-active
          - name: Twin runs of networks
            command: npm test -- twins --runs 3 --kafka-runs 2 --early-topics both balanced-pause distant distant-crash distant-pause
          # This is the load of docs/performance.md. With all applications, the nine nodes overload a small host.
          - name: Twin runs of zones
            command: npm test -- twins --layout six-brokers --runs 3 --kafka-runs 2 --early-topics both --slower 2 --producers java-acks1,java-default,java-transactions,librdkafka-default,librdkafka-transactions controller-link zone-blip zone-link zone-link-tuned zone-link-active zone-cut-off zone-cut-off-active zone-lost zone-lost-active
          - name: Rolling restarts
            command: npm test -- restarts
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # An upgrade begins with the last release, which is built from its commit.
          fetch-depth: 0
      - uses: ./.github/actions/install
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - run: sudo apt-get install -yq --no-install-recommends nftables xfsprogs python3-venv
      - run: python3 -m venv "$RUNNER_TEMP/python" && "$RUNNER_TEMP/python/bin/pip" install confluent-kafka
      # The tests create network namespaces and mount disks.
      - run: sudo env "PATH=$RUNNER_TEMP/python/bin:$PATH" "JAVA_HOME=$JAVA_HOME" ${{ matrix.command }}

  kubernetes:
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: Helm chart
            command: npm test -- kubernetes
          - name: Pods
            command: npm test -- pods
          - name: Strimzi
            command: npm test -- strimzi
    env:
      QUORATE_TEST_REPOSITORY: docker.io/library
      STRIMZI_NAMESPACE: strimzi
      STRIMZI_IMAGE: quay.io/strimzi/kafka:1.2.0-kafka-4.3.1
      STRIMZI_QUORATE_IMAGE: quorate-strimzi:test
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/install
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - name: Install Helm and the servers of Kubernetes
        run: |
          conda create -yq -p "$RUNNER_TEMP/tools" --override-channels -c conda-forge kubernetes-helm kubernetes-server kubernetes-client etcd
          echo "$RUNNER_TEMP/tools/bin" >>"$GITHUB_PATH"
      - name: Start a cluster that has the images
        if: matrix.name != 'Helm chart'
        run: |
          version=$(node -p 'require("./package.json").version')
          npm run release -- images
          kind create cluster --kubeconfig "$RUNNER_TEMP/kubeconfig" --wait 5m
          kind load docker-image "quorate:$version" "quorate-server:$version"
          echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >>"$GITHUB_ENV"
      - name: Load the images of the last release
        if: matrix.name == 'Pods'
        run: |
          mkdir "$RUNNER_TEMP/released"
          node -e 'require("./test/e2e/last-release.ts").unpackRelease(process.argv[1])' "$RUNNER_TEMP/released"
          cd "$RUNNER_TEMP/released"
          docker build -t quorate:last-release -f deploy/docker/Dockerfile .
          docker build --target server -t quorate-server:last-release -f deploy/docker/Dockerfile .
          kind load docker-image quorate:last-release quorate-server:last-release
      - name: Install Strimzi's operator
        if: matrix.name == 'Strimzi'
        run: |
          version=$(node -p 'require("./package.json").version')
          docker build -t "$STRIMZI_QUORATE_IMAGE" --build-arg STRIMZI_IMAGE --build-arg "QUORATE_IMAGE=quorate:$version" deploy/strimzi
          kind load docker-image "$STRIMZI_QUORATE_IMAGE"
          helm install strimzi oci://quay.io/strimzi-helm/strimzi-kafka-operator --version 1.2.0 --wait \
            --namespace "$STRIMZI_NAMESPACE" --create-namespace --set fullReconciliationIntervalMs=20000
      - run: ${{ matrix.command }}

  containers:
    name: Images and archive
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/install
      - run: sudo apt-get install -yq --no-install-recommends podman runc netavark nftables
      # The tests create network namespaces and mount disks.
      - run: sudo env "PATH=$PATH" npm test -- containers --pull
