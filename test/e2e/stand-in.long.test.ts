/** Real processes start as stand-ins on Kafka's files. No Kafka controller runs, so they take over. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { type KafkaNode, writeKafkaNode } from '../cli/migration/kafka-node.ts';
import { scratchForEachTest } from '../fixtures/scratch.ts';
import { topic } from '../migration/kafka-files/kafka-files.ts';
import { type Entry, LEVEL } from '../migration/kafka-files/kafka-log-files.ts';
import { freePorts } from './cluster.ts';
import { Program, run } from './program.ts';
import { TIMEOUT_MS, until } from './until.ts';

const LOG: readonly Entry[] = [LEVEL, topic('a'), topic('b'), topic('c')].map((record) => ({ epoch: 4, record }));
const dir = scratchForEachTest();

function start({ file }: KafkaNode): Program {
  const program = Program.quorate(['server', '-c', file]);
  onTestFinished(async () => void (await program.stop('SIGKILL')));
  return program;
}

async function succeed(...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await run(args);
  expect(code, stderr).toBe(0);
  return stdout;
}

function eventsOf({ stdout }: Program): readonly string[] {
  return [...stdout.matchAll(/"event":"([^"]+)"/g)].map(([, event = '']) => event);
}

test('two stand-ins take over with the newest log, and the third follows', { timeout: 2 * TIMEOUT_MS }, async () => {
  const [http = 0, ...ports] = await freePorts(4);
  const probe = async (path: string): Promise<number> => (await fetch(`http://127.0.0.1:${http}${path}`)).status;
  const lines = [`quorate.http.listener=127.0.0.1:${http}`];
  const first = writeKafkaNode(dir, { id: 1, ports, log: LOG.slice(0, 3), snapshotEnd: 2, lines });
  const second = writeKafkaNode(dir, { id: 2, ports, log: LOG });
  const third = writeKafkaNode(dir, { id: 3, ports, log: LOG.slice(0, 2) });

  await succeed('adopt', '--rolling', first.file);
  const alone = start(first);
  await alone.prints(/stand-in-has-no-leader/);
  expect([await probe('/livez'), await probe('/readyz')]).toEqual([200, 503]);
  alone.signal('SIGUSR2');
  await alone.prints(/"event":"diagnostics"/);
  expect((await run(['adopt', '--back', first.file])).stderr).toContain(`process ${alone.pid} uses`);

  const foreign = writeKafkaNode(join(dir, 'other'), { id: 2, ports, log: LOG, clusterId: 'another-cluster' });
  const refused = await run(['adopt', '--rolling', foreign.file]);
  expect([refused.code === 0, refused.stderr]).toEqual([
    false,
    expect.stringContaining('belongs to cluster another-cluster'),
  ]);
  expect(await alone.stop()).toEqual({ code: 0, signal: null });
  expect(eventsOf(alone)).not.toContain('take-over-started');

  const one = start(first);
  await succeed('adopt', '--rolling', second.file);
  start(second);
  await until(async () => (await probe('/readyz')) === 200, 'the first node to be ready');
  const story = ['stand-in-started', 'take-over-started', 'kafka-log-converted', 'controller-started'];
  expect(eventsOf(one).filter((event) => story.includes(event))).toEqual(story);
  expect(eventsOf(one).filter((event) => event === 'grpc-listening')).toHaveLength(1);
  expect(await succeed('topics', 'list', '-c', first.file)).toBe('a\nb\nc\n');

  expect(await succeed('adopt', '--rolling', third.file)).toContain('the take-over has begun on other nodes');
  await start(third).prints(/controller-started/);
  expect(await one.stop()).toEqual({ code: 0, signal: null });
  expect(await succeed('topics', 'list', '-c', third.file)).toBe('a\nb\nc\n');

  const again = start(first);
  await until(async () => (await probe('/readyz')) === 200, 'the first node to be ready again');
  expect(eventsOf(again)).not.toContain('stand-in-started');
});

test('a single voter takes over at its start', { timeout: TIMEOUT_MS }, async () => {
  const node = writeKafkaNode(dir, { id: 1, ports: await freePorts(1), log: LOG });
  await succeed('adopt', '--rolling', node.file);
  await start(node).prints(/active-controller/);
  expect(await succeed('topics', 'list', '-c', node.file)).toBe('a\nb\nc\n');
});
