/** In `test/kafka/real/sick-broker.test.ts`, a real broker writes the file. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { TopicTraffic } from '../../../src/node/watch/topic-traffic.ts';

const FILE = 'replication-offset-checkpoint';
let dirs: readonly [string, string];
let traffic: TopicTraffic;
let readings: (readonly string[])[];
let events: string[];

beforeEach(() => {
  const newDir = (): string => mkdtempSync(join(tmpdir(), 'quorate-traffic-'));
  [dirs, readings, events] = [[newDir(), newDir()], [], []];
  traffic = new TopicTraffic(
    dirs,
    (_, event) => events.push(event),
    (names) => readings.push(names),
  );
});
afterEach(() => {
  for (const dir of dirs) rmSync(dir, { recursive: true });
});

/** Takes the entries of each directory. */
async function read(...files: readonly (readonly string[])[]): Promise<readonly string[] | undefined> {
  for (const [at, lines] of files.entries())
    writeFileSync(join(dirs[at] ?? '', FILE), `0\n${lines.length}\n${lines.join('\n')}\n`);
  await traffic.read();
  return readings.at(-1);
}

test('orders the topics by their new messages for each replica, over all directories', async () => {
  expect(await read(['old 0 9000', 'wide 0 0', '7 0 5'], ['wide 1 0', 'a.b-c 0 0'])).toEqual([]);
  expect(await read(['old 0 9000', 'wide 0 8', '7 0 6'], ['wide 1 8', 'a.b-c 0 10'])).toEqual(['a.b-c', 'wide', '7']);
});

test('takes no new replica for traffic', async () => {
  await read(['a 0 10']);
  expect([await read(['a 0 10', 'a 1 500', 'b 0 500']), events]).toEqual([[], []]);
});

test('remembers a topic through a pause, but not for ever', async () => {
  await read(['a 0 0']);
  for (let round = 0; round < 40; round++) await read(['a 0 1']);
  expect([readings[5], readings.at(-1)]).toEqual([['a'], []]);
});

test('logs a directory that it cannot read once, and goes on with the others', async () => {
  mkdirSync(join(dirs[1], FILE));
  await read(['a 0 0']);
  expect([await read(['a 0 1']), events]).toEqual([['a'], ['probe-failed']]);
});

test('starts no reading while the last one waits', async () => {
  await Promise.all([traffic.read(), traffic.read()]);
  expect(readings).toHaveLength(1);
});
