/** When a snapshot is written, and when it is published. */
import { expect, test } from 'vitest';
import { type Epoch, epoch, offset } from '../../../../src/base/ids.ts';
import { BURST_MS } from '../../../../src/engine/driver/snapshots/log-burst.ts';
import { SnapshotGenerator } from '../../../../src/engine/driver/snapshots/snapshot-generator.ts';
import { SnapshotStore } from '../../../../src/engine/driver/snapshots/snapshot-store.ts';
import { LOG_DIRECTORY, snapshotPath } from '../../../../src/engine/storage/layout.ts';
import { MetadataState } from '../../../../src/metadata/metadata-state.ts';
import type { RaftStatus } from '../../../../src/raft/status.ts';
import { LogHarness, newDisk } from '../../storage/log-harness.ts';
import type { MemoryDisk } from '../../storage/memory-disk.ts';
import { defaultDependencies } from '../context.ts';

const LOG_OPTIONS = { segmentBytes: 1 << 24, preallocateBytes: 1 << 16, tailCacheBytes: 1 << 24 };
/** More log than a new broker is expected to read without a snapshot. */
const LONG = offset(60_000);
const MIB = 1024 * 1024;

class Fixture {
  readonly disk: MemoryDisk = newDisk();
  readonly harness = new LogHarness(this.disk, LOG_OPTIONS);
  readonly state = new MetadataState();
  readonly taken: unknown[] = [];
  readonly store: SnapshotStore;
  readonly generator: SnapshotGenerator;
  nowMs = 0;
  raftEpoch = 1;
  votersOffset = -1;

  /** `adoptedEpoch`: the last epoch of a log that Kafka's controllers wrote. */
  constructor(adoptedEpoch = 0, snapshotIntervalBytes = 1 << 30) {
    this.disk.pump();
    const { log } = this.harness;
    const { disk } = this;
    const context = {
      ...defaultDependencies({
        limits: { snapshotLogOffsets: 50_000 },
        log: {
          snapshotIntervalBytes,
          snapshotIntervalRecords: 1 << 30,
          snapshotIntervalMs: Number.POSITIVE_INFINITY,
        },
      }),
      disk,
      log,
      machine: () => ({ state: this.state }),
      adoptedEpoch: adoptedEpoch as Epoch,
      clock: { monotonicMs: () => this.nowMs, wallMs: () => this.nowMs },
      raft: {
        snapshotWritten: () => {},
        status: () => ({ ...statusOf(this.harness), epoch: epoch(this.raftEpoch), votersOffset: this.votersOffset }),
      },
    };
    this.store = new SnapshotStore(context, []);
    this.generator = new SnapshotGenerator(context, this.store);
  }

  /** Appends batches until the log is long, without flushing them. */
  fillLog(): void {
    while (this.harness.log.endOffset < LONG) this.harness.append(5000);
    this.state.advanceTo(this.harness.log.endOffset);
  }

  /** Runs one turn. Returns true if another one is needed at once. */
  turn(): boolean {
    return this.generator.run(this.nowMs + 3, this.harness.log.endOffset, true);
  }

  /** A new follower asks for a snapshot of a long log that is flushed. */
  requestOfLongLog(): void {
    this.fillLog();
    this.harness.log.flush();
    this.disk.pump();
    this.generator.request(this.harness.log.endOffset, (snapshot) => this.taken.push(snapshot));
  }

  /** Runs enough turns and disk operations for a whole snapshot. */
  settle(stableOffset = this.harness.log.endOffset, atBatchEnd = true): void {
    for (let turn = 0; turn < 10; turn++) {
      this.generator.run(this.nowMs + 3, stableOffset, atBatchEnd);
      this.disk.pump();
    }
  }

  get named(): readonly string[] {
    return this.disk.list(LOG_DIRECTORY).filter((name) => name.endsWith('.checkpoint'));
  }
}

function statusOf({ log }: LogHarness): RaftStatus {
  return {
    role: 'leader',
    epoch: epoch(1),
    leader: null,
    votedId: null,
    votedDirectoryId: null,
    logStartOffset: log.startOffset,
    logEndOffset: log.endOffset,
    logEndEpoch: epoch(1),
    durableEndOffset: log.durableEndOffset,
    highWatermark: log.endOffset,
    epochStartOffset: offset(0),
    voters: [],
    removedVoters: [],
    votersOffset: -1,
    isVoter: true,
    kraftVersion: 1,
    generation: 0,
    timeoutFactor: 1,
    nextDeadlineMs: Number.POSITIVE_INFINITY,
  };
}

test('does not publish a snapshot until the local log is flushed up to its end', () => {
  const fixture = new Fixture();
  fixture.fillLog();
  fixture.generator.request(fixture.harness.log.endOffset, (snapshot) => fixture.taken.push(snapshot));
  for (let turns = 0; turns < 10; turns++) {
    fixture.turn();
    fixture.disk.pump();
  }
  expect(fixture.named).toEqual([]);
  fixture.harness.log.flush();
  fixture.disk.pump();
  fixture.turn();
  fixture.disk.pump();
  expect(fixture.named).toHaveLength(1);
  expect(fixture.taken).toHaveLength(1);
});

test('begins a snapshot only at the end of a batch, and when the state has reached the newest voters', () => {
  const fixture = new Fixture();
  fixture.requestOfLongLog();
  const { endOffset } = fixture.harness.log;
  fixture.settle(endOffset, false);
  expect(fixture.named).toEqual([]);
  fixture.votersOffset = endOffset;
  fixture.settle();
  expect(fixture.named).toEqual([]);
  fixture.votersOffset = endOffset - 1;
  fixture.settle();
  expect(fixture.named).toHaveLength(1);
});

test('does not publish a snapshot until its end is stable', () => {
  const fixture = new Fixture();
  fixture.requestOfLongLog();
  fixture.settle(offset(fixture.harness.log.endOffset - 1));
  expect(fixture.named).toEqual([]);
  fixture.settle();
  expect(fixture.named).toHaveLength(1);
});

test('never publishes a snapshot of a state that was rolled back', () => {
  const fixture = new Fixture();
  fixture.requestOfLongLog();
  const { endOffset } = fixture.harness.log;
  fixture.settle(offset(endOffset - 1));
  fixture.generator.rolledBack(offset(endOffset - 1));
  fixture.settle(endOffset, false);
  expect(fixture.named).toEqual([]);
});

test('does not publish a snapshot whose flush fails, also if turns run while it waits for the disk', () => {
  const fixture = new Fixture();
  fixture.requestOfLongLog();
  fixture.disk.fault = (op) => (op.kind === 'flush' ? { code: 'IO', message: 'flush failed' } : null);
  for (let turn = 0; turn < 10; turn++) fixture.turn();
  fixture.settle();
  expect([fixture.named, fixture.taken]).toEqual([[], [null]]);
});

test('gives a new replica of an inherited log no older snapshot if the new one fails', () => {
  const fixture = new Fixture(1);
  fixture.requestOfLongLog();
  fixture.generator.abandon();
  expect(fixture.taken).toEqual([]);
});

test('waits with the snapshot of an inherited log until an epoch of this cluster is committed', () => {
  const fixture = new Fixture(1);
  fixture.raftEpoch = 5;
  fixture.harness.append();
  const turns = (): void => {
    fixture.harness.log.flush();
    fixture.disk.pump();
    fixture.state.advanceTo(fixture.harness.log.endOffset);
    for (let turn = 0; turn < 10; turn++) {
      fixture.turn();
      fixture.disk.pump();
    }
  };
  fixture.generator.request(fixture.harness.log.endOffset, (snapshot) => fixture.taken.push(snapshot));
  turns();
  expect([fixture.taken, fixture.named]).toEqual([[], []]);
  fixture.harness.append(1, 5);
  turns();
  expect(fixture.taken).toMatchObject([{ id: { offset: 2, epoch: 5 } }]);
  // The next one may start from this one.
  fixture.generator.request(fixture.harness.log.endOffset, (snapshot) => fixture.taken.push(snapshot));
  expect(fixture.taken).toHaveLength(2);
});

test('waits for a slow disk with a timer instead of spinning', () => {
  const fixture = new Fixture();
  const value = 'v'.repeat(200_000);
  for (let i = 0; i < 100; i++) {
    fixture.state.apply({ kind: 'Config', resourceType: 'BROKER', resourceName: `${i}`, name: 'x', value }, i);
  }
  fixture.fillLog();
  fixture.harness.log.flush();
  fixture.disk.pump();
  fixture.generator.request(fixture.harness.log.endOffset, (snapshot) => fixture.taken.push(snapshot));
  let turns = 0;
  while (fixture.turn() && turns < 1000) turns++;
  expect(turns).toBeLessThan(1000);
  expect(fixture.generator.nextDeadlineMs).toBeGreaterThan(fixture.nowMs);
  expect(fixture.generator.nextDeadlineMs).toBeLessThan(fixture.nowMs + 100);
  for (let rounds = 0; rounds < 100 && fixture.taken.length === 0; rounds++) {
    fixture.disk.pump();
    fixture.nowMs += 10;
    fixture.turn();
  }
  expect(fixture.taken).toHaveLength(1);
  expect(fixture.generator.nextDeadlineMs).toBe(Number.POSITIVE_INFINITY);
});

test('takes exactly one new snapshot if the newest becomes unreadable', () => {
  const fixture = new Fixture();
  const turns = (): void => {
    for (let turn = 0; turn < 10; turn++) {
      fixture.turn();
      fixture.harness.log.flush();
      fixture.disk.pump();
    }
  };
  fixture.fillLog();
  fixture.generator.request(fixture.harness.log.endOffset, (snapshot) => fixture.taken.push(snapshot));
  turns();
  const first = fixture.store.latest ?? { id: { offset: offset(0), epoch: epoch(0) } };
  fixture.harness.append(5000);
  fixture.state.advanceTo(fixture.harness.log.endOffset);
  turns();
  expect(fixture.store.latest).toEqual(first);
  fixture.disk.runSync([{ kind: 'remove', path: snapshotPath(first.id) }]);
  fixture.store.read(first.id, 0, 10, () => {});
  turns();
  expect(fixture.store.latest?.id.offset).toBe(fixture.harness.log.endOffset);
  fixture.harness.append(5000);
  fixture.state.advanceTo(fixture.harness.log.endOffset);
  turns();
  expect(fixture.store.latest?.id.offset).toBeLessThan(fixture.harness.log.endOffset);
});

/** A snapshot is due after each MiB of log. The last one had this size. */
function afterSnapshotOf(sizeBytes: number): Fixture {
  const fixture = new Fixture(0, MIB);
  fixture.store.add({ id: { offset: offset(0), epoch: epoch(1) }, sizeBytes });
  return fixture;
}

/** Lets the log grow by at least so many bytes within this time. */
function grow(fixture: Fixture, bytes: number, withinMs: number): void {
  const { log } = fixture.harness;
  for (let added = 0; added < bytes;) added += fixture.harness.append(1000).length;
  fixture.state.advanceTo(log.endOffset);
  log.flush();
  fixture.nowMs += withinMs;
  fixture.settle();
}

test('a snapshot waits for the end of a burst', () => {
  const fixture = afterSnapshotOf(10 * MIB);
  for (let n = 0; n < 4; n++) grow(fixture, MIB, BURST_MS - 1);
  expect(fixture.named).toEqual([]);
  fixture.nowMs = fixture.generator.nextDeadlineMs;
  fixture.settle();
  expect(fixture.named).toHaveLength(1);
  expect(fixture.nowMs).toBe(5 * BURST_MS - 4);
});

test('a snapshot does not wait for a burst that has outgrown the last one', () => {
  const fixture = afterSnapshotOf(2.5 * MIB);
  for (let n = 0; n < 3; n++) grow(fixture, MIB, 100);
  expect(fixture.named).toHaveLength(1);
});

test('steady changes are no burst', () => {
  const fixture = afterSnapshotOf(10 * MIB);
  for (let n = 0; n < 4; n++) grow(fixture, MIB / 4, BURST_MS / 2);
  expect(fixture.named).toHaveLength(1);
});

test('a new follower does not wait for the end of a burst', () => {
  const fixture = afterSnapshotOf(10 * MIB);
  grow(fixture, MIB, 100);
  fixture.requestOfLongLog();
  fixture.settle();
  expect(fixture.named).toHaveLength(1);
});
