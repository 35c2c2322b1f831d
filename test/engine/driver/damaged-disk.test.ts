/** A node with a damaged disk never serves bad bytes, and stops with an error that names their position. */

import { describe, expect, it } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import type { FollowSink } from '../../../src/engine/driver/ports.ts';
import { RaftResponses } from '../../../src/engine/driver/raft-responses.ts';
import { SnapshotStore } from '../../../src/engine/driver/snapshots/snapshot-store.ts';
import { LOG_DIRECTORY, QUORUM_STATE } from '../../../src/engine/storage/layout.ts';
import type { ReplyTo } from '../../../src/raft/events.ts';
import { fetchResponse } from '../../fixtures/raft-messages.ts';
import { LogHarness, newDisk, SMALL } from '../storage/log-harness.ts';
import type { MemoryDisk } from '../storage/memory-disk.ts';
import { defaultDependencies } from './context.ts';
import { SingleNode } from './single-node.ts';

const FIRST_SEGMENT = '__cluster_metadata-0/00000000000000000000.log';

/** In the payload of the log's first batch. */
function damageFirstBatch(disk: MemoryDisk): void {
  const raw = disk.raw(FIRST_SEGMENT);
  raw[60] = (raw[60] ?? 0) ^ 4;
}

class CountingSink implements FollowSink {
  batchCount = 0;
  readonly failures: string[] = [];

  snapshotBegin(): boolean {
    return true;
  }
  snapshotChunk(): boolean {
    return true;
  }
  snapshotEnd(): boolean {
    return true;
  }
  batches(batches: readonly Uint8Array[]): boolean {
    this.batchCount += batches.length;
    return true;
  }
  failed({ code }: { readonly code: string }): void {
    this.failures.push(code);
  }
}

describe('corruption in the log of a running node', () => {
  it.each([
    ['from the start', null],
    ['from a position that has to be checked first', { offset: offset(1), epoch: epoch(1) }],
  ])('stops with CORRUPT and serves nothing when a broker follows the log %s', (_, position) => {
    const node = new SingleNode({}, {}, { tailCacheBytes: 1 });
    for (let broker = 0; broker < 5; broker++) node.addBroker(broker);
    damageFirstBatch(node.disk);
    const sink = new CountingSink();
    node.driver.follow({ position, followerName: 'test' }, sink);
    node.settle();
    expect(sink.batchCount).toBe(0);
    expect(node.fatal).toMatchObject({ code: 'CORRUPT' });
    expect(node.fatal?.message).toMatch(/000\.log is corrupt at byte 0: the checksum of a batch is wrong/);
  });

  it('stops with CORRUPT and does not respond when another controller fetches', () => {
    const disk = newDisk();
    const harness = new LogHarness(disk, { ...SMALL, tailCacheBytes: 1 });
    for (let batch = 0; batch < 4; batch++) harness.append();
    const { log } = harness;
    log.flush();
    disk.pump();
    // Only an append evicts older batches from the cache.
    harness.append();
    damageFirstBatch(disk);
    let responses = 0;
    const errors: Error[] = [];
    const clock = { monotonicMs: () => 0, wallMs: () => 0 };
    const context = {
      ...defaultDependencies(),
      disk,
      log,
      clock,
      transport: { request: () => {}, respond: () => responses++ },
      isStopped: () => false,
      fatal: (error: Error) => errors.push(error),
      raft: { snapshotWritten: () => {} },
    };
    const reachable = new RaftResponses(context, new SnapshotStore(context, []));
    reachable.respond(
      1 as ReplyTo,
      fetchResponse({
        highWatermark: log.endOffset,
        content: { kind: 'records', fetchOffset: offset(0), endOffset: log.endOffset, maxBytes: 10_000 },
      }),
    );
    disk.pump();
    expect(responses).toBe(0);
    expect(errors).toMatchObject([{ code: 'CORRUPT' }]);
  });
});

describe('an outdated quorum-state file', () => {
  const remove = (path: string) => (disk: MemoryDisk) => disk.runSync([{ kind: 'remove', path }]);
  it.each([
    ['lost', remove(QUORUM_STATE), 'quorum-state is missing'],
    [
      'lost with the rest of its directory',
      (disk: MemoryDisk) => {
        for (const name of disk.list(LOG_DIRECTORY)) remove(`${LOG_DIRECTORY}/${name}`)(disk);
      },
      'quorum-state is missing, so a vote may be lost; if this node has never run, format it again',
    ],
    [
      'restored from an earlier copy',
      (disk: MemoryDisk, old: Uint8Array) => disk.put(QUORUM_STATE, old),
      'quorum-state is at epoch 1, but the log has records of epoch 2',
    ],
  ])('refuses to start if the file was %s, since the node could vote twice', (_, damage, why) => {
    const node = new SingleNode();
    const old = node.disk.raw(QUORUM_STATE).slice();
    node.crash();
    damage(node.disk, old);
    expect(() => node.crash()).toThrow(why);
  });
});
