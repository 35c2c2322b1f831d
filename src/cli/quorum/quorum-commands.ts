/**
 * `quorate quorum describe`, with the text of Kafka's metadata-quorum tool. Commands that change the quorum are in
 * other files.
 */

import { usageError } from '../../base/common-errors.ts';
import { kafkaTable } from '../../base/text/text-table.ts';
import { ZERO_UUID } from '../../base/uuid.ts';
import { endpointText } from '../../config/address.ts';
import { queryOptionsOf } from '../../schema/commands/query.ts';
import type { QuorumDescription, ReplicaDescription } from '../../schema/descriptions.ts';
import { stateAlarmText } from '../../schema/state-alarm.ts';
import type { CliContext } from '../cli-context.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { CONSISTENCY } from '../connection/consistency.ts';
import { option } from '../options.ts';
import { QUORUM_CHANGE_COMMANDS } from './quorum-change-commands.ts';
import { HISTORY, history } from './quorum-history-command.ts';
import { RECOVER, recover } from './quorum-recover-command.ts';

const DESCRIBE = [
  CONSISTENCY,
  option('--status', 'leader, epoch, high watermark, voters and observers (default)'),
  option('--replication', 'log end and lag of each replica'),
  option('--human-readable', 'with --replication: print ages instead of timestamps'),
] as const;

export const QUORUM_COMMANDS = group(
  QUORUM_CHANGE_COMMANDS,
  command(
    'recover',
    'disaster recovery: create a new quorum from the directory of one controller, after a majority of the voters is permanently lost',
    RECOVER,
    recover,
  ),
  command('history', 'show past changes of leader and role, with their causes', HISTORY, history),
  command('describe', 'show the leader, voters and observers', DESCRIBE, describe),
);

async function describe({ io, print }: CliContext, options: OptionsOf<typeof DESCRIBE>): Promise<void> {
  if (options.status === true && options.replication === true)
    throw usageError('give --status or --replication, not both');
  const quorum = await withAdmin(io, options, (admin) => admin.describeQuorum(queryOptionsOf(options)));
  if (options.replication !== true) {
    const status = statusData(quorum);
    print(status, () => statusLines(status));
    return;
  }
  const now = io.wallMs();
  print(replicationData(quorum), () => replicationLines(quorum, options.humanReadable === true ? now : null));
}

/** The data of --status. */
function statusData(quorum: QuorumDescription) {
  const end = leaderEnd(quorum);
  return {
    clusterId: quorum.clusterId,
    leaderId: quorum.leaderId,
    leaderEpoch: quorum.leaderEpoch,
    highWatermark: quorum.highWatermark,
    ...followerLag(quorum),
    voters: quorum.voters.map((replica) => replicaData(replica, end)),
    observers: quorum.observers.map((replica) => replicaData(replica, end)),
    stateAlarm: quorum.stateAlarm,
  };
}

function replicaData(replica: ReplicaDescription, leaderEndOffset: number | null) {
  const end = replica.logEndOffset;
  return {
    id: replica.id,
    directoryId: replica.directoryId,
    endpoints: replica.endpoints.map(endpointText),
    logEndOffset: end,
    lag: end === null || leaderEndOffset === null ? null : Math.max(0, leaderEndOffset - end),
    lastFetchTimestampMs: replica.lastFetchTimestampMs,
    lastCaughtUpTimestampMs: replica.lastCaughtUpTimestampMs,
  };
}

function statusLines(quorum: ReturnType<typeof statusData>): string[] {
  const { maxFollowerLag, maxFollowerLagTimeMs, stateAlarm, leaderId } = quorum;
  return [
    ['ClusterId:', quorum.clusterId],
    ['LeaderId:', quorum.leaderId],
    ['LeaderEpoch:', quorum.leaderEpoch],
    ['HighWatermark:', quorum.highWatermark ?? -1],
    ['MaxFollowerLag:', maxFollowerLag],
    ['MaxFollowerLagTimeMs:', maxFollowerLagTimeMs],
    ['CurrentVoters:', replicaList(quorum.voters)],
    ['CurrentObservers:', replicaList(quorum.observers)],
    // Kafka's tool has no such line, so it is printed only for an alarm.
    ...(stateAlarm === null ? [] : [['StateAlarm:', stateAlarmText(stateAlarm, leaderId)]]),
  ].map(([label, value]) => `${String(label).padEnd(24)}${value}`);
}

function replicaList(replicas: readonly ReturnType<typeof replicaData>[]): string {
  const items = replicas.map((replica) => {
    const fields = [`"id": ${replica.id}`];
    if (replica.directoryId !== null) fields.push(`"directoryId": "${replica.directoryId}"`);
    if (replica.endpoints.length > 0) {
      fields.push(`"endpoints": [${replica.endpoints.map((endpoint) => `"${endpoint}"`).join(', ')}]`);
    }
    return `{${fields.join(', ')}}`;
  });
  return `[${items.join(', ')}]`;
}

/** How far the slowest voter is behind the leader: in records, and in time since it was last caught up. */
function followerLag(quorum: QuorumDescription): { maxFollowerLag: number; maxFollowerLagTimeMs: number } {
  const leader = quorum.voters.find(({ id }) => id === quorum.leaderId);
  const [last] = [...quorum.voters].sort((a, b) => (a.logEndOffset ?? -1) - (b.logEndOffset ?? -1));
  const end = leaderEnd(quorum);
  if (leader === undefined || end === null || last === undefined)
    return { maxFollowerLag: -1, maxFollowerLagTimeMs: -1 };
  const maxFollowerLag = Math.max(0, end - (last.logEndOffset ?? 0));
  if (maxFollowerLag === 0) return { maxFollowerLag, maxFollowerLagTimeMs: 0 };
  const caughtUp = last.lastCaughtUpTimestampMs;
  const leaderNow = leader.lastCaughtUpTimestampMs;
  const known = caughtUp !== null && caughtUp >= 0 && leaderNow !== null;
  return { maxFollowerLag, maxFollowerLagTimeMs: known ? Math.max(0, leaderNow - caughtUp) : -1 };
}

/** Leader first, then followers, then observers. */
function replicationData(quorum: QuorumDescription) {
  const end = leaderEnd(quorum);
  const rows = (status: string, replicas: readonly ReplicaDescription[]) =>
    replicas.map((replica) => ({ ...replicaData(replica, end), status }));
  const leaders = quorum.voters.filter(({ id }) => id === quorum.leaderId);
  const followers = quorum.voters.filter(({ id }) => id !== quorum.leaderId);
  return [...rows('Leader', leaders), ...rows('Follower', followers), ...rows('Observer', quorum.observers)];
}

function replicationLines(quorum: QuorumDescription, nowMs: number | null): string[] {
  const time = (timestampMs: number | null): string => {
    if (timestampMs === null || timestampMs < 0) return '-1';
    return nowMs === null ? String(timestampMs) : `${Math.max(0, nowMs - timestampMs)} ms ago`;
  };
  return kafkaTable(replicationData(quorum), {
    NodeId: (replica) => replica.id,
    DirectoryId: (replica) => replica.directoryId ?? ZERO_UUID,
    LogEndOffset: (replica) => replica.logEndOffset ?? -1,
    Lag: (replica) => replica.lag ?? -1,
    LastFetchTimestamp: (replica) => time(replica.lastFetchTimestampMs),
    LastCaughtUpTimestamp: (replica) => time(replica.lastCaughtUpTimestampMs),
    Status: (replica) => replica.status,
  });
}

/** null: there is no leader, or the controller that answers does not know the end of the leader's log. */
function leaderEnd(quorum: QuorumDescription): number | null {
  return quorum.voters.find(({ id }) => id === quorum.leaderId)?.logEndOffset ?? null;
}
