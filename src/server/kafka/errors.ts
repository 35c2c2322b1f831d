/**
 * Converts our errors to Kafka's. Codes below 1000 are Kafka's own; the others become errors that a Kafka broker or
 * client can handle.
 */
import { ERROR_NUMBERS, type ErrorCode, type Failure } from '../../base/error.ts';

/** The first number that Kafka does not know. */
const OWN_CODES = 1000;

const SUBSTITUTES: Readonly<Partial<Record<ErrorCode, ErrorCode>>> = {
  // As in KRaft: the client looks for the leader and sends the request again.
  OUTCOME_UNKNOWN: 'NOT_CONTROLLER',
  SHUTTING_DOWN: 'NOT_CONTROLLER',
  OVERLOADED: 'REQUEST_TIMED_OUT',
  UNCOMMITTED_TAIL_FULL: 'REQUEST_TIMED_OUT',
  RECORD_TOO_LARGE: 'POLICY_VIOLATION',
  MESSAGE_TOO_LARGE: 'POLICY_VIOLATION',
  NO_SPACE: 'KAFKA_STORAGE_ERROR',
  WRONG_BROKER_KIND: 'INVALID_REGISTRATION',
  UNSAFE_VOTER_CHANGE: 'INVALID_REQUEST',
  INVALID_ARGUMENT: 'INVALID_REQUEST',
  MALFORMED_MESSAGE: 'INVALID_REQUEST',
};

/** Kafka's number for a failure; 0 if there is none. */
export function kafkaError(failure: Failure | null): number {
  if (failure === null) return ERROR_NUMBERS.NONE;
  const number = ERROR_NUMBERS[failure.code];
  return number < OWN_CODES ? number : ERROR_NUMBERS[SUBSTITUTES[failure.code] ?? 'UNKNOWN_SERVER_ERROR'];
}

/** The error fields that most answers have for a topic, a partition or a resource. */
export function problemOf(failure: Failure | null): {
  readonly errorCode: number;
  readonly errorMessage: string | null;
} {
  if (failure === null || failure.code === 'NONE') return { errorCode: ERROR_NUMBERS.NONE, errorMessage: null };
  return { errorCode: kafkaError(failure), errorMessage: failure.message };
}
