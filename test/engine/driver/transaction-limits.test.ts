/** Transactions that reach a limit: a full uncommitted tail, or too many heartbeats waiting for their end. */
import { expect, test } from 'vitest';
import { offset } from '../../../src/base/ids.ts';
import { BATCH_HEADER_BYTES, readBatchHeader } from '../../../src/schema/bytes/batch.ts';
import { transactionMark } from '../../../src/schema/bytes/transaction-mark.ts';
import { codeOf, create, nodeWithBroker, SingleNode } from './single-node.ts';
import { undoneCreation } from './undone-creation.ts';

const MAX_BATCH_BYTES = 8_000;
const FLUSH_LIMIT_MS = 300;

const TOO_LARGE = undoneCreation(MAX_BATCH_BYTES);

/** The bytes of a transaction that creates a topic of this size, without its end marker. */
function bytesBeforeEnd(partitions: number): number {
  const node = nodeWithBroker({ maxBatchBytes: MAX_BATCH_BYTES });
  const { logEndOffset } = node.driver.status();
  node.run(create('large', partitions));
  const { log } = node.driver.inspect();
  const batches = log.readCached(logEndOffset, log.endOffset, Number.POSITIVE_INFINITY) ?? [];
  return batches
    .filter((bytes) => transactionMark(bytes) !== 'end' && !readBatchHeader(bytes).control)
    .reduce((sum, bytes) => sum + bytes.length - BATCH_HEADER_BYTES, 0);
}

test('the end marker of a transaction waits for space in the uncommitted tail', () => {
  const node = nodeWithBroker({ maxBatchBytes: MAX_BATCH_BYTES, maxUncommittedBytes: bytesBeforeEnd(25_000) });
  const created = node.submit(create('large', 25_000));
  node.settleWithoutDisk();
  expect(node.driver.inspect().state.openTransactionOffset).not.toBeNull();
  node.settle();
  expect(created.map((result) => result.kind)).toEqual(['reply']);
  expect(node.driver.status().epoch).toBe(1);
});

test('an abort marker waits for space, and the next transaction waits behind it', () => {
  const large = new SingleNode({ maxBatchBytes: MAX_BATCH_BYTES });
  large.addBroker(101);
  large.submit(TOO_LARGE);
  large.settleWithoutDisk();
  const { uncommittedBytes } = large.driver.load();
  expect(uncommittedBytes).toBeGreaterThan(MAX_BATCH_BYTES);

  const node = nodeWithBroker({ maxBatchBytes: MAX_BATCH_BYTES, maxUncommittedBytes: uncommittedBytes - 1 });
  const refused = node.submit(TOO_LARGE);
  const created = node.submit(create('large', 25_000));
  node.settleWithoutDisk();
  expect(node.driver.inspect().state.topics.byName('many')).toBeUndefined();
  node.settle();
  expect(node.fatal).toBeNull();
  expect([...refused, ...created].map(codeOf)).toEqual(['RECORD_TOO_LARGE', 'reply']);
  expect(node.driver.status().epoch).toBe(1);
  expect(node.run({ kind: 'ListTopics' }).topics.map(({ name }) => name)).toEqual(['large']);
  node.crash();
  expect(node.run({ kind: 'ListTopics' }).topics.map(({ name }) => name)).toEqual(['large']);
});

test('fails the command of a transaction if leadership is lost before its end', () => {
  const node = nodeWithBroker({ maxBatchBytes: MAX_BATCH_BYTES, maxUncommittedBytes: 20_000 });
  const created = node.submit(create('large', 60_000));
  node.settleWithoutDisk();
  expect(created).toEqual([]);
  node.disk.fault = () => ({ code: 'NO_SPACE', message: 'full' });
  node.settle();
  expect(created.map(codeOf)).toEqual(['NOT_CONTROLLER']);
});

test('a transaction continues after its command times out, and the caller gets one response', () => {
  const node = nodeWithBroker(
    { maxBatchBytes: MAX_BATCH_BYTES, maxUncommittedBytes: 20_000 },
    { commandTimeoutMs: FLUSH_LIMIT_MS / 2 },
  );
  const created = node.submit(create('large', 60_000));
  node.settleWithoutDisk();
  node.advanceWithoutDisk(FLUSH_LIMIT_MS / 2);
  expect(created.map(codeOf)).toEqual(['OUTCOME_UNKNOWN']);
  node.settle();
  expect(created).toHaveLength(1);
  expect(node.run({ kind: 'ListTopics' }).topics.map(({ name }) => name)).toEqual(['large']);
});

/** Such a transaction gives way to nothing. */
function beginUnregistration(node: SingleNode): void {
  node.run(create('large', 60_000));
  node.submit({ kind: 'UnregisterBroker', brokerId: 101 });
  node.settleWithoutDisk();
  expect(node.driver.inspect().state.openTransactionOffset).not.toBeNull();
}

test('a heartbeat that times out behind a transaction fails on time and is not applied', () => {
  const node = nodeWithBroker(
    { maxBatchBytes: MAX_BATCH_BYTES, maxUncommittedBytes: 20_000 },
    { commandTimeoutMs: FLUSH_LIMIT_MS / 2 },
  );
  const unfence = node.registerBroker(102);
  beginUnregistration(node);
  const heartbeat = node.submit(unfence);
  node.settleWithoutDisk();
  node.advanceWithoutDisk(FLUSH_LIMIT_MS / 2);
  expect(heartbeat.map(codeOf)).toEqual(['REQUEST_TIMED_OUT']);
  node.settle();
  expect(heartbeat).toHaveLength(1);
  expect(node.timedOut).toEqual(['heartbeats']);
  expect(node.run({ kind: 'DescribeBrokers', brokerIds: [102] }).brokers).toMatchObject([{ fenced: true }]);
});

test('limits the heartbeats that wait behind a transaction like waiting commands', () => {
  const node = nodeWithBroker({
    maxBatchBytes: MAX_BATCH_BYTES,
    maxUncommittedBytes: 20_000,
    maxWaitingCommands: 10,
  });
  const unfence = node.registerBroker(102);
  beginUnregistration(node);
  const heartbeats = Array.from({ length: 40 }, () => {
    const results = node.submit(unfence);
    node.settleWithoutDisk();
    return results;
  });
  const responded = heartbeats.flat();
  expect(responded.map(codeOf)).toEqual(Array.from({ length: 30 }, () => 'OVERLOADED'));
  node.settle();
  expect(heartbeats.every((results) => results.length === 1)).toBe(true);
  expect(node.driver.status().stableOffset).toBe(offset(node.driver.status().logEndOffset));
});
