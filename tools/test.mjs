// `npm test`: runs the tests that every change must pass, or the suite that the first argument names.
import { FETCH_KAFKA, KAFKA_SMOKE } from './kafka-steps.mjs';
import { BUILD, BUILD_FOR_TESTS, COMPILE_TESTS, LONG, PYTHON_STORE, program, QUICK } from './steps.mjs';
import { runTask } from './tasks.mjs';

await runTask('npm test', {
  '': {
    help: 'unit tests, end-to-end tests and the first seeds of the simulator',
    steps: () => [BUILD, ...QUICK],
  },
  unit: {
    help: 'unit tests; the arguments go to vitest',
    steps: (args) => [['unit tests', `vitest run --project unit ${args}`]],
  },
  e2e: {
    help: 'end-to-end tests; the arguments go to vitest',
    steps: (args) => [BUILD, ['end-to-end tests', `vitest run --project e2e ${args}`]],
  },
  long: {
    help: 'the same as npm run test:long',
    steps: () => [BUILD_FOR_TESTS, ...LONG, ['containers', `${program('containers/main')} --if-possible`]],
  },
  releases: {
    help: 'the tests that depend on Node, on every supported release, on the given ones, or --short',
    steps: (args) => [BUILD, ['releases of Node', `node tools/test-releases.mjs ${args}`]],
  },
  faults: {
    help: 'faults on real processes; the first argument is brokers, store (needs Python), quorum, pauses or hostile',
    steps: (args) => [
      BUILD_FOR_TESTS,
      ...(/\bstore\b/.test(args) ? [PYTHON_STORE] : []),
      ['faults', `${program('faults/main')} ${args}`],
    ],
  },
  'long-life': {
    help: 'checks that the resources of real nodes level off; --help lists the options (needs Linux)',
    steps: (args) => [BUILD_FOR_TESTS, ['a long life', `${program('long-life/main')} ${args}`]],
  },
  kubernetes: {
    help: 'the Helm chart at a real API server; the arguments go to vitest (needs helm, kubectl, etcd and kube-apiserver)',
    steps: (args) => [BUILD, ['Kubernetes', `vitest run --project kubernetes ${args}`]],
  },
  strimzi: {
    help: 'the image for Strimzi under its operator; the arguments go to vitest (needs what test/strimzi/README.md says)',
    steps: (args) => [['Strimzi', `vitest run --project strimzi --bail 1 ${args}`]],
  },
  pods: {
    help: 'real pods of the Helm chart in the cluster of KUBECONFIG; the arguments go to vitest (needs helm, kubectl and Java)',
    steps: (args) => [BUILD, FETCH_KAFKA, ['pods', `vitest run --project pods ${args}`]],
  },
  mutants: {
    help: 'checks that the simulator finds every planted bug, or the one in a given patch',
    steps: (args) => [COMPILE_TESTS, ['planted bugs', `${program('sim/mutants/main')} ${args}`]],
  },
  mutation: {
    help: 'counts how many random changes to the deciding code the unit tests notice; see test/mutation/README.md',
    steps: (args) => [BUILD_FOR_TESTS, ['mutation', `${program('mutation/main')} ${args}`]],
  },
  kafka: {
    help: 'real Kafka brokers on Quorate; the arguments go to vitest (needs Java and Maven)',
    steps: (args) => [BUILD, FETCH_KAFKA, ['Kafka brokers', `vitest run --project kafka ${args}`]],
  },
  manual: {
    help: 'the examples of the manual; the arguments go to vitest (needs Java, Maven, Python and Chromium)',
    steps: (args) => [BUILD, FETCH_KAFKA, PYTHON_STORE, ['the manual', `vitest run --project manual ${args}`]],
  },
  machines: {
    help: "Kafka's clients on three nodes that fail at random; --help lists the options (needs root, Java and Maven)",
    steps: (args) => [BUILD_FOR_TESTS, ['random failures', `${program('machines/random-failures/main')} ${args}`]],
  },
  twins: {
    help: "the same load and failures on Kafka's controllers and on Quorate's; --help lists the options (needs root, Java and Maven)",
    steps: (args) => [BUILD_FOR_TESTS, ['twin runs', `${program('machines/twin-runs/main')} ${args}`]],
  },
  restarts: {
    help: 'the twin runs of rolling restarts and upgrades; takes names of cases (needs root, Java and Maven)',
    steps: (args) => [BUILD_FOR_TESTS, ['restarts', `${program('machines/twin-runs/main')} --restarts ${args}`]],
  },
  mistakes: {
    help: 'generated mistakes in files and in requests; --help lists the options (needs Linux, Java and Maven)',
    steps: (args) => [BUILD_FOR_TESTS, ['mistakes', `${program('kafka/mistakes/main')} ${args}`]],
  },
  histories: {
    help: "operators' histories on Kafka's controllers and on Quorate; --help lists the options (needs Linux, Java and Maven)",
    steps: (args) => [BUILD_FOR_TESTS, ['histories', `${program('kafka/histories/main')} ${args}`]],
  },
  tls: {
    help: "generated TLS set-ups on Kafka's classes and on Quorate; --help lists the options (needs Java and Maven)",
    steps: (args) => [BUILD_FOR_TESTS, ['TLS set-ups', `${program('kafka/tls-setups/main')} ${args}`]],
  },
  ports: {
    help: "nearly valid input at a node's ports, and in the responses to its clients; --help lists the options",
    steps: (args) => [BUILD_FOR_TESTS, ['ports', `${program('ports/main')} ${args}`]],
  },
  containers: {
    help: 'builds the images and the archive, and runs them; --help lists the options (needs root and podman)',
    steps: (args) => [BUILD_FOR_TESTS, ['containers', `${program('containers/main')} ${args}`]],
  },
  'kafka-smoke': {
    help: 'the tests with real Kafka brokers that .ci/run runs (needs Java and Maven)',
    steps: () => [BUILD, FETCH_KAFKA, ...KAFKA_SMOKE],
  },
  'kafka-own': {
    help: "Kafka's own integration tests: all, --short, or the given classes (needs Java and Maven)",
    steps: (args) => [BUILD_FOR_TESTS, ["Kafka's own tests", `${program('kafka/own/main')} ${args}`]],
  },
});
