import { expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import type { FollowSink } from '../../../src/engine/driver/ports.ts';
import { readBatchHeader } from '../../../src/schema/bytes/batch.ts';
import { SnapshotDecoder } from '../../../src/schema/bytes/snapshot.ts';
import type { RegisterBrokerCommand } from '../../../src/schema/commands/commands.ts';
import { registerCommand } from '../../fixtures/records.ts';
import { create, nodeWithBroker, SingleNode } from './single-node.ts';

/** Records what it receives, and reports that it is full after `room` messages. */
class Recorder implements FollowSink {
  readonly seen: string[] = [];
  readonly snapshot: Uint8Array[] = [];
  position = 0;
  capacity = Number.POSITIVE_INFINITY;

  snapshotBegin(id: { readonly offset: number }, sizeBytes: number): boolean {
    this.position = id.offset;
    return this.#note(`snapshot ${sizeBytes > 0}`);
  }
  snapshotChunk(bytes: Uint8Array): boolean {
    this.snapshot.push(bytes.slice());
    return this.#note('chunk');
  }
  snapshotEnd(): boolean {
    return this.#note('end');
  }
  batches(batches: readonly Uint8Array[], stableEndOffset: number): boolean {
    for (const bytes of batches) {
      const header = readBatchHeader(bytes);
      expect(header.baseOffset).toBe(this.position);
      expect(header.endOffset).toBeLessThanOrEqual(stableEndOffset);
      this.position = header.endOffset;
    }
    return this.#note(`batches to ${this.position}`);
  }
  failed(failure: { readonly code: string }): void {
    this.seen.push(`failed ${failure.code}`);
  }
  #note(what: string): boolean {
    this.seen.push(what);
    return this.seen.length < this.capacity;
  }
}

const REGISTRATION: RegisterBrokerCommand = registerCommand({ clusterId: 'single-node-cluster', brokerId: 7 });

test('a sole voter elects itself, accepts commands, and keeps their effects after a crash', () => {
  const node = nodeWithBroker();
  node.run(create('t', 3));
  node.crash();
  expect(node.driver.status().active).toBe(true);
  expect(node.run({ kind: 'ListTopics' }).topics.map((topic) => topic.name)).toEqual(['t']);
});

test('replies, errors and reads all wait for the flush', () => {
  const node = nodeWithBroker();
  const created = node.submit(create('t', 1));
  const refused = node.submit(create('t', 1));
  const read = node.submit({ kind: 'ListTopics' });
  node.settleWithoutDisk();
  expect([created, refused, read]).toEqual([[], [], []]);
  node.settle();
  expect(created[0]?.kind).toBe('reply');
  expect(refused[0]?.kind === 'reply' && JSON.stringify(refused[0].reply)).toContain('TOPIC_ALREADY_EXISTS');
  expect(read[0]?.kind === 'reply' && JSON.stringify(read[0].reply)).toContain('"t"');
});

test('a command that is not committed in time gets OUTCOME_UNKNOWN and stays in the state', () => {
  const node = nodeWithBroker();
  const created = node.submit(create('t', 1));
  node.settleWithoutDisk();
  node.nowMs += 31_000;
  node.driver.submit({ kind: 'ListTopics' }, () => {});
  node.settleWithoutDisk();
  expect(created[0]?.kind === 'failed' && created[0].failure.code).toBe('OUTCOME_UNKNOWN');
});

test('rejects commands beyond the limit as overloaded and answers the others', () => {
  const node = nodeWithBroker();
  const results = Array.from({ length: 150 }, (_, i) => node.submit(create(`t${i}`, 1)));
  node.settle();
  const codes = results.map(([result]) => (result?.kind === 'failed' ? result.failure.code : result?.kind));
  expect(codes.filter((code) => code === 'reply')).toHaveLength(100);
  expect(codes.filter((code) => code === 'OVERLOADED')).toHaveLength(50);
});

test('rolls back records that cannot be encoded, resigns, and works again once re-elected', () => {
  const node = new SingleNode();
  const results = node.submit({ ...REGISTRATION, rack: 'half of a pair: \ud800' });
  node.settle();
  node.advance(1_000);
  expect(node.fatal).toBeNull();
  expect(node.events).toContain('record-not-applicable');
  expect(results.map(({ kind }) => kind)).toEqual(['failed']);
  expect(node.run({ kind: 'DescribeBrokers', brokerIds: null }).brokers).toEqual([]);
  expect(node.run(REGISTRATION).brokerEpoch).toBeGreaterThan(0);
});

test('writes a large change as a transaction and delivers its reply and records whole', () => {
  const node = nodeWithBroker();
  const before = node.driver.status().stableOffset;
  const reply = node.run(create('large', 25_000));
  expect(JSON.stringify(reply)).toContain('25000');
  const { stableOffset, logEndOffset } = node.driver.status();
  // Begin, topic, 25,000 partitions, end.
  expect(stableOffset - before).toBe(25_003);
  expect(stableOffset).toBe(logEndOffset);
});

test('a crash in the middle of a transaction leaves no trace of it', () => {
  const node = nodeWithBroker();
  const created = node.submit(create('large', 60_000));
  for (let pumped = 0; pumped < 6 && node.disk.pumpOne(); pumped++) node.settleWithoutDisk();
  expect(created).toEqual([]);
  node.crash();
  expect(node.fatal).toBeNull();
  const { topics } = node.run({ kind: 'ListTopics' });
  const names = topics.map((topic) => `${topic.name} ${topic.partitions}`);
  expect(names.length === 0 || names[0] === 'large 60000').toBe(true);
  node.run(create('after', 1));
});

test('a new broker receives a short log batch by batch, and then new records', () => {
  const node = nodeWithBroker();
  const recorder = new Recorder();
  node.driver.follow({ position: null, followerName: 'test' }, recorder);
  node.settle();
  expect(recorder.position).toBe(node.driver.status().stableOffset);
  node.run(create('t', 1));
  expect(recorder.position).toBe(node.driver.status().stableOffset);
  expect(recorder.seen.every((what) => what.startsWith('batches'))).toBe(true);
});

test.each([
  ['the start of a batch', 0],
  ['inside a batch', 3],
])('a broker can follow the log from %s, but not from a position of another log', (_where, after) => {
  const node = nodeWithBroker();
  const { stableOffset, epoch: now } = node.driver.status();
  node.run(create('t', 5));
  const from = offset(stableOffset + after);
  const recorder = new Recorder();
  recorder.position = stableOffset;
  node.driver.follow({ position: { offset: from, epoch: now }, followerName: 'good' }, recorder);
  const outsider = new Recorder();
  node.driver.follow({ position: { offset: from, epoch: epoch(now + 7) }, followerName: 'bad' }, outsider);
  node.settle();
  expect(recorder.position).toBe(node.driver.status().stableOffset);
  expect(outsider.seen).toEqual(['failed POSITION_OUT_OF_RANGE']);
});

test('a new broker of a long log receives a fresh snapshot, and then the log after it', () => {
  const node = nodeWithBroker();
  node.run(create('large', 60_000));
  const recorder = new Recorder();
  node.driver.follow({ position: null, followerName: 'test' }, recorder);
  node.settle();
  expect(node.events).toContain('snapshot-taken');
  expect(recorder.seen[0]).toBe('snapshot true');
  const decoder = new SnapshotDecoder(null, 'all');
  const parts = recorder.snapshot.flatMap((bytes) => decoder.push(bytes));
  decoder.end();
  const records = parts.flatMap((part) => (part.kind === 'records' ? part.records : []));
  const partitions = records.reduce((sum, record) => sum + (record.kind === 'Partitions' ? record.count : 0), 0);
  expect(partitions).toBe(60_000);
  node.run(create('t', 1));
  expect(recorder.position).toBe(node.driver.status().stableOffset);
});

test('sends nothing to a broker whose stream is full until it drains', () => {
  const node = nodeWithBroker();
  const recorder = new Recorder();
  recorder.capacity = 1;
  const handle = node.driver.follow({ position: null, followerName: 'slow' }, recorder);
  node.settle();
  node.run(create('t', 1));
  expect(recorder.seen).toHaveLength(1);
  recorder.capacity = Number.POSITIVE_INFINITY;
  handle.resume();
  node.settle();
  expect(recorder.position).toBe(node.driver.status().stableOffset);
  handle.cancel();
  node.run(create('u', 1));
  expect(recorder.position).toBeLessThan(node.driver.status().stableOffset);
});

test('stops after a failed write, reports the cause, and acknowledges nothing', () => {
  const node = nodeWithBroker();
  node.disk.fault = (op) => (op.kind === 'flush' ? { code: 'IO', message: 'flush 0.log: EIO' } : null);
  const created = node.submit(create('t', 1));
  node.settle();
  expect(node.fatal?.message).toContain('flush 0.log: EIO');
  expect(created.filter((result) => result.kind === 'reply')).toEqual([]);
});

test('a graceful stop rejects commands, notifies the brokers and closes the log', () => {
  const node = nodeWithBroker();
  const recorder = new Recorder();
  node.driver.follow({ position: null, followerName: 'test' }, recorder);
  node.settle();
  node.driver.shutdown();
  const late = node.submit(create('late', 1));
  node.settle();
  expect(node.stopped).toBe(true);
  expect(late[0]?.kind === 'failed' && late[0].failure.code).toBe('SHUTTING_DOWN');
  expect(recorder.seen.at(-1)).toBe('failed SHUTTING_DOWN');
});

test('the stable offset never passes the high watermark', () => {
  const node = new SingleNode();
  const status = node.driver.status();
  expect(status.role).toBe('leader');
  expect(status.stableOffset).toBeLessThanOrEqual(status.highWatermark ?? offset(0));
  expect(status.appliedOffset).toBe(status.logEndOffset);
});

test('doubles the timeouts of the quorum when the metadata has become large', () => {
  const node = nodeWithBroker();
  for (let n = 0; n < 10; n++) {
    expect(node.driver.inspect().raft.timeoutFactor).toBe(1);
    node.run(create(`t${n}`, 10_000));
  }
  expect(node.driver.inspect().raft.timeoutFactor).toBe(2);
});
