/**
 * The metrics of a controller: names and help texts. They are stable: dashboards and alerts look for them.
 * A test compares them with a running controller.
 */
export const CONTROLLER_METRICS = {
  // --- the quorum
  quorate_role: {
    type: 'gauge',
    help: '1 for the role of this controller in the quorum, 0 for all others; label role.',
  },
  quorate_active_controller: {
    type: 'gauge',
    help: '1 if this controller leads and accepts commands, else 0. The sum over a cluster is 1.',
  },
  quorate_voter: { type: 'gauge', help: '1 if this controller is a voter, else 0.' },
  quorate_voters: { type: 'gauge', help: 'Voters, as far as this controller knows.' },
  quorate_epoch: { type: 'gauge', help: 'The epoch of the quorum.' },
  quorate_leader_id: { type: 'gauge', help: 'Node id of the leader, as far as this controller knows; -1: none.' },
  quorate_high_watermark: {
    type: 'gauge',
    help: 'Every record below this offset is committed, as far as this controller knows; absent while unknown.',
  },
  quorate_log_end_offset: { type: 'gauge', help: 'The offset after the last record in the log of this controller.' },
  quorate_applied_offset: { type: 'gauge', help: 'Every record below this offset is in the state of this controller.' },
  quorate_lag_records: { type: 'gauge', help: 'Committed records that are not in the state of this controller yet.' },
  quorate_elections_total: { type: 'counter', help: 'Elections in which this controller was a candidate.' },
  quorate_leader_changes_total: {
    type: 'counter',
    help: 'How often this controller saw the leader change.',
  },
  quorate_leaderless_seconds: {
    type: 'histogram',
    help: 'How long this controller knew no leader, each time until it found one.',
  },
  quorate_states_differ: {
    type: 'gauge',
    help: '1 at the leader if controllers have different states, which must never happen; else 0.',
  },
  // --- how long things take
  quorate_commit_latency_seconds: {
    type: 'histogram',
    help: 'Time from a command that changes something to its committed answer, at the active controller.',
  },
  quorate_command_queue_seconds: {
    type: 'histogram',
    help: 'How long commands waited to be processed, at the active controller.',
  },
  quorate_log_flush_seconds: {
    type: 'histogram',
    help: 'How long the disk took to write and flush a group of batches.',
  },
  quorate_fetch_seconds: {
    type: 'histogram',
    help: 'Time from a fetch to the answer. The leader holds a fetch until it has new records, or for timers.fetchMaxWaitMs.',
  },
  quorate_event_loop_delay_seconds: {
    type: 'histogram',
    help: 'How late a timer of the event loop fired, measured every 10 ms, or 200 ms when idle.',
  },
  quorate_event_loop_busy_seconds_total: {
    type: 'counter',
    help: 'How long the event loop was busy. A controller that is always busy is overloaded.',
  },
  // --- the cluster
  quorate_brokers: { type: 'gauge', help: 'Registered brokers; label state: unfenced, fenced, stopping.' },
  quorate_topics: { type: 'gauge', help: 'Topics.' },
  quorate_partitions: { type: 'gauge', help: 'Partitions.' },
  quorate_partitions_offline: { type: 'gauge', help: 'Partitions without a leader.' },
  quorate_partitions_under_replicated: { type: 'gauge', help: 'Partitions with replicas out of sync.' },
  quorate_partitions_under_min_isr: {
    type: 'gauge',
    help: 'Partitions with fewer replicas in sync than min.insync.replicas.',
  },
  quorate_partitions_not_preferred: {
    type: 'gauge',
    help: 'Partitions whose leader is not the preferred replica.',
  },
  quorate_partitions_counted_timestamp_seconds: {
    type: 'gauge',
    help: 'When the last three were counted. They are counted again when the metadata has changed.',
  },
  quorate_broker_fencings_total: {
    type: 'counter',
    help: 'How often this controller, as the active one, has fenced a broker.',
  },
  quorate_held_back_requests_total: {
    type: 'counter',
    help: 'Requests delayed because the client creates or deletes partitions faster than its quota allows; labels user and client_id. From the 101st client on, all count as user (others).',
  },
  quorate_metadata_errors_total: {
    type: 'counter',
    help: 'Records that this controller, as the active one, could not apply or encode: bugs.',
  },
  quorate_unclean_elections_total: {
    type: 'counter',
    help: 'Leaders elected by this controller, as the active one, that may lack records.',
  },
  // --- the disk
  quorate_snapshot_age_seconds: {
    type: 'gauge',
    help: 'Age of the newest snapshot on the disk; absent before the first.',
  },
  quorate_snapshot_size_bytes: { type: 'gauge', help: 'Size of the newest snapshot; absent before the first.' },
  quorate_snapshot_failures_total: { type: 'counter', help: 'Snapshots that could not be written.' },
  quorate_log_size_bytes: { type: 'gauge', help: 'Size of the log on the disk, without snapshots.' },
  quorate_disk_free_bytes: { type: 'gauge', help: 'Free space on the disk of the directory.' },
  quorate_disk_size_bytes: { type: 'gauge', help: 'Size of the disk of the directory.' },
  quorate_disk_full: {
    type: 'gauge',
    help: '1 while the disk is too full for the log to grow, else 0.',
  },
  // --- bounds and certificates
  quorate_bound_in_use: {
    type: 'gauge',
    help: 'How much of a limit is in use; label bound, as listed in docs/settings.md.',
  },
  quorate_bound_limit: { type: 'gauge', help: 'The limit; label bound.' },
  quorate_bound_refused_total: { type: 'counter', help: 'Requests rejected because of the limit; label bound.' },
  quorate_certificate_expiry_timestamp_seconds: {
    type: 'gauge',
    help: 'When the certificate of a listener expires; label listener. Absent without a certificate.',
  },
  // --- other controllers
  quorate_peer_requests_total: { type: 'counter', help: 'Requests to other controllers.' },
  quorate_peer_responses_total: { type: 'counter', help: 'Answers from other controllers.' },
  quorate_peer_sent_bytes_total: { type: 'counter', help: 'Bytes of requests to other controllers.' },
  quorate_peer_received_bytes_total: { type: 'counter', help: 'Bytes of answers from other controllers.' },
  // --- the process
  process_cpu_seconds_total: { type: 'counter', help: 'Processor time of the process, user and system.' },
  process_resident_memory_bytes: { type: 'gauge', help: 'Resident memory of the process.' },
  process_open_fds: { type: 'gauge', help: 'Open file descriptors; absent if the system does not report them.' },
  process_max_fds: { type: 'gauge', help: 'Limit for open file descriptors; absent if the system does not report it.' },
  process_start_time_seconds: { type: 'gauge', help: 'When the process started, since 1970.' },
  quorate_heap_used_bytes: { type: 'gauge', help: 'Memory of JavaScript objects.' },
  quorate_build_info: { type: 'gauge', help: '1; labels version and node_version.' },
  quorate_node_info: { type: 'gauge', help: '1; labels cluster_id, node_id and directory_id.' },
} as const;
