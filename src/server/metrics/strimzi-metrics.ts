/**
 * The JMX metrics of Kafka's controllers, with the names that Strimzi's rules for the JMX exporter give them.
 * Dashboards and alerts for them work with a Quorate controller without changes.
 */
import { offset } from '../../base/ids.ts';
import { NO_LEADER } from '../../metadata/records.ts';
import { readBatchHeader } from '../../schema/bytes/batch.ts';
import { type CommonScrape, counter, gauge, type Scrape, untyped } from './scrape.ts';

/** The quantiles of Kafka's histograms, written as in Strimzi's rules. */
const QUANTILES = ['0.50', '0.75', '0.95', '0.98', '0.99', '0.999'];

export const STRIMZI_METRICS = {
  // --- kafka.server:type=raft-metrics
  kafka_server_raftmetrics_current_state: untyped(
    '1; label current_state: leader, follower, observer (without a vote), candidate, prospective, unattached or resigned.',
    ({ raft }) => [[{ current_state: raft.role === 'follower' && !raft.isVoter ? 'observer' : raft.role }, 1]],
  ),
  kafka_server_raftmetrics_current_leader: gauge<CommonScrape>(
    'Node id of the leader; -1: not known.',
    ({ status }) => status.leader?.id ?? NO_LEADER,
  ),
  kafka_server_raftmetrics_current_vote: gauge(
    'The controller that this one voted for; -1: none.',
    ({ raft }) => raft.votedId ?? -1,
  ),
  kafka_server_raftmetrics_current_epoch: gauge('The epoch of the quorum.', ({ raft }) => raft.epoch),
  kafka_server_raftmetrics_high_watermark: gauge(
    'The high watermark; -1: not known.',
    ({ raft }) => raft.highWatermark ?? -1,
  ),
  kafka_server_raftmetrics_log_end_offset: gauge('The end of the log.', ({ raft }) => raft.logEndOffset),
  kafka_server_raftmetrics_log_end_epoch: gauge('The epoch of the last record.', ({ raft }) => raft.logEndEpoch),
  kafka_server_raftmetrics_commit_latency_avg: gauge(
    'Average time from a command to its committed result within 30 s, in milliseconds; NaN without commands.',
    ({ measures, recent }) => recent.average(measures.commit),
  ),
  kafka_server_raftmetrics_commit_latency_max: gauge('The longest such time.', ({ measures, recent }) =>
    recent.quantile(measures.commit, 1),
  ),
  kafka_server_raftmetrics_election_latency_avg: gauge(
    'Average time without a leader within 30 s, in milliseconds; NaN if there was always a leader.',
    ({ measures, recent }) => recent.average(measures.leaderless),
  ),
  kafka_server_raftmetrics_election_latency_max: gauge('The longest such time.', ({ measures, recent }) =>
    recent.quantile(measures.leaderless, 1),
  ),
  kafka_server_raftmetrics_fetch_records_rate: gauge(
    'Records a second that came from the leader, within 30 s.',
    ({ recent }) => recent.perSecond('fetchedRecords'),
  ),
  kafka_server_raftmetrics_append_records_rate: gauge(
    'Records a second that this controller has appended as the leader, within 30 s.',
    ({ recent }) => recent.perSecond('appendedRecords'),
  ),
  kafka_server_raftmetrics_poll_idle_ratio_avg: gauge(
    'The share of the last 30 s in which the event loop was idle.',
    ({ recent }) => Math.max(0, 1 - recent.perSecond('busyMs') / 1000),
  ),
  // --- kafka.server:type=raft-channel-metrics
  kafka_server_raftchannelmetrics_incoming_byte_total: counter(
    'Bytes from other controllers.',
    ({ traffic }) => traffic.receivedBytes,
  ),
  kafka_server_raftchannelmetrics_outgoing_byte_total: counter(
    'Bytes to other controllers.',
    ({ traffic }) => traffic.sentBytes,
  ),
  kafka_server_raftchannelmetrics_request_total: counter(
    'Requests to other controllers.',
    ({ traffic }) => traffic.requests,
  ),
  kafka_server_raftchannelmetrics_response_total: counter(
    'Responses from other controllers.',
    ({ traffic }) => traffic.responses,
  ),
  // --- kafka.controller:type=KafkaController
  kafka_controller_kafkacontroller_activecontrollercount: gauge<CommonScrape>(
    '1: the active controller.',
    ({ status }) => Number(status.active),
  ),
  kafka_controller_kafkacontroller_activebrokercount: gauge<CommonScrape>(
    'Brokers that are not fenced.',
    ({ brokers }) => brokers.unfenced + brokers.stopping,
  ),
  kafka_controller_kafkacontroller_fencedbrokercount: gauge<CommonScrape>(
    'Fenced brokers.',
    ({ brokers }) => brokers.fenced,
  ),
  kafka_controller_kafkacontroller_globaltopiccount: gauge<CommonScrape>('Topics.', ({ state }) => state.topics.size),
  kafka_controller_kafkacontroller_globalpartitioncount: gauge<CommonScrape>(
    'Partitions.',
    ({ partitions }) => partitions.total,
  ),
  kafka_controller_kafkacontroller_offlinepartitionscount: gauge<CommonScrape>(
    'Partitions without a leader.',
    ({ partitions }) => partitions.offline,
  ),
  kafka_controller_kafkacontroller_preferredreplicaimbalancecount: gauge<CommonScrape>(
    'Partitions whose leader is not the preferred replica, including those without a leader.',
    ({ partitions }) => partitions.notPreferred + partitions.offline,
  ),
  kafka_controller_kafkacontroller_metadataerrorcount: gauge(
    'Records that could not be applied or encoded.',
    ({ measures }) => measures.metadataErrors,
  ),
  kafka_controller_kafkacontroller_lastappliedrecordoffset: gauge<CommonScrape>(
    'Offset of the last applied record.',
    ({ status }) => status.appliedOffset - 1,
  ),
  kafka_controller_kafkacontroller_lastappliedrecordtimestamp: gauge(
    'When that record was appended, in milliseconds since 1970.',
    ({ state, log }) => lastAppliedMs(state, log),
  ),
  kafka_controller_kafkacontroller_lastappliedrecordlagms: gauge(
    'How long ago that was, in milliseconds; 0 at the active controller.',
    ({ status, state, log, wallMs }) => {
      const appliedMs = lastAppliedMs(state, log);
      return status.active || appliedMs === null ? 0 : Math.max(0, Math.round(wallMs - appliedMs));
    },
  ),
  kafka_controller_kafkacontroller_lastcommittedrecordoffset: gauge(
    'The last committed record.',
    ({ raft }) => (raft.highWatermark ?? 0) - 1,
  ),
  kafka_controller_kafkacontroller_newactivecontrollerscount: gauge(
    'How often another controller has become the leader.',
    ({ measures }) => measures.leaderChanges,
  ),
  kafka_controller_kafkacontroller_eventqueueoperationsstartedcount: gauge(
    'Commands that were processed.',
    ({ measures }) => measures.queue.count,
  ),
  // --- kafka.controller:type=ControllerEventManager, ControllerStats
  kafka_controller_controllereventmanager_eventqueuetimems: gauge(
    'How long commands waited to be processed, in milliseconds; label quantile.',
    ({ measures, recent }) =>
      QUANTILES.map((quantile) => [{ quantile }, recent.quantile(measures.queue, Number(quantile))]),
  ),
  kafka_controller_controllereventmanager_eventqueuetimems_count: counter(
    'How many there were.',
    ({ measures }) => measures.queue.count,
  ),
  kafka_controller_controllerstats_uncleanleaderelections_total: counter(
    'Unclean elections.',
    ({ measures }) => measures.uncleanElections,
  ),
  // --- kafka.server:type=MetadataLoader, SnapshotEmitter
  kafka_server_metadataloader_currentmetadataversion: gauge<CommonScrape>(
    'The level of metadata.version.',
    ({ state }) => state.features.metadataVersion,
  ),
  kafka_server_metadataloader_currentcontrollerid: gauge<CommonScrape>(
    'Node id of the leader; -1: not known.',
    ({ status }) => status.leader?.id ?? NO_LEADER,
  ),
  kafka_server_metadataloader_handleloadsnapshotcount: gauge(
    'Snapshots from the leader that were loaded.',
    ({ measures }) => measures.snapshotsLoaded,
  ),
  kafka_server_snapshotemitter_latestsnapshotgeneratedbytes: gauge(
    'Size of the newest snapshot; absent before the first.',
    ({ snapshot }) => snapshot?.sizeBytes ?? null,
  ),
  kafka_server_snapshotemitter_latestsnapshotgeneratedagems: gauge(
    'Its age, milliseconds; absent before the first.',
    ({ snapshotAgeMs }) => (snapshotAgeMs === null ? null : Math.round(snapshotAgeMs)),
  ),
};

/** When the last applied record was appended; null: that record is no longer in memory. */
function lastAppliedMs({ appliedEndOffset: end }: Scrape['state'], log: Scrape['log']): number | null {
  if (end === 0) return null;
  const last = log.readCached(offset(end - 1), offset(end), 1)?.[0];
  return last === undefined ? null : readBatchHeader(last).appendTimeMs;
}
