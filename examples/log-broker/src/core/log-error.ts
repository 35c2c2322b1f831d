/** The errors of the log broker: a closed list of codes, with Kafka's names where Kafka has them. */
export type LogErrorCode =
  | 'UNKNOWN_TOPIC_OR_PARTITION'
  /** The routing is stale: ask the partition's leader. */
  | 'NOT_LEADER_OR_FOLLOWER'
  /** The caller's leader epoch is stale: wait for newer metadata. */
  | 'FENCED_LEADER_EPOCH'
  /** The caller knows a newer leader epoch than this broker: ask again in a moment. */
  | 'UNKNOWN_LEADER_EPOCH'
  /** The broker has restarted, and has pulled with a newer epoch since. */
  | 'STALE_BROKER_EPOCH'
  /** There are fewer in-sync replicas than min.insync.replicas. */
  | 'NOT_ENOUGH_REPLICAS'
  | 'NOT_ENOUGH_REPLICAS_AFTER_APPEND'
  | 'OFFSET_OUT_OF_RANGE'
  | 'MESSAGE_TOO_LARGE'
  | 'INVALID_REQUEST'
  /** Too many requests are waiting. */
  | 'OVERLOADED'
  | 'REQUEST_TIMED_OUT'
  /** The address cannot be reached. */
  | 'UNREACHABLE'
  /** Bytes on disk or on the wire are not what was written. */
  | 'CORRUPT';

/** An error as a value. */
export interface LogFailure {
  readonly code: LogErrorCode;
  readonly message: string;
  /** For a produce request: its messages may be in the log and may become visible. false: they never will. */
  readonly maybeAppended: boolean;
}

/** An error to throw. */
export class LogError extends Error implements LogFailure {
  override readonly name = 'LogError';
  readonly code: LogErrorCode;
  readonly maybeAppended: boolean;

  constructor(code: LogErrorCode, message: string, maybeAppended = false) {
    super(message);
    this.code = code;
    this.maybeAppended = maybeAppended;
  }
}

export function logFailure(code: LogErrorCode, message: string, maybeAppended = false): LogFailure {
  return { code, message, maybeAppended };
}
