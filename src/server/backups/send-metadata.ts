/** Sends a controller's metadata to the process that saves it, as the stored bytes that every follower gets. */
import { setTimeout as sleep } from 'node:timers/promises';
import { assert } from '../../base/assert.ts';
import type { Clock } from '../../base/clock.ts';
import { type Offset, offset } from '../../base/ids.ts';
import type { ControllerService, FollowHandle } from '../../engine/driver/ports.ts';
import type { CommandResult } from '../../schema/descriptions.ts';
import {
  encodeBatches,
  encodeSnapshotBegin,
  encodeSnapshotChunk,
  encodeSnapshotEnd,
} from '../../schema/follow-messages.ts';
import type { BackupProcess } from './backup-process.ts';

const READ_BACKOFF_MS = 250;

export interface MetadataSource {
  readonly service: Pick<ControllerService, 'follow' | 'submit'>;
  readonly clock: Clock;
}

/**
 * Sends nothing until a linearizable read has shown that this controller is up to date. If none succeeds within
 * `leaderTimeoutMs`, the task of the process fails.
 */
export async function sendMetadata(
  { service, clock }: MetadataSource,
  worker: BackupProcess,
  leaderTimeoutMs: number,
): Promise<void> {
  const deadlineMs = clock.monotonicMs() + leaderTimeoutMs;
  while (!worker.hasOutcome) {
    const atMs = clock.wallMs();
    const result = await new Promise<CommandResult>((done) => service.submit({ kind: 'DescribeFeatures' }, done));
    if (result.kind === 'reply') {
      worker.send({ kind: 'confirmed', endOffset: endOffsetOf(result), atMs });
      return stream(service, worker);
    }
    if (clock.monotonicMs() < deadlineMs) await sleep(READ_BACKOFF_MS, undefined, { ref: false });
    else {
      const what = `no leader has confirmed that this controller is up to date (${result.failure.message})`;
      worker.end(`${what}: run \`quorate cluster health\``);
    }
  }
}

function endOffsetOf(result: CommandResult): Offset {
  assert(result.kind === 'reply' && result.reply.kind === 'DescribeFeatures', 'a reply has the kind of its command');
  return offset(result.reply.endOffset);
}

/** One frame is on its way at a time, so a process that does not read costs the controller no memory. */
async function stream(service: MetadataSource['service'], worker: BackupProcess): Promise<void> {
  const send = (bytes: Uint8Array): boolean => {
    worker.send({ kind: 'frame', bytes }, () => setImmediate(() => handle.resume()));
    return false;
  };
  const handle: FollowHandle = service.follow(
    { position: null, followerName: 'backup' },
    {
      snapshotBegin: (id, sizeBytes) => send(encodeSnapshotBegin(id, sizeBytes)),
      snapshotChunk: (bytes) => send(encodeSnapshotChunk(bytes)),
      snapshotEnd: () => send(encodeSnapshotEnd()),
      batches: (batches, stableEndOffset, leader) => send(encodeBatches(batches, { stableEndOffset, leader })),
      failed: ({ message }) => worker.end(`the metadata cannot be read: ${message}`),
    },
  );
  await worker.outcome;
  handle.cancel();
}
