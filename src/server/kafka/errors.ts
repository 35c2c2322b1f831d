/** Converts our errors to Kafka's. Codes below 1000 are Kafka's own; the others become errors that a Kafka broker or client can handle. */
import { ERROR_NUMBERS, type ErrorCode, type Failure } from '../../base/error.ts';

/** The first number that Kafka does not know. */
const OWN_CODES = 1000;

/** Kafka's number for a failure; 0 if there is none. */
export function kafkaError(failure: Failure | null): number {
  if (failure === null) return ERROR_NUMBERS.NONE;
  const number = ERROR_NUMBERS[failure.code];
  return number < OWN_CODES ? number : ERROR_NUMBERS[standIn(failure.code)];
}

function standIn(code: ErrorCode): ErrorCode {
  switch (code) {
    // As in KRaft: the client looks for the leader and sends the request again.
    case 'OUTCOME_UNKNOWN':
    case 'SHUTTING_DOWN':
      return 'NOT_CONTROLLER';
    case 'OVERLOADED':
    case 'UNCOMMITTED_TAIL_FULL':
      return 'REQUEST_TIMED_OUT';
    case 'RECORD_TOO_LARGE':
    case 'MESSAGE_TOO_LARGE':
      return 'POLICY_VIOLATION';
    case 'NO_SPACE':
      return 'KAFKA_STORAGE_ERROR';
    case 'WRONG_BROKER_KIND':
      return 'INVALID_REGISTRATION';
    case 'UNSAFE_VOTER_CHANGE':
    case 'INVALID_ARGUMENT':
    case 'MALFORMED_MESSAGE':
      return 'INVALID_REQUEST';
    default:
      return 'UNKNOWN_SERVER_ERROR';
  }
}

/** The error fields that most answers have for a topic, a partition or a resource. */
export function problemOf(failure: Failure | null): {
  readonly errorCode: number;
  readonly errorMessage: string | null;
} {
  if (failure === null || failure.code === 'NONE') return { errorCode: ERROR_NUMBERS.NONE, errorMessage: null };
  return { errorCode: kafkaError(failure), errorMessage: failure.message };
}
