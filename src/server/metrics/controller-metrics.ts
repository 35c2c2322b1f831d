/**
 * The metrics of a controller: name, help text and value. The names are stable, because dashboards and alerts use them.
 * A test compares them with a running controller.
 */

import { SILENT_MS } from '../../client/health/voter-states.ts';
import type { FencingCause } from '../../controller/brokers/broker-sessions.ts';
import { runningJob } from '../../metadata/moves/move-tables.ts';
import { NO_LEADER } from '../../metadata/records.ts';
import type { RoleName } from '../../raft/events.ts';
import { BACKUP_METRICS } from './backup-metrics.ts';
import type { Series } from './exposition.ts';
import { LISTENER_METRICS } from './listener-metrics.ts';
import { PROCESS_METRICS } from './process-metrics.ts';
import { type CommonScrape, counter, gauge, histogram } from './scrape.ts';
import { SICKNESS_METRICS } from './sickness-metrics.ts';
import { SPACE_METRICS } from './space-metrics.ts';

const ROLES: readonly RoleName[] = ['unattached', 'prospective', 'candidate', 'follower', 'leader', 'resigned'];
const FENCING_CAUSES: readonly FencingCause[] = [
  'process-ended',
  'listener-closed',
  'disconnected',
  'session-expired',
  'sick',
  'requested',
];

export const CONTROLLER_METRICS = {
  // --- the quorum
  quorate_role: gauge('1 for the role of this controller in the quorum, 0 for all others; label role.', ({ status }) =>
    ROLES.map((role) => [{ role }, Number(role === status.role)]),
  ),
  quorate_active_controller: gauge(
    '1 if this controller leads and accepts commands, else 0. The sum over a cluster is 1.',
    ({ status }) => Number(status.active),
  ),
  quorate_voter: gauge('1 if this controller is a voter, else 0.', ({ raft }) => Number(raft.isVoter)),
  quorate_voters: gauge<CommonScrape>('Voters, as far as this controller knows.', ({ voterCount }) => voterCount),
  quorate_voter_silent: gauge(
    '1 if another voter does not fetch, else 0, at the leader; label voter.',
    ({ followingVoters }) =>
      followingVoters.map(({ id, msSinceLastFetch: ms }) => [
        { voter: String(id) },
        Number(ms === null || ms > SILENT_MS),
      ]),
  ),
  quorate_epoch: gauge<CommonScrape>('The epoch of the quorum.', ({ status }) => status.epoch),
  quorate_leader_id: gauge<CommonScrape>(
    'Node id of the leader, as far as this controller knows; -1: none.',
    ({ status }) => status.leader?.id ?? NO_LEADER,
  ),
  quorate_high_watermark: gauge<CommonScrape>(
    'Every record below this offset is committed, as far as this controller knows; absent while unknown.',
    ({ status }) => status.highWatermark,
  ),
  quorate_log_end_offset: gauge<CommonScrape>(
    'The offset after the last record in the log of this controller.',
    ({ status }) => status.logEndOffset,
  ),
  quorate_applied_offset: gauge<CommonScrape>(
    'Every record below this offset is in the state of this controller.',
    ({ status }) => status.appliedOffset,
  ),
  quorate_lag_records: gauge<CommonScrape>(
    'Committed records that are not in the state of this controller yet.',
    ({ status }) => Math.max(0, (status.highWatermark ?? 0) - status.appliedOffset),
  ),
  quorate_elections_total: counter(
    'Elections in which this controller was a candidate.',
    ({ measures }) => measures.elections,
  ),
  quorate_leader_changes_total: counter(
    'How often this controller saw the leader change.',
    ({ measures }) => measures.leaderChanges,
  ),
  quorate_leaderless_seconds: histogram(
    'How long this controller knew no leader, each time until it found one.',
    ({ measures }) => measures.leaderless,
  ),
  quorate_states_differ: gauge(
    '1 at the leader if controllers have different states, which must never happen; else 0.',
    ({ status, measures }) => Number(measures.statesDiffer && status.role === 'leader'),
  ),
  // --- how long things take
  quorate_commit_latency_seconds: histogram(
    'Time from a command that changes something to its committed result, at the active controller.',
    ({ measures }) => measures.commit,
  ),
  quorate_command_queue_seconds: histogram(
    'How long commands waited to be processed, at the active controller.',
    ({ measures }) => measures.queue,
  ),
  quorate_log_flush_seconds: histogram(
    'How long the disk took to write and flush a group of batches.',
    ({ measures }) => measures.flush,
  ),
  quorate_fetch_seconds: histogram(
    'Time from a fetch to its response. The leader holds a fetch until it has new records, or for timers.fetchMaxWaitMs.',
    ({ measures }) => measures.fetch,
  ),
  quorate_event_loop_delay_seconds: histogram(
    'How late a timer of the event loop fired, measured every 10 ms, or 200 ms when idle.',
    ({ measures }) => measures.loopDelay,
  ),
  quorate_event_loop_busy_seconds_total: counter<CommonScrape>(
    'How long the event loop was busy. A controller that is always busy is overloaded.',
    ({ busyMs }) => busyMs / 1000,
  ),
  // --- the cluster
  quorate_brokers: gauge<CommonScrape>('Registered brokers; label state: unfenced, fenced, stopping.', ({ brokers }) =>
    Object.entries(brokers).map(([state, count]) => [{ state }, count]),
  ),
  quorate_brokers_demoted: gauge<CommonScrape>('Demoted brokers.', ({ state }) => state.demotedBrokers.size),
  ...SICKNESS_METRICS,
  ...LISTENER_METRICS,
  quorate_topics: gauge<CommonScrape>('Topics.', ({ state }) => state.topics.size),
  quorate_partitions: gauge<CommonScrape>('Partitions.', ({ partitions }) => partitions.total),
  quorate_partitions_offline: gauge<CommonScrape>(
    'Partitions without a leader, or with a fenced one.',
    ({ partitions }) => partitions.offline,
  ),
  quorate_partitions_under_replicated: gauge<CommonScrape>(
    'Partitions with replicas out of sync.',
    ({ partitions }) => partitions.underReplicated,
  ),
  quorate_partitions_under_min_isr: gauge<CommonScrape>(
    'Partitions with fewer replicas in sync than min.insync.replicas.',
    ({ partitions }) => partitions.underMinIsr,
  ),
  quorate_partitions_not_preferred: gauge<CommonScrape>(
    'Partitions whose leader is not the preferred replica, unless that replica is demoted.',
    ({ partitions }) => partitions.notPreferred,
  ),
  quorate_replicas_in_failed_directories: gauge<CommonScrape>(
    'Replicas in failed log directories of brokers that are not fenced. quorate cluster health names the brokers.',
    ({ failedDirectories }) => failedDirectories.reduce((sum, { replicas }) => sum + replicas, 0),
  ),
  quorate_partitions_counted_timestamp_seconds: gauge<CommonScrape>(
    'When the partition problems were last counted. They are counted again when the metadata has changed.',
    ({ partitions }) => seconds(partitions.countedMs),
  ),
  quorate_moves_waiting: gauge(
    'Partitions that the running move job has not begun to move.',
    ({ state }) => state.plannedMoves.size,
  ),
  quorate_moves_in_progress: gauge(
    'Partitions that the running move job is moving.',
    ({ state }) => runningJob(state)?.activeMoves.length ?? 0,
  ),
  quorate_broker_fencings_total: counter(
    'How often this controller, as the active one, has fenced a broker.',
    ({ measures }) => measures.brokerFencings,
  ),
  quorate_broker_fencing_causes_total: counter(
    'Fencings by label cause: process-ended, listener-closed, disconnected, session-expired, sick, requested.',
    ({ measures }) => FENCING_CAUSES.map((cause) => [{ cause }, measures.fencingsByCause.get(cause) ?? 0]),
  ),
  quorate_broker_fencing_seconds: histogram(
    "Time from the first sign of a broker's failure, or else its last heartbeat, until its fencing was committed.",
    ({ measures }) => measures.fencing,
  ),
  quorate_held_back_requests_total: counter(
    'Requests delayed because the client creates or deletes partitions faster than its quota allows; labels user and client_id. From the 101st client on, all count as user (others).',
    ({ measures }) => measures.heldBack.series(),
  ),
  quorate_metadata_errors_total: counter(
    'Records that this controller, as the active one, could not apply or encode. Each one is a bug.',
    ({ measures }) => measures.metadataErrors,
  ),
  quorate_unclean_elections_total: counter(
    'Leaders elected by this controller, as the active one, that may lack records. Partitions with one replica are not counted.',
    ({ measures }) => measures.uncleanElections,
  ),
  ...SPACE_METRICS,
  // --- the disk
  quorate_snapshot_age_seconds: gauge(
    'Age of the newest snapshot on the disk; absent before the first.',
    ({ snapshotAgeMs }) => seconds(snapshotAgeMs),
  ),
  quorate_snapshot_size_bytes: gauge(
    'Size of the newest snapshot; absent before the first.',
    ({ snapshot }) => snapshot?.sizeBytes ?? null,
  ),
  quorate_snapshot_failures_total: counter(
    'Snapshots that could not be written.',
    ({ measures }) => measures.snapshotFailures,
  ),
  ...BACKUP_METRICS,
  quorate_log_size_bytes: gauge('Size of the log on the disk, without snapshots.', ({ raft, log }) =>
    log.bytesFrom(raft.logStartOffset),
  ),
  quorate_disk_free_bytes: gauge('Free space on the disk of the directory.', ({ disk }) => disk?.freeBytes ?? null),
  quorate_disk_size_bytes: gauge('Size of the disk of the directory.', ({ disk }) => disk?.sizeBytes ?? null),
  quorate_disk_full: gauge('1 while the disk is too full for the log to grow, else 0.', ({ log }) =>
    Number(!log.hasSpace),
  ),
  // --- bounds and certificates
  quorate_bound_in_use: gauge<CommonScrape>(
    'How much of a limit is in use; label bound, as listed in docs/settings.md.',
    ofLimits('inUse'),
  ),
  quorate_bound_limit: gauge<CommonScrape>('The maximum of a limit; label bound.', ofLimits('limit')),
  quorate_bound_refused_total: counter<CommonScrape>(
    'Requests rejected because a limit was reached; label bound.',
    ofLimits('refused'),
  ),
  quorate_certificate_expiry_timestamp_seconds: gauge<CommonScrape>(
    'When the first certificate in the chain of a listener expires; labels listener, and the subject of that certificate. Absent without a certificate.',
    ({ certificates }) => certificates.map(({ validTo, ...labels }) => [labels, Date.parse(validTo) / 1000]),
  ),
  // --- other controllers
  quorate_peer_requests_total: counter('Requests to other controllers.', ({ traffic }) => traffic.requests),
  quorate_peer_responses_total: counter('Responses from other controllers.', ({ traffic }) => traffic.responses),
  quorate_peer_sent_bytes_total: counter('Bytes of requests to other controllers.', ({ traffic }) => traffic.sentBytes),
  quorate_peer_received_bytes_total: counter(
    'Bytes of responses from other controllers.',
    ({ traffic }) => traffic.receivedBytes,
  ),
  // --- the process
  ...PROCESS_METRICS,
  quorate_build_info: gauge<CommonScrape>('1; labels version and node_version.', ({ version }) => [
    [{ version, node_version: process.version }, 1],
  ]),
  quorate_node_info: gauge('1; labels cluster_id, node_id and directory_id.', ({ status }) => [
    [{ cluster_id: status.clusterId, node_id: String(status.nodeId), directory_id: status.directoryId }, 1],
  ]),
};

function ofLimits(figure: 'inUse' | 'limit' | 'refused'): (scrape: CommonScrape) => Series {
  return ({ bounds }) => bounds.map((use) => [{ bound: use.name }, use[figure]]);
}

function seconds(ms: number | null): number | null {
  return ms === null ? null : ms / 1000;
}
