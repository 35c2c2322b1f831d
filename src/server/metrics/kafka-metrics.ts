/** The metrics of Kafka's controller, with their names and types. JMX and `compat=strimzi` derive from them. */
import { ZERO_UUID } from '../../base/uuid.ts';
import { NO_LEADER } from '../../metadata/records.ts';
import {
  double,
  durations,
  integer,
  type KafkaMetric,
  type KafkaMetricGroup,
  type KafkaScrape,
  long,
  meter,
  text,
} from './kafka-metric.ts';
import { brokerStateOf } from './row-counts.ts';

type Metrics = KafkaMetricGroup['metrics'];

const REGISTRATION_STATES = { fenced: 10, stopping: 20, unfenced: 30 } as const;

const LEADER_ID: KafkaMetric = integer(
  'Node id of the leader; -1: not known.',
  ({ status }) => status.leader?.id ?? NO_LEADER,
  { whenExpired: NO_LEADER },
);
const IDLE_RATIO: KafkaMetric = double('The share of the last 30 s in which the event loop was idle.', ({ recent }) =>
  Math.max(0, 1 - recent.perSecond('busyMs') / 1000),
);

const RAFT: Metrics = {
  'current-state': text(
    '1; label current_state: leader, follower, observer (without a vote), candidate, prospective, unattached or resigned.',
    ({ status, isVoter }) => (status.role === 'follower' && !isVoter ? 'observer' : status.role),
    { whenExpired: 'unattached' },
  ),
  'current-leader': LEADER_ID,
  'current-vote': integer('The controller that this one voted for; -1: none.', ({ vote }) => vote?.id ?? -1),
  'current-vote-directory-id': text('1; the label has its directory id.', ({ vote }) => vote?.directoryId ?? ZERO_UUID),
  'current-epoch': integer('The epoch of the quorum.', ({ status }) => status.epoch),
  'high-watermark': long('The high watermark; -1: not known.', ({ status }) => status.highWatermark ?? -1),
  'log-end-offset': long('The end of the log.', ({ status }) => status.logEndOffset),
  'log-end-epoch': integer('The epoch of the last record.', ({ logEndEpoch }) => logEndEpoch),
  'number-of-voters': integer('Voters.', ({ voterCount }) => voterCount),
  'number-unknown-voter-connections': integer('Voters without an address.', (scrape) => scrape.votersWithoutAddress),
  'number-of-observers': integer('Observers, at the leader.', ({ leading }) => leading?.observers ?? null),
  'uncommitted-voter-change': integer(
    '1 while the voters change, at the leader.',
    ({ leading }) => leading && Number(leading.isChangingVoters),
  ),
  'commit-latency-avg': double(
    'Average time from a command to its committed result within 30 s, in milliseconds; NaN without commands.',
    ({ measures, recent }) => recent.average(measures.commit),
  ),
  'commit-latency-max': double('The longest such time.', ({ measures, recent }) => recent.quantile(measures.commit, 1)),
  'election-latency-avg': double(
    'Average time without a leader within 30 s, in milliseconds; NaN if there was always a leader.',
    ({ measures, recent }) => recent.average(measures.leaderless),
  ),
  'election-latency-max': double('The longest such time.', ({ measures, recent }) =>
    recent.quantile(measures.leaderless, 1),
  ),
  'fetch-records-rate': double('Records a second that came from the leader, within 30 s.', ({ recent }) =>
    recent.perSecond('fetchedRecords'),
  ),
  'append-records-rate': double(
    'Records a second that this controller has appended as the leader, within 30 s.',
    ({ recent }) => recent.perSecond('appendedRecords'),
  ),
  'poll-idle-ratio-avg': IDLE_RATIO,
};

const CHANNEL: Metrics = {
  'incoming-byte-total': double('Bytes from other controllers.', ({ traffic }) => traffic?.receivedBytes ?? null),
  'outgoing-byte-total': double('Bytes to other controllers.', ({ traffic }) => traffic?.sentBytes ?? null),
  'request-total': double('Requests to other controllers.', ({ traffic }) => traffic?.requests ?? null),
  'response-total': double('Responses from other controllers.', ({ traffic }) => traffic?.responses ?? null),
};

const CLUSTER: Metrics = {
  ActiveBrokerCount: integer('Brokers that are not fenced.', ({ brokers }) => brokers.unfenced + brokers.stopping),
  FencedBrokerCount: integer('Fenced brokers.', ({ brokers }) => brokers.fenced),
  ControlledShutdownBrokerCount: integer(
    'Brokers in or after a controlled shutdown.',
    ({ state }) => [...state.brokers.all()].filter((each) => each.inControlledShutdown).length,
  ),
  BrokerRegistrationState: integer(
    '10: fenced, 20: in controlled shutdown, 30: active; label broker.',
    ({ state }) =>
      new Map([...state.brokers.all()].map((each) => [each.brokerId, REGISTRATION_STATES[brokerStateOf(each)]])),
  ),
  GlobalTopicCount: integer('Topics.', ({ state }) => state.topics.size),
  GlobalPartitionCount: integer('Partitions.', ({ partitions }) => partitions.total),
  OfflinePartitionsCount: integer(
    'Partitions without a leader, or with a fenced one.',
    ({ partitions }) => partitions.offline,
  ),
  PreferredReplicaImbalanceCount: integer(
    'Partitions whose leader is not the preferred replica, including those without a leader.',
    ({ partitions }) => partitions.notPreferred + partitions.offline,
  ),
};

const CONTROLLER: Metrics = {
  // An alert on the sum does not fire if all series are absent.
  ActiveControllerCount: integer('1: the active controller.', ({ status }) => Number(status.active), {
    whenExpired: 0,
  }),
  MetadataErrorCount: integer(
    'Records that could not be applied or encoded.',
    ({ measures }) => measures.metadataErrors,
  ),
  IgnoredStaticVoters: integer('1: the voters in the log replace those in the file.', (scrape) =>
    Number(scrape.ignoresStaticVoters),
  ),
  TimeSinceLastHeartbeatReceivedMs: integer(
    'At the active controller, up to the session timeout; label broker.',
    ({ leading }) => leading?.msSinceHeartbeat ?? null,
  ),
  LastAppliedRecordOffset: long('Offset of the last applied record.', ({ status }) => status.appliedOffset - 1),
  LastAppliedRecordTimestamp: long(
    'When that record was appended, in milliseconds since 1970.',
    ({ lastAppliedMs }) => lastAppliedMs,
  ),
  LastAppliedRecordLagMs: long('How long ago that was, in milliseconds; 0 at the active controller.', appliedLagMs),
  LastCommittedRecordOffset: long('The last committed record.', ({ status }) => (status.highWatermark ?? 0) - 1),
  NewActiveControllersCount: long(
    'How often another controller has become the leader.',
    ({ measures }) => measures.leaderChanges,
  ),
  EventQueueOperationsStartedCount: long('Commands that were processed.', ({ measures }) => measures.queue.count),
  EventQueueOperationsTimedOutCount: long(
    'Commands that timed out in the queue.',
    ({ measures: { timedOut } }) => timedOut.commands + timedOut.heartbeats,
  ),
  TimedOutBrokerHeartbeatCount: long('The heartbeats among them.', ({ measures }) => measures.timedOut.heartbeats),
};

const EVENTS: Metrics = {
  EventQueueTimeMs: durations(
    'How long commands waited to be processed, in milliseconds; label quantile.',
    ({ measures }) => measures.queue,
  ),
  EventQueueProcessingTimeMs: durations('How long each step of work took.', ({ measures }) => measures.processing),
  AvgIdleRatio: IDLE_RATIO,
};

const ELECTIONS: Metrics = {
  UncleanLeaderElectionsPerSec: meter(
    'Unclean elections. Every controller counts them.',
    ({ measures }) => measures.appliedElections.totals.unclean,
  ),
  ElectionFromEligibleLeaderReplicasPerSec: meter(
    'Elections from the ELR.',
    ({ measures }) => measures.appliedElections.totals.fromElr,
  ),
};

const LOADER: Metrics = {
  CurrentMetadataVersion: integer('The level of metadata.version.', ({ state }) => state.features.metadataVersion),
  HandleLoadSnapshotCount: long('Snapshots from the leader that were loaded.', ({ measures, status }) =>
    status.followsKafka ? null : measures.snapshotsLoaded,
  ),
};

const SNAPSHOTS: Metrics = {
  LatestSnapshotGeneratedBytes: long(
    'Size of the newest snapshot; absent before the first.',
    ({ snapshot }) => snapshot?.sizeBytes ?? null,
  ),
  LatestSnapshotGeneratedAgeMs: long('Its age, milliseconds; absent before the first.', ({ snapshotAgeMs = null }) =>
    snapshotAgeMs === null ? null : Math.round(snapshotAgeMs),
  ),
};

export const KAFKA_METRICS: readonly KafkaMetricGroup[] = [
  { domain: 'kafka.server', type: 'raft-metrics', metrics: RAFT },
  { domain: 'kafka.server', type: 'raft-channel-metrics', metrics: CHANNEL, isLeftToBroker: true },
  { domain: 'kafka.controller', type: 'KafkaController', metrics: CLUSTER, needsMetadata: true },
  { domain: 'kafka.controller', type: 'KafkaController', metrics: CONTROLLER },
  { domain: 'kafka.controller', type: 'ControllerEventManager', metrics: EVENTS },
  { domain: 'kafka.controller', type: 'ControllerStats', metrics: ELECTIONS },
  { domain: 'kafka.server', type: 'MetadataLoader', metrics: { CurrentControllerId: LEADER_ID } },
  { domain: 'kafka.server', type: 'MetadataLoader', metrics: LOADER, isLeftToBroker: true },
  { domain: 'kafka.server', type: 'SnapshotEmitter', metrics: SNAPSHOTS, isLeftToBroker: true },
];

function appliedLagMs({ status, lastAppliedMs, wallMs }: KafkaScrape): number {
  return status.active || lastAppliedMs === null ? 0 : Math.max(0, Math.round(wallMs - lastAppliedMs));
}
