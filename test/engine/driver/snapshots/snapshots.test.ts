/** What a node keeps on disk while its state is behind its snapshots. */
import { expect, test } from 'vitest';
import { type Epoch, type OffsetAndEpoch, offset } from '../../../../src/base/ids.ts';
import { Snapshots } from '../../../../src/engine/driver/snapshots/snapshots.ts';
import { LOG_DIRECTORY, snapshotPath } from '../../../../src/engine/storage/layout.ts';
import { SnapshotWriter } from '../../../../src/engine/storage/snapshot-files.ts';
import { MetadataState } from '../../../../src/metadata/metadata-state.ts';
import { LogHarness, newDisk } from '../../storage/log-harness.ts';
import { defaultDependencies } from '../context.ts';

const HEAD = { lastContainedLogTimestampMs: 5, metadataVersion: 21, kraftVersion: null, voters: null };

function idOf(end: number): OffsetAndEpoch {
  return { offset: offset(end), epoch: 1 as Epoch };
}

/** A snapshot file's bytes, as the leader sends them. */
function bytesOf(id: OffsetAndEpoch): Uint8Array {
  const disk = newDisk();
  const writer = new SnapshotWriter(disk, id, HEAD);
  writer.add([{ kind: 'FeatureLevel', name: 'metadata.version', level: 21 }]);
  writer.seal(() => writer.publish(() => {}));
  disk.pump();
  return disk.raw(snapshotPath(id));
}

class Fixture {
  readonly disk = newDisk();
  /** Many small segments. */
  readonly log = new LogHarness(this.disk);
  state = new MetadataState();
  nowMs = 0;
  /** The new generation of a log that a snapshot replaces; null: the log holds it all. */
  generation: number | null = null;
  readonly snapshots: Snapshots;

  constructor() {
    this.grow(100);
    const raft = {
      fetchSnapshotFrom: () => {},
      snapshotReceived: () => this.generation,
      snapshotWritten: () => {},
      snapshotAbandoned: () => {},
      status: () => expect.unreachable('no snapshot of its own is due'),
    };
    const context = {
      ...defaultDependencies({ log: { retentionBytes: 0 } }),
      disk: this.disk,
      clock: { monotonicMs: () => this.nowMs, wallMs: () => this.nowMs },
      log: this.log.log,
      raft,
      machine: () => ({ state: this.state, standby: { stop: () => {} } }),
      adoptedEpoch: 0 as Epoch,
      snapshots: [],
      replaceState: (state: MetadataState) => {
        this.state = state;
      },
    };
    this.snapshots = new Snapshots(context);
  }

  grow(batches: number): void {
    for (let i = 0; i < batches; i++) {
      this.log.append();
      this.log.log.flush();
      this.disk.pump();
    }
  }

  /** Delivers all bytes of a snapshot and completes the writes, but no reads. */
  receive(id: OffsetAndEpoch): void {
    const bytes = bytesOf(id);
    this.snapshots.receiving.begin(id);
    this.snapshots.receiving.take(id, 0, bytes.length, bytes);
  }

  /** Runs disk operations only until the condition holds. */
  until(isSo: () => boolean): void {
    for (let steps = 0; !isSo(); steps++) {
      if (steps > 10_000) throw new Error('never');
      this.disk.pumpOne();
    }
  }

  /** Lets some time pass, and runs a turn. */
  turn(): void {
    this.nowMs += 60_000;
    this.snapshots.run(this.nowMs + 3, offset(this.state.appliedEndOffset));
  }

  get files(): number[] {
    const names = this.disk.list(LOG_DIRECTORY).filter((name) => name.endsWith('.checkpoint'));
    return names.map((name) => Number(name.slice(0, 20)));
  }
}

test('keeps the unapplied log if the log passes a snapshot while it is being flushed', () => {
  const fixture = new Fixture();
  fixture.state.advanceTo(40);
  fixture.receive(idOf(90));
  fixture.disk.pump();
  fixture.turn();
  const { log } = fixture.log;
  expect(log.startOffset).toBeLessThanOrEqual(40);
  fixture.state.advanceTo(100);
  expect(fixture.snapshots.nextDeadlineMs).toBeLessThan(Number.POSITIVE_INFINITY);
  fixture.turn();
  expect(log.startOffset).toBeGreaterThan(70);
  expect(log.startOffset).toBeLessThanOrEqual(90);
});

test('finishes loading a snapshot even if a newer one arrives that the log has already passed', () => {
  const fixture = new Fixture();
  fixture.generation = 1;
  fixture.receive(idOf(1000));
  fixture.until(() => fixture.log.log.startOffset === 1000);
  fixture.generation = null;
  fixture.receive(idOf(1090));
  for (let i = 0; i < 100; i++) fixture.log.append();
  fixture.log.log.flush();
  const { disk, snapshots } = fixture;
  // The disk completes writes, but has not read the first snapshot yet.
  fixture.until(() => snapshots.store.latest?.id.offset === 1090);
  fixture.turn();
  disk.pump();
  expect(fixture.state.appliedEndOffset).toBe(1000);
  expect(fixture.log.log.startOffset).toBe(1000);
  fixture.state.advanceTo(1100);
  fixture.turn();
  disk.pump();
  expect(fixture.files).toEqual([1090]);
  expect(fixture.log.log.startOffset).toBeGreaterThan(1000);
  expect(snapshots.store.latest?.id).toEqual(idOf(1090));
});
