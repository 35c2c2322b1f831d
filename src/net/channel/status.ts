/** Failures as gRPC statuses: a standard code, with the error's name and details in the trailers. */
import { Metadata, type ServiceError, status as Status } from '@grpc/grpc-js';
import { type ErrorCode, type Failure, failure, QuorateError } from '../../base/error.ts';
import type { LeaderAddress } from '../../schema/descriptions.ts';
import { decodeError, encodeError } from '../../schema/shared.ts';

/** Trailer: the error's name, e.g. `NOT_CONTROLLER`. */
export const ERROR_NAME_TRAILER = 'quorate-error';
/** Trailer: an encoded `quorate.v1.Error`. */
export const ERROR_TRAILER = 'quorate-error-bin';

/** Longer texts are cut: clients limit the size of headers and trailers. */
const MAX_DETAIL_LENGTH = 1000;

/** All other errors depend on the state of the cluster, like NOT_CONTROLLER: their status is FAILED_PRECONDITION. */
const STATUSES: Readonly<Partial<Record<ErrorCode, Status>>> = {
  UNKNOWN_SERVER_ERROR: Status.INTERNAL,
  UNKNOWN_TOPIC_OR_PARTITION: Status.NOT_FOUND,
  UNKNOWN_TOPIC_ID: Status.NOT_FOUND,
  BROKER_ID_NOT_REGISTERED: Status.NOT_FOUND,
  SNAPSHOT_NOT_FOUND: Status.NOT_FOUND,
  VOTER_NOT_FOUND: Status.NOT_FOUND,
  TOPIC_ALREADY_EXISTS: Status.ALREADY_EXISTS,
  DUPLICATE_BROKER_REGISTRATION: Status.ALREADY_EXISTS,
  DUPLICATE_VOTER: Status.ALREADY_EXISTS,
  REQUEST_TIMED_OUT: Status.DEADLINE_EXCEEDED,
  INVALID_TOPIC_EXCEPTION: Status.INVALID_ARGUMENT,
  INVALID_PARTITIONS: Status.INVALID_ARGUMENT,
  INVALID_REPLICATION_FACTOR: Status.INVALID_ARGUMENT,
  INVALID_REPLICA_ASSIGNMENT: Status.INVALID_ARGUMENT,
  INVALID_CONFIG: Status.INVALID_ARGUMENT,
  INVALID_REQUEST: Status.INVALID_ARGUMENT,
  INVALID_ARGUMENT: Status.INVALID_ARGUMENT,
  INVALID_REGISTRATION: Status.INVALID_ARGUMENT,
  MALFORMED_MESSAGE: Status.INVALID_ARGUMENT,
  POSITION_OUT_OF_RANGE: Status.OUT_OF_RANGE,
  TOPIC_AUTHORIZATION_FAILED: Status.PERMISSION_DENIED,
  GROUP_AUTHORIZATION_FAILED: Status.PERMISSION_DENIED,
  THROTTLING_QUOTA_EXCEEDED: Status.RESOURCE_EXHAUSTED,
  CLUSTER_AUTHORIZATION_FAILED: Status.PERMISSION_DENIED,
  UNSUPPORTED_VERSION: Status.UNIMPLEMENTED,
  KAFKA_STORAGE_ERROR: Status.INTERNAL,
  CORRUPT: Status.DATA_LOSS,
  OUTCOME_UNKNOWN: Status.UNKNOWN,
  OVERLOADED: Status.RESOURCE_EXHAUSTED,
  RECORD_TOO_LARGE: Status.RESOURCE_EXHAUSTED,
  MESSAGE_TOO_LARGE: Status.RESOURCE_EXHAUSTED,
  UNCOMMITTED_TAIL_FULL: Status.RESOURCE_EXHAUSTED,
  NO_SPACE: Status.RESOURCE_EXHAUSTED,
  SHUTTING_DOWN: Status.UNAVAILABLE,
  UNREACHABLE: Status.UNAVAILABLE,
  BROKER_NOT_AVAILABLE: Status.UNAVAILABLE,
};

/** The errors for statuses that come from gRPC itself. */
const CODES: Readonly<Partial<Record<Status, ErrorCode>>> = {
  [Status.UNAVAILABLE]: 'UNREACHABLE',
  [Status.DEADLINE_EXCEEDED]: 'REQUEST_TIMED_OUT',
  [Status.RESOURCE_EXHAUSTED]: 'MESSAGE_TOO_LARGE',
  [Status.UNIMPLEMENTED]: 'UNSUPPORTED_VERSION',
};

/** The end of a call that failed as a whole. */
export interface FailedCall {
  readonly code: Status;
  readonly details: string;
  readonly metadata: Metadata;
}

/** Builds the end of a call that failed. */
export function failedCall(problem: Failure, leader: LeaderAddress | null = null): FailedCall {
  const message = presentable(problem.message);
  const metadata = new Metadata();
  metadata.set(ERROR_NAME_TRAILER, problem.code);
  metadata.set(ERROR_TRAILER, Buffer.from(encodeError(failure(problem.code, message), leader)));
  return {
    code: STATUSES[problem.code] ?? Status.FAILED_PRECONDITION,
    details: `${problem.code}: ${message}`,
    metadata,
  };
}

/**
 * Makes a text valid for a header: replaces half surrogate pairs, which hostile text may contain, and limits the
 * length.
 */
export function presentable(message: string): string {
  const whole = message.replace(/\p{Surrogate}/gu, '\ufffd');
  return whole.length <= MAX_DETAIL_LENGTH
    ? whole
    : `${whole.slice(0, MAX_DETAIL_LENGTH).replace(/\p{Surrogate}$/u, '')}…`;
}

/** What a client needs to know about a failed call. */
export interface CallFailure {
  readonly failure: Failure;
  readonly leader: LeaderAddress | null;
  /**
   * True if a controller sent the error. False if the connection failed: then it is not known whether the call arrived.
   */
  readonly fromController: boolean;
}

/** Reads the error of a call. If it never reached a Quorate server, the code follows from the gRPC status. */
export function callFailureOf(error: ServiceError): CallFailure {
  const [encoded] = error.metadata?.get(ERROR_TRAILER) ?? [];
  if (encoded instanceof Uint8Array) {
    try {
      return { ...decodeError(encoded), fromController: true };
    } catch (thrown) {
      if (!(thrown instanceof QuorateError)) throw thrown;
      return { failure: failure(thrown.code, thrown.message), leader: null, fromController: true };
    }
  }
  const problem = failure(CODES[error.code] ?? 'UNKNOWN_SERVER_ERROR', wordsOf(error) || error.message);
  return { failure: problem, leader: null, fromController: false };
}

/** The error message without the text that grpc-js adds. */
export function wordsOf({ details }: ServiceError): string {
  return details
    .replace(/^No connection established\. Last error: (\w*Error: )?/, '')
    .replace(/\.? Resolution note:\s*$/, '')
    .replace(/ \(\d{4}-\d\d-\d\dT[\d:.]+Z\)\.?$/, '');
}
