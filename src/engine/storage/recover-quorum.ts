/**
 * Recovers a quorum that has lost its majority for good. The metadata of one surviving directory becomes a
 * base snapshot, with that node as the only voter. Records that only the other nodes had are lost, even committed ones.
 *
 * Invariants:
 * 1. The directory is unchanged until the snapshot gets its name, which is one step; from then on its node starts
 *    there.
 * 2. Nothing is deleted: the old log and snapshots are moved aside, and a report of the recovery is written first.
 */
import type { OffsetAndEpoch } from '../../base/ids.ts';
import { timeText } from '../../base/text/time-text.ts';
import { type Endpoint, SUPPORTED_KRAFT_VERSIONS, type Voter } from '../../raft/membership/voters.ts';
import { replaceFileOps } from './atomic-file.ts';
import { baseSnapshotId, writeBaseSnapshot } from './base-snapshot.ts';
import type { Disk } from './disk.ts';
import {
  CLEAN_MARKER,
  FLUSH_LOG_DIRECTORY,
  LOG_DIRECTORY,
  LOST_RECORDS,
  segmentBaseOffset,
  snapshotIdOf,
} from './layout.ts';
import type { ReplayedDirectory } from './replayed-directory.ts';

const MARKER = CLEAN_MARKER.slice(LOG_DIRECTORY.length + 1);

export interface RecoveryPlan {
  readonly found: ReplayedDirectory;
  /** The position at which the quorum starts again. */
  readonly base: OffsetAndEpoch;
  /** The only voter after the recovery. */
  readonly voter: Voter;
  /** The file with the report, in the node's directory. */
  readonly auditFile: string;
  /** The directory for the old files, in the node's directory. */
  readonly asideDirectory: string;
}

/** Plans the recovery without changing anything. */
export function planRecovery(found: ReplayedDirectory, endpoints: readonly Endpoint[]): RecoveryPlan {
  const base = baseSnapshotId({ offset: found.end.offset, epoch: found.newestEpoch });
  const { nodeId, directoryId } = found.metaProperties;
  return {
    found,
    base,
    voter: { id: nodeId, directoryId, endpoints, kraftVersion: SUPPORTED_KRAFT_VERSIONS },
    auditFile: `recovery-${base.epoch}.json`,
    asideDirectory: `before-recovery-${base.epoch}`,
  };
}

/**
 * Carries out the plan. After a crash the quorum is either unchanged or recovered; in the latter case some old files
 * may not have been moved.
 */
export function recoverQuorum(disk: Disk, plan: RecoveryPlan, wallMs: number, trustIsr = false): void {
  const { base, voter, found, asideDirectory } = plan;
  const names = disk.list(LOG_DIRECTORY);
  // The marker of a clean stop is moved first: with it, a shorter log would count as damaged.
  const old = [...names.filter((name) => name === MARKER), ...names.filter(isOfTheOldLog).reverse()];
  disk.runSync(replaceFileOps(plan.auditFile, audit(plan, old, wallMs)));
  disk.runSync([
    { kind: 'makeDirectory', path: asideDirectory },
    { kind: 'flushDirectory', path: '' },
  ]);
  writeBaseSnapshot(disk, {
    id: base,
    voters: [voter],
    lastContainedLogTimestampMs: found.lastAppendMs ?? wallMs,
    state: found.state,
    restore: { from: found.end, trustIsr },
  });
  // The newest files first, each move durable before the next: a crash leaves a shorter old log, never one with a gap.
  for (const name of old) {
    disk.runSync([
      { kind: 'rename', from: `${LOG_DIRECTORY}/${name}`, to: `${asideDirectory}/${name}` },
      { kind: 'flushDirectory', path: asideDirectory },
      FLUSH_LOG_DIRECTORY,
    ]);
  }
}

function isOfTheOldLog(name: string): boolean {
  if (`${LOG_DIRECTORY}/${name}` === LOST_RECORDS) return true;
  return segmentBaseOffset(name) !== null || (snapshotIdOf(name)?.offset ?? 0) > 0;
}

function audit({ found, base, voter, asideDirectory }: RecoveryPlan, moved: readonly string[], wallMs: number): string {
  const { metaProperties, end, lastAppendMs, newestEpoch, voters, openTransactionOffsets, state, report } = found;
  const account = {
    recoveredAt: new Date(wallMs).toISOString(),
    ...metaProperties,
    found: {
      logEndOffset: end.offset,
      lastEpoch: end.epoch,
      lastAppendAt: lastAppendMs === null ? null : timeText(lastAppendMs),
      newestEpoch,
      openTransactionOffsets,
      cutBytes: report.cutBytes,
      voters,
      topics: state.topics.size,
      brokers: state.brokers.all().map(({ brokerId, brokerEpoch }) => ({ brokerId, brokerEpoch })),
    },
    begun: { ...base, voters: [voter] },
    moved: { to: asideDirectory, files: moved },
  };
  return `${JSON.stringify(account, null, 2)}\n`;
}
