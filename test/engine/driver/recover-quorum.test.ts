import { expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { SeededRandom } from '../../../src/base/random.ts';
import { CLEAN_MARKER, LOG_DIRECTORY } from '../../../src/engine/storage/layout.ts';
import { planRecovery, recoverQuorum } from '../../../src/engine/storage/recover-quorum.ts';
import { type ReplayedDirectory, replayDirectory } from '../../../src/engine/storage/replayed-directory.ts';
import { encodeRecords } from '../../../src/schema/bytes/records.ts';
import { LogHarness } from '../storage/log-harness.ts';
import type { MemoryDisk } from '../storage/memory-disk.ts';
import { ENDPOINTS, SingleNode } from './single-node.ts';

/** A node that has had a few topics, in a log of several segments. */
function nodeWithTopics(): SingleNode {
  const node = new SingleNode({}, {}, { segmentBytes: 2048, preallocateBytes: 512 });
  node.addBroker(1);
  for (let i = 0; i < 40; i++) createTopic(node, `topic-${i}`);
  expect(segments(node.disk).length).toBeGreaterThan(2);
  return node;
}

function createTopic(node: SingleNode, name: string): void {
  node.run({
    kind: 'CreateTopics',
    validateOnly: false,
    topics: [{ name, partitions: 2, replicationFactor: 1, assignments: null, configs: [] }],
  });
}

function segments(disk: MemoryDisk): readonly string[] {
  return disk.list(LOG_DIRECTORY).filter((name) => name.endsWith('.log'));
}

function topicNames(node: SingleNode): readonly string[] {
  return node.run({ kind: 'ListTopics' }).topics.map(({ name }) => name);
}

function recover(disk: MemoryDisk): ReplayedDirectory {
  const found = replayDirectory(disk);
  recoverQuorum(disk, planRecovery(found, ENDPOINTS), 5);
  return found;
}

test('planning a recovery does not change the directory', () => {
  const { disk } = nodeWithTopics();
  const before = disk.log.length;
  const plan = planRecovery(replayDirectory(disk), ENDPOINTS);
  expect(disk.log.length).toBe(before);
  expect(plan.found.state.topics.size).toBe(40);
});

test('a recovery keeps topics and brokers, and continues above all earlier offsets and epochs', () => {
  const node = nodeWithTopics();
  const names = topicNames(node);
  const { found, base } = planRecovery(replayDirectory(node.disk), ENDPOINTS);
  recover(node.disk);
  expect(base.offset).toBeGreaterThan(found.end.offset + 1_000_000);
  expect(base.epoch).toBeGreaterThan(found.newestEpoch);
  node.crash();
  node.advance(1000);
  expect(node.driver.status()).toMatchObject({ role: 'leader', active: true });
  expect(node.driver.status().epoch).toBeGreaterThan(base.epoch);
  expect(topicNames(node)).toEqual(names);
  createTopic(node, 'afterwards');
  node.crash();
  node.advance(1000);
  expect(topicNames(node)).toEqual([...names, 'afterwards'].sort());
});

test('skips the producer ids that the lost part of the log may have allocated', () => {
  const node = nodeWithTopics();
  const take = (): number => {
    const { brokerEpoch = -1 } = node.driver.inspect().state.brokers.get(1) ?? {};
    return node.run({ kind: 'AllocateProducerIds', brokerId: 1, brokerEpoch }).producerIdStart;
  };
  expect([take(), take()]).toEqual([0, 1000]);
  recover(node.disk);
  node.crash();
  node.advance(1000);
  expect(take()).toBeGreaterThan(1_000_000_000);
});

test('a second recovery continues above the first', () => {
  const { disk } = nodeWithTopics();
  const first = planRecovery(replayDirectory(disk), ENDPOINTS).base;
  recover(disk);
  const second = planRecovery(replayDirectory(disk), ENDPOINTS).base;
  expect(second.offset).toBeGreaterThan(first.offset);
  expect(second.epoch).toBeGreaterThan(first.epoch);
});

test.each([
  ['after a crash', false],
  ['after a clean stop', true],
])('a recovery %s is atomic and loses nothing, wherever it is interrupted', (_when, isClosed) => {
  const node = nodeWithTopics();
  const names = topicNames(node);
  if (isClosed) new LogHarness(node.disk, {}).log.close(() => {});
  node.disk.pump();
  const start = node.disk.clone();
  expect(start.size(CLEAN_MARKER) !== null).toBe(isClosed);
  const done = start.clone();
  recover(done);
  for (let stop = 0; stop <= done.log.length; stop++) {
    for (let seed = 0; seed < 3; seed++) {
      const broken = start.clone();
      broken.runSync(done.log.slice(0, stop));
      node.disk = broken.crash(new SeededRandom(seed));
      // With one of the seeds, the operator runs the command again before the start.
      if (seed === 0) recover(node.disk);
      node.crash();
      node.advance(1000);
      expect(topicNames(node), `${stop} of ${done.log.length} operations`).toEqual(names);
    }
  }
});

test('drops an unfinished transaction and reports it', () => {
  const node = nodeWithTopics();
  const { log } = new LogHarness(node.disk, {});
  for (const record of [{ kind: 'BeginTransaction', name: 'half' } as const, { kind: 'NoOp' } as const]) {
    const payload = encodeRecords([record]);
    log.append(
      {
        kind: 'draft',
        baseOffset: log.endOffset,
        endOffset: offset(log.endOffset + 1),
        epoch: epoch(node.driver.status().epoch),
        draft: { payload, offsetSpan: 1, recordCount: 1, transactional: true },
      },
      7,
      21,
    );
  }
  log.flush();
  node.disk.pump();
  const found = recover(node.disk);
  expect(found).toMatchObject({ openTransactionOffsets: 2, lastAppendMs: 7 });
  node.crash();
  node.advance(1000);
  createTopic(node, 'afterwards');
  expect(topicNames(node)).toHaveLength(41);
});
