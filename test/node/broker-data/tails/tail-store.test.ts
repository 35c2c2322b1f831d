import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test, vi } from 'vitest';
import type { Tail } from '../../../../src/node/broker-data/logs/log-queries.ts';
import { PART_BYTES, queryDirectory } from '../../../../src/node/broker-data/logs/query-directory.ts';
import { UNFINISHED } from '../../../../src/node/broker-data/tails/tail-files.ts';
import { TAIL_LIMITS, type TailLimits } from '../../../../src/node/broker-data/tails/tail-limits.ts';
import { TailStore } from '../../../../src/node/broker-data/tails/tail-store.ts';
import { KafkaWorld } from '../../../cli/kafka-world.ts';
import { until } from '../../../e2e/until.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';
import { writeSegment } from '../logs/written-segments.ts';

const dir = scratchForEachTest();
const folder = join(dir, 'my.orders-0');
const TAIL: Tail = { topic: 'my.orders', partition: 0, fromOffset: 2 };
const filesOf = (ending = '.tail.log'): readonly string[] =>
  readdirSync(dir)
    .filter((name) => name.endsWith(ending))
    .sort()
    .map((name) => join(dir, name));

function newStore(limits: Partial<TailLimits> = {}): TailStore {
  const reader = { readTails: async (logs: readonly Tail[]) => [...queryDirectory(dir, { kind: 'tails', logs })] };
  return new TailStore([dir], vi.fn(), reader, { ...TAIL_LIMITS, reserveBytes: 0, ...limits });
}

async function save(tails: readonly Tail[] = [TAIL], store = newStore()): Promise<void> {
  await store.save(tails);
  await store.idle;
}

async function healthOf(store: TailStore, nowMs = 0): Promise<string> {
  store.tick(nowMs);
  await store.idle;
  const cluster = new KafkaWorld();
  const report = { nodeId: 2, hasBroker: true, isOverloaded: false, disks: [], brokers: [] };
  cluster.world.run({ kind: 'ReportNode', ...report, ...(store.found && { savedTails: store.found }) });
  return (await cluster.run('cluster health')).out;
}

test('saves a tail that is truncated right afterwards, and health names the file until it is deleted', async () => {
  const log = readFileSync(`${writeSegment(folder, [1, 2, 3], { zeros: 5_000 })}.log`);
  const store = newStore();
  await store.save([TAIL]);
  writeSegment(folder, [1]);
  await store.idle;
  const [file = ''] = filesOf();
  expect([readFileSync(file), statSync(file).mode & 0o777]).toEqual([log.subarray(100, 300), 0o600]);
  const restarted = newStore();
  expect(await healthOf(restarted)).toContain(`saved them in 1 file: ${file}`);
  rmSync(file);
  expect(await healthOf(restarted, 5_000)).not.toContain('saved');
});

test.each([
  [0, ['4', '8']],
  [6, ['6', '8']],
])(
  'begins the tail for a diverged follower at the newer epoch, but not below the high watermark %i',
  async (highWatermark, starts) => {
    writeSegment(folder, [1, 1], { epoch: 0 });
    writeSegment(folder, [1, 1], { epoch: 1, baseOffset: 4 });
    writeSegment(folder, [1], { epoch: 1, baseOffset: 8 });
    writeFileSync(join(dir, 'replication-offset-checkpoint'), `0\n1\nmy.orders 0 ${highWatermark}\n`);
    await save([{ ...TAIL, fromOffset: 12, fromEpoch: 1 }]);
    expect(filesOf().map((file) => /(\d)\.my/.exec(file)?.[1])).toEqual(starts);
  },
);

test('says whether it has copied all tails', async () => {
  writeSegment(folder, [1, 2, 3]);
  const [store, withoutMemory] = [newStore(), newStore({ maxMemoryBytes: 0 })];
  const results = [
    await withoutMemory.save([TAIL]),
    await store.save([TAIL]),
    await store.save([TAIL, { ...TAIL, partition: 1 }]),
  ];
  await Promise.all([store.idle, withoutMemory.idle]);
  expect(results).toEqual([false, true, false]);
});

test('keeps one file for a tail that is saved again, and another for a later tail at the same offset', async () => {
  for (const ids of [[1, 2], [1, 2], [1, 2, 3], [1, 2], [1]]) {
    writeSegment(folder, ids);
    await save();
  }
  expect(filesOf().map((file) => statSync(file).size)).toEqual([200]);
  writeSegment(folder, [1, 2], { epoch: 9 });
  await save();
  expect(filesOf()).toHaveLength(2);
});

test('saves a tail that spans segments and exceeds the memory, and one with the longest name', async () => {
  const paths = [
    writeSegment(folder, [1, 2, 3], { bytes: PART_BYTES / 2 }),
    writeSegment(folder, [4], { baseOffset: 6 }),
  ];
  const topic = 'x'.repeat(249);
  paths.push(writeSegment(join(dir, `${topic}-0`), [5], { baseOffset: 8 }));
  await save(
    [
      { ...TAIL, fromOffset: 0 },
      { ...TAIL, topic },
    ],
    newStore({ maxMemoryBytes: PART_BYTES }),
  );
  const joined = (files: readonly string[]): Buffer => Buffer.concat(files.map((file) => readFileSync(file)));
  expect(joined(filesOf()).equals(joined(paths.map((path) => `${path}.log`)))).toBe(true);
});

test.each([
  ['the disk was full', { reserveBytes: Number.MAX_VALUE, reserveShare: 1 }],
  ['the saved tails had reached their limit', { maxDiskBytes: 99 }],
  ['too many tails were waiting', { maxMemoryBytes: 99 }],
])('health says that %s, also after a restart, until the tail is saved', async (why, limits) => {
  writeSegment(folder, [1, 2]);
  await save([TAIL], newStore(limits));
  await until(() => filesOf('.unsaved').length === 1, 'the marker');
  expect(filesOf()).toEqual([]);
  expect(await healthOf(newStore())).toContain(`could not save 1 tail: my.orders-0 from offset 2, because ${why}`);
  await save();
  expect(await healthOf(newStore())).not.toContain('could not save');
});

test('health names a tail that cannot be read or written, even if its marker cannot be written', async () => {
  writeSegment(folder, [1, 2]);
  mkdirSync(join(dir, UNFINISHED));
  const store = newStore();
  await save([{ ...TAIL, topic: '../gone' }, TAIL], store);
  expect(await healthOf(store)).toMatch(/2 tails: \.\._gone-0 .* could not be read .* could not be written/);
});

test('deletes a file when the node has had it for the whole retention, whatever the clock says', async () => {
  writeSegment(folder, [1, 2]);
  await save();
  const [file = ''] = filesOf();
  utimesSync(file, 0, 0);
  for (const [beyondMs, left] of [
    [-60_000, [file]],
    [60_000, []],
  ] as const) {
    writeFileSync(join(dir, 'quorate-tails.ages'), `${TAIL_LIMITS.retentionMs + beyondMs} ${basename(file)}\n`);
    await healthOf(newStore());
    expect(filesOf()).toEqual(left);
  }
});
