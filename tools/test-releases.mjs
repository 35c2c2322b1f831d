// Runs the tests that may depend on the release of Node, on every supported one: those of files, sockets, TLS, HTTP/2,
// timers and processes, and an end-to-end test with a real cluster. `npm test` runs the others on one release.
// Arguments: only these releases. `--short`: only the tests closest to Node, on the oldest release.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, dirname } from 'node:path';
import { parseArgs } from 'node:util';
import { OLDEST_RELEASE, programOf, RELEASES } from './node-releases.mjs';
import { runSteps } from './run-steps.mjs';

const CLOSEST_TO_NODE = [
  'client',
  'net',
  'server/grpc',
  'server/runtime',
  'engine/storage/node-disk.test.ts',
  'e2e/tour.test.ts',
  'from-source.test.ts',
];
const TESTS = [...CLOSEST_TO_NODE, 'brokers', 'cli', 'directories', 'examples', 'migration', 'node', 'server'];

const { values, positionals } = parseArgs({ allowPositionals: true, options: { short: { type: 'boolean' } } });
const usual = values.short ? [OLDEST_RELEASE] : RELEASES;
const wanted = positionals.length > 0 ? positionals : usual;
const paths = (values.short ? CLOSEST_TO_NODE : TESTS).map((name) => `test/${name}`);
// vitest ignores names that match nothing.
for (const path of paths) if (!existsSync(path)) throw new Error(`there is no ${path}`);
const tests = paths.join(' ');
await runSteps(
  wanted.map((release) => {
    const node = programOf(release);
    const version = execFileSync(node, ['--version'], { encoding: 'utf8' }).trim();
    // First on the PATH, so that processes of the tests use this release too.
    const path = `PATH="${dirname(node)}${delimiter}$PATH"`;
    return [`Node ${version}`, `${path} node node_modules/vitest/vitest.mjs run --project unit --project e2e ${tests}`];
  }),
);
