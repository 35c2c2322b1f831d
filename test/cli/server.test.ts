/** `quorate server` and `quorate adopt`, as far as no Kafka is needed for it. */

import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { BrokerSupervisor } from '../../src/cli/server/broker-supervisor.ts';
import { releaseProblem } from '../../src/cli/server/kafka-program.ts';
import { loadKafkaBroker } from '../../src/config/kafka-broker.ts';
import { until } from '../e2e/until.ts';
import { scratchForEachTest } from '../fixtures/scratch.ts';
import { run } from './run-in-process.ts';

const CLUSTER = 'vPeOCWypqUOSepEvx0cbog';
const dir = scratchForEachTest();
let file: string;

beforeEach(() => {
  file = join(dir, 'server.properties');
  const lines = [
    'process.roles=broker,controller',
    'node.id=1',
    'controller.quorum.voters=1@127.0.0.1:9093',
    'listeners=PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093',
    'controller.listener.names=CONTROLLER',
    `log.dirs=${join(dir, 'a')},${join(dir, 'b')}`,
    'ssl.key.password=secret',
  ];
  writeFileSync(file, lines.join('\n'));
});

const idIn = (folder: string): string | undefined =>
  /^cluster.id=(.*)$/m.exec(readFileSync(join(dir, folder, 'meta.properties'), 'utf8'))?.[1];

describe('storage format for a broker and a controller', () => {
  test('formats both, and once more only what is missing', async () => {
    const dry = await run(['storage', 'format', '-t', CLUSTER, '-c', file, '--dry-run']);
    expect([dry.out.split('\n').length, existsSync(join(dir, 'a'))]).toEqual([4, false]);
    const { exitCode, out } = await run(['storage', 'format', '-t', CLUSTER, '-c', file]);
    expect([exitCode, out.split('\n').length]).toEqual([0, 4]);
    expect(['a', 'b', 'a/__cluster_metadata-1'].map(idIn)).toEqual([CLUSTER, CLUSTER, CLUSTER]);
    expect(await run(['storage', 'format', '-t', CLUSTER, '-c', file])).toMatchObject({ exitCode: 5 });
    rmSync(join(dir, 'b'), { recursive: true });
    const again = await run(['storage', 'format', '-t', CLUSTER, '-c', file, '-g']);
    expect(again.out).toBe(`Formatting data directory ${join(dir, 'b')} for the Kafka broker.\n`);
  });

  test("refuses where Kafka's own controller has worked: adopt goes on with its metadata", async () => {
    mkdirSync(join(dir, 'a', '__cluster_metadata-0'), { recursive: true });
    const { exitCode, err } = await run(['storage', 'format', '-t', CLUSTER, '-c', file]);
    expect([exitCode, err]).toEqual([5, expect.stringContaining(`run \`quorate adopt ${file}\``)]);
    expect(existsSync(join(dir, 'a', '__cluster_metadata-1'))).toBe(false);
  });

  test('adopt: refused where there is nothing to go on with', async () => {
    expect((await run(['adopt', file])).err).toContain('there is nothing to adopt');
    expect((await run(['adopt', '--back', file])).err).toContain('there is nothing to hand back');
  });
});

describe('server --format-if-empty for a broker alone', () => {
  beforeEach(() => {
    appendFileSync(file, '\nprocess.roles=broker\nnode.id=7\nlisteners=PLAINTEXT://127.0.0.1:0\n');
    const release = {
      'bin/java': 'echo \'openjdk version "17"\' >&2',
      'bin/kafka-server-start.sh': 'exit 0',
      'libs/kafka_2.13-4.0.0.jar': '',
    };
    for (const [name, script] of Object.entries(release)) {
      mkdirSync(join(dir, name, '..'), { recursive: true });
      writeFileSync(join(dir, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    }
    vi.stubEnv('JAVA_HOME', dir);
    vi.stubEnv('KAFKA_HOME', dir);
  });
  afterEach(() => vi.unstubAllEnvs());

  const startOnce = (...args: readonly string[]) =>
    run(['server', '-c', file, '--format-if-empty', ...args], { interrupted: AbortSignal.abort() });

  test('formats its directories, and needs no cluster id afterwards', async () => {
    expect(await startOnce('-t', CLUSTER)).toMatchObject({ exitCode: 0 });
    expect(['a', 'b'].map(idIn)).toEqual([CLUSTER, CLUSTER]);
    expect(await startOnce()).toMatchObject({ exitCode: 0 });
  });

  test('takes the cluster id from the environment', async () => {
    vi.stubEnv('QUORATE_CLUSTER_ID', CLUSTER);
    await startOnce();
    expect(idIn('a')).toBe(CLUSTER);
  });

  test('without a cluster id: starts no broker, and says how to format', async () => {
    const { exitCode, out, err } = await startOnce();
    expect([exitCode, out, err]).toEqual([5, '', expect.stringContaining('quorate storage format -t <cluster id>')]);
  });
});

test('a broker that dies is started again, and stops when it is told to; its file is for its owner alone', async () => {
  mkdirSync(join(dir, 'a'));
  const broker = loadKafkaBroker(file);
  if (broker === null) throw new Error('the file has a broker');
  const events: { readonly event: string; readonly line?: unknown; readonly level: string }[] = [];
  const logger = {
    log: (level: string, event: string, detail: Readonly<Record<string, unknown>> = {}) =>
      void events.push({ level, event, ...detail }),
    setEpochSource: () => undefined,
  };
  const seen = join(dir, 'seen');
  // Fails in its first life, and waits in its second.
  const script = `echo "[main] WARN life"; [ -e ${seen} ] && exec sleep 600; touch ${seen}; exit 3`;
  const supervisor = new BrokerSupervisor(broker, () => ['sh', '-c', script], logger);
  const lives = (): number => events.filter(({ line }) => line === '[main] WARN life').length;
  await until(() => lives() === 2, 'the second life');
  expect(events).toContainEqual(expect.objectContaining({ how: 'ended with exit code 3', startsAgainInMs: 1000 }));
  expect(events.find(({ event }) => event === 'kafka-log')?.level).toBe('warn');
  const written = join(dir, 'a', 'broker.properties');
  expect([statSync(written).mode & 0o777, readFileSync(written, 'utf8').includes('secret')]).toEqual([0o600, true]);
  await supervisor.stop();
  expect(events.at(-1)).toMatchObject({ event: 'kafka-broker-ended', how: 'was ended by SIGTERM' });
});

test.each([
  ['nothing', [], 'which has no libs'],
  [
    'an old release',
    ['bin/kafka-server-start.sh', 'libs/kafka_2.13-3.8.1.jar'],
    'has Kafka 3.8.1, but a broker must be 3.9',
  ],
  ['one that fits', ['bin/kafka-server-start.sh', 'libs/kafka_2.13-4.0.0.jar'], null],
])('KAFKA_HOME with %s', (_what, files, problem) => {
  for (const name of files) {
    mkdirSync(join(dir, name, '..'), { recursive: true });
    writeFileSync(join(dir, name), '');
  }
  expect(releaseProblem(dir)).toEqual(problem === null ? null : expect.stringContaining(problem));
});
