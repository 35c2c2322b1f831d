/** Runs the examples in docs/node-library.md unchanged, in an order in which each has what it needs. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Cluster } from './cluster.ts';
import { Program } from './program.ts';

const LIBRARY = pathToFileURL(join(process.cwd(), 'dist', 'index.js')).href;
const EXAMPLES = [...readFileSync('docs/node-library.md', 'utf8').matchAll(/^```js\n([\s\S]*?)^```$/gm)];

const programs: Program[] = [];
let cluster: Cluster;

beforeAll(async () => {
  cluster = await Cluster.create({ controllers: 1 });
});
afterAll(async () => {
  await Promise.all(programs.map((program) => program.stop('SIGKILL')));
  await cluster?.destroy();
});

/** Runs the example that contains this text, in the directory of the cluster.yaml. */
function example(text: string): Program {
  const code = EXAMPLES.map(([, body = '']) => body).filter((body) => body.includes(text));
  expect(code, `examples with ${text}`).toHaveLength(1);
  const file = join(cluster.dir, `example-${programs.length}.mjs`);
  const [address = ''] = cluster.bootstrap;
  // Controllers connect to the port that a broker advertises, and the example's is not this test's to use.
  const local = `${code[0]}`.replace('localhost:19091', address).replace('port: 9101', 'port: 0');
  writeFileSync(file, local.replace("'quorate'", `'${LIBRARY}'`));
  const program = Program.node([file], { cwd: cluster.dir });
  programs.push(program);
  return program;
}

test('every example in docs/node-library.md does what the page says', async () => {
  const controller = example('Controller.start');
  const broker = example('new BrokerClient');
  await broker.prints(/^active$/m);

  const admin = example('createTopic');
  expect(await admin.ended, admin.stderr).toEqual({ code: 0, signal: null });
  expect(admin.stdout).toBe('orders has 3 partitions\n');
  await broker.prints(/^leads orders-2 in epoch 0$/m);

  const follower = example('admin.follow');
  expect(await follower.ended, follower.stderr).toEqual({ code: 0, signal: null });
  expect(follower.stdout).toMatch(/^topic orders was created at offset \d+\n$/);

  expect(await broker.stop(), broker.stderr).toEqual({ code: 0, signal: null });
  expect(await controller.stop(), controller.stderr).toEqual({ code: 0, signal: null });
  expect(programs).toHaveLength(EXAMPLES.length);
});
