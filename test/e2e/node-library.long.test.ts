/** Runs the examples in docs/node-library.md unchanged, in an order in which each has what it needs. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { transformWithOxc } from 'vite';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Cluster } from './cluster.ts';
import { Program } from './program.ts';

const LIBRARY = pathToFileURL(join(process.cwd(), 'dist', 'index.js')).href;
const EXAMPLES = [...readFileSync('docs/node-library.md', 'utf8').matchAll(/^```[jt]s\n([\s\S]*?)^```$/gm)];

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
async function example(text: string): Promise<Program> {
  const code = EXAMPLES.map(([, body = '']) => body).filter((body) => body.includes(text));
  expect(code, `examples with ${text}`).toHaveLength(1);
  const file = join(cluster.dir, `example-${programs.length}.mjs`);
  const [address = ''] = cluster.bootstrap;
  // Controllers connect to the port that a broker advertises, and the example's is not this test's to use.
  const local = `${code[0]}`.replace('localhost:19091', address).replace('port: 9101', 'port: 0');
  const withoutTypes = await transformWithOxc(local, 'example.ts');
  writeFileSync(file, withoutTypes.code.replace('"quorate"', `'${LIBRARY}'`));
  const program = Program.node([file], { cwd: cluster.dir });
  programs.push(program);
  return program;
}

test('the page on building a broker begins with the same broker, under an id that `npm start` leaves free', () => {
  const [, skeleton = ''] = EXAMPLES.find(([, body]) => body?.includes('onBecomeLeader')) ?? [];
  expect(skeleton).toContain('brokerId: 101');
  expect(readFileSync('docs/build-a-broker.md', 'utf8')).toContain(skeleton.replace('brokerId: 101', 'brokerId: 105'));
});

test('every example in docs/node-library.md does what the page says', async () => {
  const controller = await example("config: 'cluster.yaml'");
  const broker = await example('onBecomeLeader');
  await broker.prints(/^active$/m);

  const admin = await example('listTopics');
  expect(await admin.ended, admin.stderr).toEqual({ code: 0, signal: null });
  expect(admin.stdout).toBe('orders has 3 partitions\n');
  await broker.prints(/^leads orders-2 in epoch 0$/m);

  const follower = await example('admin.follow');
  expect(await follower.ended, follower.stderr).toEqual({ code: 0, signal: null });
  expect(follower.stdout).toMatch(/^topic orders was created at offset \d+\n$/);

  expect(await broker.stop(), broker.stderr).toEqual({ code: 0, signal: null });
  expect(await controller.stop(), controller.stderr).toEqual({ code: 0, signal: null });

  const formatting = await example('format: true');
  expect(await formatting.ended, formatting.stderr).toEqual({ code: 0, signal: null });
  expect(formatting.stdout).toMatch(/^listens at 127\.0\.0\.1:[1-9]\d+\n$/);

  const local = await example('LocalCluster.start');
  expect(await local.ended, local.stdout + local.stderr).toEqual({ code: 0, signal: null });
  expect(local.stdout).toMatch(/pass 1$/m);
  expect(programs).toHaveLength(EXAMPLES.length);
});
