// `npm run generate`: rewrites the generated files that are committed.
import { FETCH_KAFKA } from './kafka-steps.mjs';
import { BUILD, BUILD_FOR_TESTS, PYTHON_STORE, program } from './steps.mjs';
import { runTask } from './tasks.mjs';

/** @type {import('./run-steps.mjs').Step} */
const COMMANDS = ['lists of commands', 'node tools/command-table.mjs'];

await runTask('npm run generate', {
  '': {
    help: 'lists of commands, tables in docs/, the API report, the dashboard, image tags, messages of the log broker',
    steps: () => [
      COMMANDS,
      ['log broker', 'node tools/generate-proto.mjs'],
      ['compile', 'tsc -b tsconfig.json'],
      ['tables', 'node tools/docs.mjs'],
      ['API report', 'api-extractor run --local'],
      ['dashboard', 'node tools/grafana-dashboard.mjs'],
      ['image tags', 'node tools/image-tags.mjs'],
    ],
  },
  commands: { help: 'only the lists of commands and the .proto files, which needs no build', steps: () => [COMMANDS] },
  examples: {
    help: 'the output of commands and the pictures in the manual (needs Java, Maven, Python and Chromium)',
    steps: (args) => [BUILD, FETCH_KAFKA, PYTHON_STORE, ['examples', `REWRITE=1 vitest run --project manual ${args}`]],
  },
  jars: {
    help: 'the jars in bin, from their source in java (needs a build, a JDK and Maven)',
    steps: (args) => [['jars', `node tools/build-jars.mjs ${args}`]],
  },
  manifests: {
    help: 'the files in deploy/kubernetes, from the chart (needs Helm)',
    steps: () => [['manifests', 'node tools/manifests.mjs']],
  },
  'go-broker': {
    help: 'the messages of the Go broker (needs Go)',
    steps: () => [['Go broker', 'node examples/go-broker/generate.mjs']],
  },
  'golden-data': {
    help: 'the data directory of a new release',
    steps: () => [
      BUILD_FOR_TESTS,
      ['golden data', program('golden-data/make')],
      ['format', 'biome format --write test/golden-data/*/expected.json'],
    ],
  },
  'kafka-tools': {
    help: 'the tables in docs/kafka-tools.md (needs Java and Maven)',
    steps: (args) => [BUILD_FOR_TESTS, ["Kafka's tools", `${program('kafka/tools/compare')} ${args}`]],
  },
});
