/** For each alert a case in which it fires. */

export interface Firing {
  /** Series and their values, one a minute, in promtool's format. */
  readonly series: Readonly<Record<string, string>>;
  /** When it fires. */
  readonly at: string;
  /** Labels that it then has, besides its own. */
  readonly labels: Readonly<Record<string, string>>;
  readonly summary: string;
}

const JOB = { job: 'quorate' };
const ONE = { job: 'quorate', instance: 'a' };
const A = '{job="quorate", instance="a"}';
const B = '{job="quorate", instance="b"}';
const C = '{job="quorate", instance="c"}';
const CLIENTS = '{job="quorate", instance="a", node_id="2", role="broker", listener="CLIENTS"}';

export const FIRING: Readonly<Record<string, Firing>> = {
  QuorateControllerDown: {
    series: { [`up${A}`]: '0x10', [`up${B}`]: '1x10' },
    at: '6m',
    labels: ONE,
    summary: 'Prometheus has not reached controller a of quorate for 5 minutes.',
  },
  QuorateMajorityDown: {
    series: { [`up${A}`]: '0x10', [`up${B}`]: '1x10', [`up${C}`]: '0x10' },
    at: '2m',
    labels: JOB,
    summary: 'Only 1 controllers of quorate can be reached, which is no majority.',
  },
  QuorateVoterSilent: {
    series: { 'quorate_voter_silent{job="quorate", instance="a", voter="3"}': '1x20' },
    at: '11m',
    labels: { ...JOB, voter: '3' },
    summary: 'Voter 3 of quorate takes no part in the quorum.',
  },
  QuorateNoLeader: {
    series: { [`quorate_leader_id${A}`]: '-1x10', [`quorate_leader_id${B}`]: '2x10' },
    at: '2m',
    labels: ONE,
    summary: 'Controller a of quorate knows no leader.',
  },
  QuorateActiveControllers: {
    series: { [`quorate_active_controller${A}`]: '0x10', [`quorate_active_controller${B}`]: '0x10' },
    at: '2m',
    labels: JOB,
    summary: 'quorate has 0 active controllers, not one.',
  },
  QuorateLeaderChanges: {
    series: { [`quorate_leader_changes_total${A}`]: '0+1x30' },
    at: '25m',
    labels: JOB,
    summary: 'The leader of quorate has changed 15 times within 15 minutes.',
  },
  QuorateStatesDiffer: {
    series: { [`quorate_states_differ${A}`]: '1x10', [`quorate_states_differ${B}`]: '0x10' },
    at: '1m',
    labels: JOB,
    summary: 'Controllers of quorate hold different states.',
  },
  QuorateControllerBehind: {
    series: {
      [`quorate_high_watermark${A}`]: '50000x10',
      [`quorate_applied_offset${A}`]: '50000x10',
      [`quorate_applied_offset${B}`]: '20000x10',
    },
    at: '6m',
    labels: { job: 'quorate', instance: 'b' },
    summary: 'Controller b of quorate is 30000 records behind.',
  },
  QuorateFlushSlow: {
    series: {
      'quorate_log_flush_seconds_bucket{job="quorate", instance="a", le="0.128"}': '0x30',
      'quorate_log_flush_seconds_bucket{job="quorate", instance="a", le="0.256"}': '0+100x30',
      'quorate_log_flush_seconds_bucket{job="quorate", instance="a", le="+Inf"}': '0+100x30',
    },
    at: '20m',
    labels: ONE,
    summary: 'The disk of a takes 254.7ms for one flush in a hundred.',
  },
  QuorateCommitSlow: {
    series: {
      'quorate_commit_latency_seconds_bucket{job="quorate", instance="a", le="1.024"}': '0x30',
      'quorate_commit_latency_seconds_bucket{job="quorate", instance="a", le="2.048"}': '0+100x30',
      'quorate_commit_latency_seconds_bucket{job="quorate", instance="a", le="+Inf"}': '0+100x30',
    },
    at: '20m',
    labels: ONE,
    summary: 'One command in a hundred takes 2.038s at a.',
  },
  QuorateControllerBusy: {
    series: { [`quorate_event_loop_busy_seconds_total${A}`]: '0+57x30' },
    at: '20m',
    labels: ONE,
    summary: 'Controller a of quorate is busy 95% of the time.',
  },
  QuorateBoundReached: {
    series: { 'quorate_bound_refused_total{job="quorate", instance="a", bound="follow_streams"}': '0+6x30' },
    at: '15m',
    labels: { ...ONE, bound: 'follow_streams' },
    summary: 'Controller a of quorate refuses requests: follow_streams is at its limit.',
  },
  QuorateOfflinePartitions: {
    series: { [`quorate_partitions_offline${A}`]: '3x10', [`quorate_partitions_offline${B}`]: '3x10' },
    at: '2m',
    labels: JOB,
    summary: '3 partitions of quorate have no leader.',
  },
  QuorateUnderMinIsrPartitions: {
    series: { [`quorate_partitions_under_min_isr${A}`]: '2x10' },
    at: '2m',
    labels: JOB,
    summary: '2 partitions of quorate have too few replicas in sync to take writes.',
  },
  QuorateUnderReplicatedPartitions: {
    series: { [`quorate_partitions_under_replicated${A}`]: '4x20' },
    at: '11m',
    labels: JOB,
    summary: '4 partitions of quorate have replicas that are not in sync.',
  },
  QuorateBrokersFenced: {
    series: {
      'quorate_brokers{job="quorate", instance="a", state="fenced"}': '2x10',
      'quorate_brokers{job="quorate", instance="a", state="unfenced"}': '7x10',
    },
    at: '6m',
    labels: JOB,
    summary: '2 brokers of quorate are fenced.',
  },
  QuorateSickBrokerNotSidelined: {
    series: {
      'quorate_brokers_sick{job="quorate", instance="a", symptom="frozen", stage="reported"}': '2x10',
      'quorate_brokers_sick{job="quorate", instance="a", symptom="lost", stage="sidelined"}': '1x10',
    },
    at: '2m',
    labels: { ...JOB, symptom: 'frozen' },
    summary: '2 brokers of quorate are sick (frozen), and their clients may be stuck.',
  },
  QuorateBrokerSidelined: {
    series: {
      'quorate_brokers_sick{job="quorate", instance="a", symptom="disk-hung", stage="sidelined"}': '2x10',
      'quorate_brokers_sick{job="quorate", instance="a", symptom="lost", stage="recovering"}': '1x10',
    },
    at: '3m',
    labels: { ...JOB, symptom: 'disk-hung' },
    summary: '2 brokers of quorate are sick (disk-hung) and sidelined.',
  },
  QuorateFrequentSidelinings: {
    series: { [`quorate_broker_sidelinings_total${A}`]: '0x70 1 2 3 4x10' },
    at: '80m',
    labels: JOB,
    summary: 'Brokers of quorate were sidelined 4 times within an hour.',
  },
  QuorateUncleanElections: {
    series: { [`quorate_unclean_elections_total${A}`]: '0 0 5x10' },
    at: '5m',
    labels: JOB,
    summary: 'Partitions of quorate have got leaders that may lack records.',
  },
  QuorateListenerFailing: {
    series: { [`quorate_listener_failing${CLIENTS}`]: '1x10' },
    at: '2m',
    labels: { ...JOB, node_id: '2', listener: 'CLIENTS' },
    summary: 'New connections to listener CLIENTS of node 2 of quorate fail.',
  },
  QuorateBrokerCertificateExpires: {
    series: {
      [`quorate_listener_certificate_expiry_timestamp_seconds${CLIENTS.replace('}', ', subject="CN=ca"}')}`]:
        '864060x10',
    },
    at: '1m',
    labels: { ...JOB, node_id: '2', listener: 'CLIENTS', subject: 'CN=ca' },
    summary: 'The certificate CN=ca in the chain of broker 2 of quorate (CLIENTS) is valid for 10d 0h 0m 0s more.',
  },
  QuorateBrokerDiskNearlyFull: {
    series: { 'quorate_broker_disk_nearly_full{job="quorate", instance="a", broker="2", path="/data"}': '1x10' },
    at: '6m',
    labels: { ...JOB, broker: '2', path: '/data' },
    summary: 'The disk of /data on broker 2 of quorate is nearly full.',
  },
  QuorateBrokerDiskFillsUp: {
    series: {
      'quorate_broker_disk_until_full_seconds{job="quorate", instance="a", broker="2", path="/data"}': '18000x20',
      'quorate_broker_disk_until_full_seconds{job="quorate", instance="a", broker="3", path="/data"}': '90000x20',
    },
    at: '16m',
    labels: { ...JOB, broker: '2', path: '/data' },
    summary: 'The disk of /data on broker 2 of quorate will be full in about 5h 0m 0s.',
  },
  QuorateBrokerDiskUnknown: {
    series: { 'quorate_broker_disk_unknown{job="quorate", instance="a", broker="2"}': '1x40' },
    at: '31m',
    labels: { ...JOB, broker: '2' },
    summary: 'Broker 2 of quorate does not report its free space.',
  },
  QuorateDiskFull: {
    series: { [`quorate_disk_full${A}`]: '1x10' },
    at: '1m',
    labels: ONE,
    summary: 'The disk of controller a of quorate is full.',
  },
  QuorateDiskSpaceLow: {
    series: { [`quorate_disk_free_bytes${A}`]: '10x10', [`quorate_disk_size_bytes${A}`]: '100x10' },
    at: '6m',
    labels: ONE,
    summary: 'The disk of a has 10% of its space left.',
  },
  QuorateSnapshotsFail: {
    series: { [`quorate_snapshot_failures_total${A}`]: '0+1x30' },
    at: '20m',
    labels: ONE,
    summary: 'Controller a of quorate could not write a snapshot.',
  },
  QuoratePluginFailing: {
    series: { [`quorate_failing_plugins${A}`]: '1x30', [`quorate_failing_plugins${B}`]: '0x30' },
    at: '3m',
    labels: ONE,
    summary: 'A Java plug-in of controller a of quorate fails.',
  },
  QuorateBackupOld: {
    series: {
      [`quorate_backup_age_seconds${A}`]: '7000+60x30',
      [`quorate_backup_interval_seconds${A}`]: '3600x30',
      [`quorate_backup_age_seconds${B}`]: '3600+60x30',
      [`quorate_backup_interval_seconds${B}`]: '3600x30',
    },
    at: '20m',
    labels: ONE,
    summary: 'Controller a of quorate has no recent backup.',
  },
  QuorateMetadataErrors: {
    series: { [`quorate_metadata_errors_total${A}`]: '0 0 1x10' },
    at: '5m',
    labels: ONE,
    summary: 'Controller a of quorate could not apply a record of its own.',
  },
  QuorateCertificateExpires: {
    series: {
      'quorate_certificate_expiry_timestamp_seconds{job="quorate", instance="a", listener="QUORATE", subject="CN=ca"}':
        '864060x10',
    },
    at: '1m',
    labels: { ...ONE, listener: 'QUORATE', subject: 'CN=ca' },
    summary: 'The certificate CN=ca in the chain of a (QUORATE) is valid for 10d 0h 0m 0s more.',
  },
  QuorateOpenFiles: {
    series: { [`process_open_fds${A}`]: '900x10', [`process_max_fds${A}`]: '1000x10' },
    at: '6m',
    labels: ONE,
    summary: 'Controller a of quorate has used 90% of its open files.',
  },
};
