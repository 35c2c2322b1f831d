/** Which snapshots are kept, and how much of the log with them. */
import { expect, test } from 'vitest';
import { type Epoch, type Offset, type OffsetAndEpoch, offset } from '../../../../src/base/ids.ts';
import { SnapshotStore } from '../../../../src/engine/driver/snapshots/snapshot-store.ts';
import { LOG_DIRECTORY, snapshotPath } from '../../../../src/engine/storage/layout.ts';
import { LogHarness, newDisk } from '../../storage/log-harness.ts';
import { defaultDependencies } from '../context.ts';

const GRACE_MS = 100;

function idOf(end: number): OffsetAndEpoch {
  return { offset: offset(end), epoch: 1 as Epoch };
}

class Fixture {
  readonly disk = newDisk();
  readonly log = new LogHarness(this.disk);
  readonly offers: [OffsetAndEpoch, Offset][] = [];
  readonly store: SnapshotStore;
  nowMs = 0;

  /** A log of many small segments. */
  constructor(retentionBytes = 0) {
    for (let i = 0; i < 100; i++) {
      this.log.append();
      this.log.log.flush();
      this.disk.pump();
    }
    const context = {
      ...defaultDependencies({ timers: { fetchTimeoutMs: GRACE_MS / 25 }, log: { retentionBytes } }),
      disk: this.disk,
      log: this.log.log,
      clock: { monotonicMs: () => this.nowMs, wallMs: () => this.nowMs },
      raft: { snapshotWritten: (id: OffsetAndEpoch, start: Offset) => this.offers.push([id, start]) },
    };
    this.store = new SnapshotStore(context, []);
  }

  add(end: number): void {
    const path = snapshotPath(idOf(end));
    this.disk.runSync([{ kind: 'write', path, position: 0, chunks: [Uint8Array.of(1, 2, 3, 4)] }]);
    this.store.add({ id: idOf(end), sizeBytes: 4 });
  }

  read(end: number, position: number): unknown {
    let found: unknown = null;
    this.store.read(idOf(end), position, 3, (result) => {
      found = result;
    });
    this.disk.pump();
    return found;
  }

  /** `neededFrom`: the offset of the node's own state. */
  tidy(nowMs: number, neededFrom = 1000): void {
    this.nowMs = nowMs;
    this.store.tidy(offset(neededFrom));
  }

  get snapshots(): number[] {
    this.disk.pump();
    const names = this.disk.list(LOG_DIRECTORY).filter((name) => name.endsWith('.checkpoint'));
    return names.map((name) => Number(name.slice(0, 20)));
  }
}

test('a new snapshot replaces the old one and the log that it covers', () => {
  const fixture = new Fixture();
  fixture.add(40);
  fixture.tidy(0);
  const { startOffset } = fixture.log.log;
  expect(startOffset).toBeGreaterThan(20);
  expect(startOffset).toBeLessThanOrEqual(40);
  fixture.add(80);
  fixture.tidy(0);
  expect(fixture.snapshots).toEqual([80]);
  expect(fixture.log.log.startOffset).toBeGreaterThan(60);
  expect(fixture.offers.at(-1)).toEqual([idOf(80), fixture.log.log.startOffset]);
});

test('keeps the configured amount of log before a snapshot', () => {
  const fixture = new Fixture(3000);
  fixture.add(90);
  fixture.tidy(0);
  expect(fixture.log.log.bytesFrom(fixture.log.log.startOffset)).toBeGreaterThanOrEqual(3000);
  expect(fixture.log.log.startOffset).toBeGreaterThan(0);
});

test('keeps a snapshot and the log after it until a grace period after the last chunk was sent', () => {
  const fixture = new Fixture();
  fixture.add(40);
  fixture.tidy(0);
  fixture.nowMs = 10;
  expect(fixture.read(40, 0)).toEqual({ sizeBytes: 4, bytes: Uint8Array.of(1, 2, 3) });
  fixture.nowMs = 20;
  fixture.add(80);
  fixture.tidy(20);
  expect(fixture.snapshots).toEqual([40, 80]);
  expect(fixture.log.log.startOffset).toBeLessThanOrEqual(40);
  expect(fixture.store.nextDeadlineMs).toBe(20 + GRACE_MS);
  fixture.tidy(20 + GRACE_MS);
  expect(fixture.snapshots).toEqual([80]);
  expect(fixture.log.log.startOffset).toBeGreaterThan(60);
});

test('keeps a snapshot while a slow disk reads a chunk, and for a grace period afterwards', () => {
  const fixture = new Fixture();
  fixture.add(40);
  fixture.tidy(0);
  fixture.store.read(idOf(40), 0, 3, () => {});
  fixture.add(80);
  fixture.tidy(2 * GRACE_MS);
  expect(fixture.disk.list(LOG_DIRECTORY)).toContain(snapshotPath(idOf(40)).slice(LOG_DIRECTORY.length + 1));
  fixture.disk.pump();
  fixture.tidy(3 * GRACE_MS - 1);
  expect(fixture.snapshots).toEqual([40, 80]);
  fixture.tidy(fixture.store.nextDeadlineMs);
  expect(fixture.snapshots).toEqual([80]);
});

test('returns no bytes at the end of a snapshot, and an error beyond it or for an unknown one', () => {
  const fixture = new Fixture();
  fixture.add(40);
  expect(fixture.read(40, 3)).toEqual({ sizeBytes: 4, bytes: Uint8Array.of(4) });
  expect(fixture.read(40, 4)).toEqual({ sizeBytes: 4, bytes: new Uint8Array(0) });
  expect(fixture.read(40, 5)).toMatchObject({ code: 'POSITION_OUT_OF_RANGE' });
  expect(fixture.read(41, 0)).toMatchObject({ code: 'SNAPSHOT_NOT_FOUND' });
});

test('returns an error if the snapshot file has disappeared', () => {
  const fixture = new Fixture();
  fixture.add(40);
  fixture.disk.runSync([{ kind: 'remove', path: snapshotPath(idOf(40)) }]);
  expect(fixture.store.latestIsBad).toBe(false);
  expect(fixture.read(40, 0)).toMatchObject({ code: 'SNAPSHOT_NOT_FOUND', message: expect.stringContaining('40-1') });
  expect(fixture.store.latestIsBad).toBe(true);
  fixture.add(80);
  expect(fixture.store.latestIsBad).toBe(false);
});

test('keeps the newest of the snapshots found at startup', () => {
  const { disk, log } = new Fixture();
  for (const end of [40, 80])
    disk.runSync([{ kind: 'write', path: snapshotPath(idOf(end)), position: 0, chunks: [Uint8Array.of(1)] }]);
  const clock = { monotonicMs: () => 0, wallMs: () => 0 };
  const context = { ...defaultDependencies(), disk, log: log.log, clock, raft: { snapshotWritten: () => {} } };
  const store = new SnapshotStore(
    context,
    [40, 80].map((end) => ({ id: idOf(end), sizeBytes: 1 })),
  );
  store.tidy(offset(1000));
  disk.pump();
  expect(disk.list(LOG_DIRECTORY).filter((name) => name.endsWith('.checkpoint'))).toHaveLength(1);
  expect(store.latest?.id).toEqual(idOf(80));
});
