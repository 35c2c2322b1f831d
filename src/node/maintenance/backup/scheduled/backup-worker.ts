/** The main program of the process that `src/server/backups/backup-process.ts` starts. It does one task. */

import { on } from 'node:events';
import { constants, getPriority, setPriority } from 'node:os';
import { assert } from '../../../../base/assert.ts';
import { messageOf } from '../../../../base/error.ts';
import type { OffsetAndEpoch } from '../../../../base/ids.ts';
import { FollowReader } from '../../../../client/follow/follow-reader.ts';
import type { FollowedMessage } from '../../../../client/follow/follow-records.ts';
import { replayMetadata } from '../../../../client/metadata-snapshot.ts';
import { systemRandom } from '../../../../client/system-random.ts';
import { surviveDiagnosticSignals } from '../../../../jvm/diagnostic-signals.ts';
import type { WorkerInput, WorkerOutput, WorkerTask } from '../../../../server/backups/worker-messages.ts';
import { type BackupPorts, backUp, listBackupDirectory } from './back-up.ts';

surviveDiagnosticSignals();
const inbox = on(process, 'message');

async function receive(): Promise<WorkerTask | WorkerInput> {
  const { value } = await inbox.next();
  return (value as [WorkerTask | WorkerInput])[0];
}

/** A message is lost only if the controller has ended. This process then ends, too. */
function report(output: WorkerOutput): Promise<void> {
  return new Promise((resolve) => process.send?.(output, () => resolve()));
}

async function* followedMessages(): AsyncGenerator<FollowedMessage, void> {
  const reader = new FollowReader();
  let snapshotId: OffsetAndEpoch | null = null;
  for (;;) {
    const input = await receive();
    assert(input.kind === 'frame', 'only frames follow the confirmation');
    for (const message of reader.read(input.bytes)) {
      if (message.kind === 'snapshotBegin') snapshotId = message.id;
      yield { message, snapshotId, from: 0 };
    }
  }
}

async function currentMetadata(clusterId: string): ReturnType<BackupPorts['currentMetadata']> {
  await report({ kind: 'due' });
  const input = await receive();
  assert(input.kind === 'confirmed', 'the metadata begins with a confirmation');
  return { atMs: input.atMs, snapshot: await replayMetadata(followedMessages(), input.endOffset, clusterId) };
}

async function runTask(): Promise<void> {
  const task = await receive();
  if (task.kind === 'check') {
    listBackupDirectory(task.dir);
    return;
  }
  assert(task.kind === 'backUp', 'the first message is a task');
  yieldProcessor();
  await backUp(task, {
    random: systemRandom,
    wallMs: Date.now,
    report,
    currentMetadata: () => currentMetadata(task.clusterId),
  });
}

/** Lets the controller and the broker go first. */
function yieldProcessor(): void {
  try {
    setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
  } catch {
    // A sandbox may forbid the call. The backup then runs with the controller's priority.
  }
}

// The controller kills this process when it has the last message.
process.on('disconnect', () => process.exit());
void runTask()
  .then(() => null, messageOf)
  .then((problem) => report({ kind: 'ended', problem }));
