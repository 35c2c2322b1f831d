/**
 * The names of a controller's limits, and what each one counts (see docs/settings.md). Metrics and log lines use the
 * same names. The names are stable, and a test compares this list with a running controller.
 */
export const LIMIT_DESCRIPTIONS = {
  waiting_commands: 'Commands that wait to be processed or committed (limits.maxWaitingCommands).',
  waiting_heartbeats: 'Heartbeats that wait to be processed (limits.maxWaitingCommands).',
  uncommitted_bytes:
    'Bytes of records that are not committed yet (limits.maxUncommittedBytes). Further commands fail with UNCOMMITTED_TAIL_FULL.',
  waiting_reads: "Reads that wait until this controller's state is new enough (limits.maxWaitingCommands).",
  follow_streams:
    'Brokers and other clients that follow the metadata (limits.maxFollowStreams). At the limit, the user that has the most loses one.',
  snapshot_pieces: 'Snapshot chunks that are being read for other controllers. Rejected requests are retried.',
  parked_fetches: 'Fetches that wait at the leader for new records. Only those of observers are rejected.',
  observers: 'Observers that the leader keeps track of.',
  read_offset_questions: 'Requests of followers that wait at the leader, so that they can answer reads.',
  requests_per_peer: 'Requests to another controller that are queued or have no response yet.',
  connections: 'Connections in all protocols. At the limit, the user or address that has the most loses idle ones.',
  connection_bytes:
    'Bytes of unfinished requests and unread responses. At the limit, the user or address that holds the most loses connections.',
  kafka_connections:
    "Connections by Kafka's protocol. At the limit, the user or address that has the most loses idle ones.",
  http_connections:
    'Connections of browsers, Prometheus and probes. At the limit, the user or address that has the most loses idle ones.',
  event_streams: 'Open pages of the console. At the limit, the user or address that has the most loses one.',
  http_logins: 'HTTP requests whose passwords are being checked, at most four for each address. Further ones wait.',
  raft_streams: 'Streams from other controllers. At the limit, the address that has the most loses one.',
  raft_requests_per_stream:
    'Requests on one such stream whose response is not delivered yet. At the limit, the stream is closed.',
  command_streams: 'Streams of commands from clients. At the limit, the user or address that has the most loses one.',
  commands_per_stream: 'Commands without a response on one such stream.',
  answer_bytes_per_stream:
    'Bytes of responses on one such stream that the client has not read. Further reads are rejected.',
  unary_calls: 'Unary gRPC calls without a response. Only the user or address that has the most is rejected.',
  unary_answer_bytes:
    'Bytes of responses to unary calls that clients have not read. Further reads of those who have the most are rejected.',
  health_watchers:
    "Clients that watch a controller's health by gRPC. At the limit, the user or address that has the most loses one.",
} as const;
