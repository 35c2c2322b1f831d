/**
 * Rejected command lines: one line says what is wrong and where, there is an exit code, and other processes are not
 * disturbed.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { Cluster, freePorts } from './cluster.ts';
import { type Outcome, Program, run, runJson } from './program.ts';
import { pause, until } from './until.ts';

/** Expects one line for the user, without a stack trace, and nothing on standard output. */
function expectOneLine(outcome: Outcome, code: number, ...texts: readonly string[]): void {
  const errors = outcome.stderr.trimEnd();
  for (const text of texts) expect(errors).toContain(text);
  expect(errors.split('\n').filter((line) => line.startsWith('error: '))).toHaveLength(1);
  expect(errors).not.toMatch(/^\s+at /m);
  expect(outcome.code).toBe(code);
}

const dir = mkdtempSync(join(tmpdir(), 'quorate-refusal-'));
let cluster: Cluster;
let port = 0;

beforeAll(async () => {
  // A leader hands over leadership if its disk is slower than this limit, as it may be on a busy machine.
  cluster = await Cluster.create({ controllers: 1, yaml: 'timers:\n  flushBoundMs: 60000\n' });
  port = cluster.ports[0] ?? 0;
  cluster.startAll();
  await until(async () => (await status()).leaderId === 1, 'a controller that leads');
});
afterAll(async () => {
  rmSync(dir, { recursive: true, force: true });
  await cluster.destroy();
});

async function status(): Promise<{ leaderId: number; leaderEpoch: number }> {
  const line = ['quorum', 'describe', '--status', '-c', cluster.config];
  const { leaderId, leaderEpoch } = await runJson<{ leaderId: number; leaderEpoch: number }>(line);
  return { leaderId, leaderEpoch };
}

/** The arguments of a controller with its own configuration. `all`: id, port and directory of each controller. */
function controller(name: string, id: number, ...all: readonly (readonly [number, number, string])[]): string[] {
  const entries = all.map(
    ([each, at, path]) => `  - {id: ${each}, dir: ${path}, listeners: {QUORATE: "127.0.0.1:${at}"}}\n`,
  );
  const file = join(dir, `${name}.yaml`);
  writeFileSync(file, `controllers:\n${entries.join('')}`);
  return ['controller', '-c', file, '--node-id', `${id}`];
}

async function format([, ...at]: readonly string[]): Promise<void> {
  const clusterId = (await run(['storage', 'random-uuid'])).stdout.trim();
  expect(await run(['storage', 'format', '-t', clusterId, ...at])).toMatchObject({ code: 0 });
}

test('a second controller reports a busy port or directory, and the first keeps running', async () => {
  const [before, pid] = [await status(), cluster.pid(1)];
  const samePort = controller('port', 2, [2, port, 'other']);
  await format(samePort);
  expectOneLine(await run(samePort), 2, `127.0.0.1:${port}`, 'in use');
  const target = join(dir, 'dev');
  expectOneLine(await run(['dev', '--dir', target, '--base-port', `${port}`]), 2, `${port} is in use`);
  expect(existsSync(join(target, 'cluster.yaml'))).toBe(false);
  const [free = 0] = await freePorts(1);
  const sameDirectory = controller('directory', 1, [1, free, cluster.controllerDir(1)]);
  expectOneLine(await run(sameDirectory), 5, cluster.controllerDir(1), `${pid}`);
  expect(await status()).toEqual(before);
  expect(cluster.pid(1)).toBe(pid);
});

test('rejects a controller of another cluster, logs that once and changes nothing', async () => {
  const before = await status();
  const [free = 0] = await freePorts(1);
  const outsider = controller('foreign', 2, [1, port, 'unused'], [2, free, 'foreign']);
  await format(outsider);
  const foreign = Program.quorate(outsider);
  onTestFinished(async () => {
    await foreign.stop('SIGKILL');
  });
  const refusals = (): number => readFileSync(cluster.logFile(1), 'utf8').split('stranger-refused').length - 1;
  await until(() => refusals() > 0, 'the foreign controller to be refused');
  // Long enough for many requests of the other process.
  await pause(1500);
  expect(refusals()).toBe(1);
  expect(foreign.hasEnded).toBe(false);
  expect(foreign.stdout).not.toContain('"to":"leader"');
  expect(await status()).toEqual(before);
});

test.each([
  ['topics describe --topic nobody', 4, ['UNKNOWN_TOPIC_OR_PARTITION', 'nobody']],
  ['topics create --topic t --replication-factor 3', 1, ['INVALID_REPLICATION_FACTOR']],
  ['topics list --colour', 2, ['--colour']],
])('%s exits with %d', async (line, code, texts) => {
  expectOneLine(await run([...line.split(' '), '-c', cluster.config]), code, ...texts);
});

test.each(['health', 'ok-to-stop --id 1'])(
  'cluster %s --wait exits with 3 if no controller ever responds',
  async (line) => {
    const [free] = await freePorts(1);
    const address = `127.0.0.1:${free}`;
    const outcome = await run([
      'cluster',
      ...line.split(' '),
      '--wait',
      '2',
      '--timeout',
      '1',
      '--bootstrap-server',
      address,
    ]);
    expectOneLine(outcome, 3, address);
  },
);

test('names the address and exits with 3 if nothing listens there', async () => {
  const [free] = await freePorts(1);
  const outcome = await run(['topics', 'list', '--bootstrap-server', `127.0.0.1:${free}`, '--timeout', '3']);
  expectOneLine(outcome, 3, `127.0.0.1:${free}`);
});
