/** Receiving a snapshot in chunks. */
import { expect, test } from 'vitest';
import { type Epoch, type OffsetAndEpoch, offset } from '../../../../src/base/ids.ts';
import { SnapshotReceiving } from '../../../../src/engine/driver/snapshots/snapshot-receiving.ts';
import { LOG_DIRECTORY, snapshotPath } from '../../../../src/engine/storage/layout.ts';
import { SnapshotWriter } from '../../../../src/engine/storage/snapshot-files.ts';
import type { MetadataRecord } from '../../../../src/metadata/records.ts';
import { newDisk } from '../../storage/log-harness.ts';
import type { MemoryDisk } from '../../storage/memory-disk.ts';
import { defaultDependencies } from '../context.ts';

const HEAD = { lastContainedLogTimestampMs: 5, metadataVersion: 21, kraftVersion: null, voters: null };

function idOf(end: number): OffsetAndEpoch {
  return { offset: offset(end), epoch: 3 as Epoch };
}

/** A snapshot file's bytes. */
function snapshot(id: OffsetAndEpoch, batches = 5, name = 'f'): Uint8Array {
  const disk = newDisk();
  const writer = new SnapshotWriter(disk, id, HEAD);
  for (let i = 0; i < batches; i++) {
    writer.add([{ kind: 'FeatureLevel', name: `${name}${i}`, level: 1 } satisfies MetadataRecord]);
  }
  writer.seal(() => writer.publish(() => {}));
  disk.pump();
  return disk.raw(snapshotPath(id));
}

class Fixture {
  readonly disk: MemoryDisk = newDisk();
  readonly asked: string[] = [];
  readonly received: OffsetAndEpoch[] = [];
  readonly reports: string[] = [];
  abandoned = 0;
  nowMs = 0;
  readonly receiving = new SnapshotReceiving(
    {
      ...defaultDependencies(),
      disk: this.disk,
      clock: { monotonicMs: () => this.nowMs, wallMs: () => this.nowMs },
      raft: {
        fetchSnapshotFrom: (id, position) => this.asked.push(`${id.offset} from ${position}`),
        snapshotAbandoned: () => this.abandoned++,
      },
      report: (_level, event) => this.reports.push(event),
    },
    (id) => this.received.push(id),
  );

  /** Delivers the bytes [from, to) of a snapshot. */
  give(id: OffsetAndEpoch, bytes: Uint8Array, from: number, to: number): void {
    this.receiving.take(id, from, bytes.length, bytes.subarray(from, to));
  }

  get files(): readonly string[] {
    this.disk.pump();
    return this.disk.list(LOG_DIRECTORY);
  }
}

test('requests a snapshot chunk by chunk, and publishes it once it is complete', () => {
  const fixture = new Fixture();
  const id = idOf(90);
  const bytes = snapshot(id);
  fixture.receiving.begin(id);
  for (let at = 0; at < bytes.length; at += 100) fixture.give(id, bytes, at, Math.min(at + 100, bytes.length));
  expect(fixture.asked.slice(0, 3)).toEqual(['90 from 0', '90 from 100', '90 from 200']);
  expect(fixture.received).toEqual([]);
  fixture.disk.pump();
  expect(fixture.received).toEqual([id]);
  expect(fixture.disk.raw(snapshotPath(id))).toEqual(bytes);
  expect(fixture.disk.crash(null).list(LOG_DIRECTORY)).toHaveLength(1);
});

test('has flushed all pieces of a snapshot when it reports it', () => {
  const fixture = new Fixture();
  const id = idOf(90);
  // Two full pieces, and a rest.
  const bytes = snapshot(id, 5, 'x'.repeat(500_000));
  fixture.receiving.begin(id);
  for (let at = 0; at < bytes.length; at += 100_000) fixture.give(id, bytes, at, at + 100_000);
  fixture.disk.pump();
  expect(fixture.received).toEqual([id]);
  expect(Buffer.compare(fixture.disk.crash(null).raw(snapshotPath(id)), bytes)).toBe(0);
});

test.each(['write', 'flush', 'rename'])('does not report a snapshot of several pieces if one %s fails', (kind) => {
  const fixture = new Fixture();
  const id = idOf(90);
  const bytes = snapshot(id, 3, 'x'.repeat(500_000));
  let count = 0;
  fixture.disk.fault = (op) => (op.kind === kind && count++ === 0 ? { code: 'NO_SPACE', message: 'full' } : null);
  fixture.receiving.begin(id);
  for (let at = 0; at < bytes.length; at += 100_000) fixture.give(id, bytes, at, at + 100_000);
  expect([fixture.files, fixture.received]).toEqual([[], []]);
});

test('resumes an interrupted download, even from another leader', () => {
  const fixture = new Fixture();
  const id = idOf(90);
  const bytes = snapshot(id);
  fixture.receiving.begin(id);
  fixture.give(id, bytes, 0, 100);
  fixture.receiving.begin(id);
  expect(fixture.asked.at(-1)).toBe('90 from 100');
  fixture.give(id, bytes, 100, bytes.length);
  fixture.disk.pump();
  expect(fixture.received).toEqual([id]);
});

test('discards a partial download when another snapshot is offered', () => {
  const fixture = new Fixture();
  fixture.receiving.begin(idOf(90));
  fixture.give(idOf(90), snapshot(idOf(90)), 0, 100);
  const newer = snapshot(idOf(95));
  fixture.receiving.begin(idOf(95));
  expect(fixture.asked.at(-1)).toBe('95 from 0');
  fixture.give(idOf(90), snapshot(idOf(90)), 100, 200);
  fixture.give(idOf(95), newer, 0, newer.length);
  fixture.disk.pump();
  expect(fixture.received).toEqual([idOf(95)]);
  expect(fixture.files).toHaveLength(1);
});

test.each([
  ['corrupt bytes', (bytes: Uint8Array): Uint8Array => bytes.map((byte, at) => (at === 80 ? byte ^ 1 : byte))],
  ['a missing footer', (bytes: Uint8Array): Uint8Array => bytes.subarray(0, -1)],
  ['bytes after the footer', (bytes: Uint8Array): Uint8Array => Uint8Array.of(...bytes, 1)],
])('discards a download with %s and restarts it after a pause', (_what, change) => {
  const fixture = new Fixture();
  const id = idOf(90);
  const bad = change(snapshot(id));
  fixture.receiving.begin(id);
  fixture.give(id, bad, 0, bad.length);
  expect([fixture.abandoned, fixture.reports]).toEqual([1, ['snapshot-transfer-failed']]);
  expect(fixture.files).toEqual([]);
  fixture.receiving.begin(id);
  expect([fixture.abandoned, fixture.asked.length]).toEqual([2, 1]);
  fixture.nowMs = 1000;
  fixture.receiving.begin(id);
  expect(fixture.asked).toEqual(['90 from 0', '90 from 0']);
});

test('discards a download if the size changes or a chunk has the wrong position', () => {
  for (const size of [9999, null]) {
    const fixture = new Fixture();
    const id = idOf(90);
    const bytes = snapshot(id);
    fixture.receiving.begin(id);
    fixture.give(id, bytes, 0, 100);
    fixture.receiving.take(id, size === null ? 99 : 100, size ?? bytes.length, bytes.subarray(100, 200));
    expect(fixture.abandoned).toBe(1);
  }
});

test('discards a download and reports it when the disk is full', () => {
  const fixture = new Fixture();
  const id = idOf(90);
  const bytes = snapshot(id);
  fixture.disk.fault = (op) => (op.kind === 'write' ? { code: 'NO_SPACE', message: 'full' } : null);
  fixture.receiving.begin(id);
  fixture.give(id, bytes, 0, bytes.length);
  fixture.disk.pump();
  expect([fixture.abandoned, fixture.received, fixture.reports]).toEqual([1, [], ['snapshot-transfer-failed']]);
});

test('stops requesting chunks while too many wait to be written', () => {
  const fixture = new Fixture();
  const id = idOf(90);
  const bytes = snapshot(id, 10, 'x'.repeat(1024 * 1024));
  fixture.receiving.begin(id);
  fixture.give(id, bytes, 0, 9 * 1024 * 1024);
  expect(fixture.asked).toHaveLength(1);
  expect(fixture.receiving.nextDeadlineMs).toBe(5);
  fixture.disk.pump();
  fixture.nowMs = 5;
  fixture.receiving.run();
  expect(fixture.asked).toHaveLength(2);
});

test('discards a download once the log has passed the snapshot', () => {
  const fixture = new Fixture();
  const id = idOf(90);
  fixture.receiving.begin(id);
  fixture.give(id, snapshot(id), 0, 100);
  fixture.receiving.overtaken(offset(89));
  fixture.receiving.overtaken(offset(90));
  fixture.receiving.begin(id);
  expect(fixture.asked).toEqual(['90 from 0', '90 from 100', '90 from 0']);
});
