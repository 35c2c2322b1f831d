/** JSON answers, and the HTTP status for each error. */

import { type ErrorCode, messageOf, QuorateError } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import type { HttpResponse } from './http-route.ts';

const JSON_TYPE = 'application/json; charset=utf-8';

/** Errors that are not caused by the request become 503: a retry may succeed. */
const STATUS: Partial<Record<ErrorCode, number>> = {
  INVALID_ARGUMENT: 400,
  CLUSTER_AUTHORIZATION_FAILED: 403,
  TOPIC_AUTHORIZATION_FAILED: 403,
  GROUP_AUTHORIZATION_FAILED: 403,
  RESOURCE_NOT_FOUND: 404,
  UNKNOWN_TOPIC_OR_PARTITION: 404,
  BROKER_ID_NOT_REGISTERED: 404,
  TOPIC_ALREADY_EXISTS: 409,
  READ_ONLY: 409,
  OVERLOADED: 503,
  UNREACHABLE: 503,
  NOT_CONTROLLER: 503,
  SHUTTING_DOWN: 503,
  REQUEST_TIMED_OUT: 504,
  OUTCOME_UNKNOWN: 504,
};

export function json(value: unknown, status: number = 200): HttpResponse {
  return { status, type: JSON_TYPE, body: JSON.stringify(value) };
}

export function refusal(code: string, message: string, status: number): HttpResponse {
  return json({ code, message }, status);
}

export function nothingAt(path: string): HttpResponse {
  return refusal('INVALID_ARGUMENT', `there is nothing at ${path}`, 404);
}

/** The response to an error of a route; null: it is not a typed failure, and so a bug. */
export function failureResponse(thrown: unknown): HttpResponse | null {
  if (!(thrown instanceof QuorateError)) return null;
  return refusal(thrown.code, messageOf(thrown), STATUS[thrown.code] ?? 422);
}

/** Logs a bug in the code that serves `path`. */
export function logFault(log: Log, path: string | undefined, thrown: unknown): void {
  log('error', 'http-failed', {
    path,
    reason: messageOf(thrown),
    stack: thrown instanceof Error ? thrown.stack : null,
  });
}
