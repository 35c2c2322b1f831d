/**
 * Chooses the leader of a partition whose complete replicas have all stopped uncleanly, as in a loss of power. Each may
 * have lost what it had not flushed. Kafka's controller elects the last leader, and the others cut their logs to match.
 *
 * Invariants:
 * 1. The election happens only while the last leader is available, so never earlier than on Kafka.
 * 2. Another replica leads only if its log is known to continue the last leader's (`surpasses` in `log-end.ts`).
 * 3. The election waits `REPLICA_WAIT_MS` for a replica. If its broker is recovering its logs, that time begins when
 *    the broker serves. It does not wait for a replica that is gone, or that this controller may not ask.
 * 4. The whole wait ends `MAX_REPLICA_WAIT_MS` after Kafka would have elected. A new active controller counts from the
 *    start.
 */
import { isDirectoryOnline } from '../../metadata/partitions/directory-table.ts';
import { type ReplicaLog, surpasses } from '../../metadata/partitions/log-end.ts';
import type { PartitionRecord } from '../../metadata/records.ts';
import { comparesLogs, elrEnabled } from '../configs/replication-rules.ts';
import type { ControllerContext } from '../context.ts';
import { lastLeaderInDoubt } from './partition-change.ts';

/** Brokers that start together register within this time. */
export const REPLICA_WAIT_MS = 15_000;
/** Half the time for which Kafka's producer retries a message by default. */
export const MAX_REPLICA_WAIT_MS = 60_000;

/** A replica that the election waits for. */
export interface AwaitedLog {
  readonly brokerId: number;
  /** The wait ends then, unless its broker shows that it is starting. */
  readonly untilMs: number;
}

/** The last leader, if it is available and leads only after a comparison of the logs (invariant 1); otherwise null. */
export function returnedLeader(
  context: ControllerContext,
  topic: string,
  partition: PartitionRecord,
  logs: readonly ReplicaLog[],
): ReplicaLog | null {
  const rules = { elrEnabled: elrEnabled(context), comparesLogs: comparesLogs(context, topic) };
  const lastLeader = lastLeaderInDoubt(partition, rules);
  return logs.find(({ brokerId, isAvailable }) => brokerId === lastLeader && isAvailable) ?? null;
}

/** The replicas that the election still waits for (invariants 3 and 4). */
export function awaitedLogs(
  { state, logEnds, sessions }: ControllerContext,
  partition: PartitionRecord,
  last: ReplicaLog,
  logs: readonly ReplicaLog[],
  nowMs: number,
): readonly AwaitedLog[] {
  const lastBroker = state.brokers.get(last.brokerId);
  const lastReport = lastBroker && logEnds.get(partition, lastBroker);
  if (lastReport?.failure?.isPermanent === true) return [];
  const sinceMs = lastReport?.electableSinceMs ?? nowMs;
  return logs.flatMap((log, at) => {
    const { brokerId } = log;
    const broker = state.brokers.get(brokerId);
    const directory = partition.directories[at];
    if (broker === undefined || directory === undefined || !isDirectoryOnline(broker.logDirs, directory)) return [];
    const report = logEnds.get(partition, broker);
    const isSettled = log.logEnd !== null && (log.isAvailable || !surpasses(log, last.brokerId, logs));
    if (isSettled || report?.failure?.isPermanent === true) return [];
    // A broker asks to stay fenced while it recovers its logs.
    const session = sessions.get(brokerId);
    const isStarting = session !== undefined && (session.wantFence || session.startingSinceMs !== null);
    const waitEndMs = Math.max(sinceMs, report?.sinceMs ?? sinceMs) + REPLICA_WAIT_MS;
    const extendedMs = isStarting ? Math.max(waitEndMs, sessions.endMs(brokerId)) : waitEndMs;
    const untilMs = Math.min(extendedMs, sinceMs + MAX_REPLICA_WAIT_MS);
    return untilMs > nowMs ? { brokerId, untilMs } : [];
  });
}
