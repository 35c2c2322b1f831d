/** The result of one check of a node. */
import { type ErrorCode, QuorateError } from '../../base/error.ts';

export interface Finding {
  /** Stable name of the check. */
  readonly check: string;
  readonly status: 'ok' | 'warning' | 'problem';
  /** The result, and what to do if there is a problem. */
  readonly message: string;
  /** The error with which this problem ends a start. Default: INVALID_ARGUMENT. */
  readonly code?: ErrorCode;
}

export function ok(check: string, message: string): Finding {
  return { check, status: 'ok', message };
}

/** The node works, but this may be a mistake. */
export function warning(check: string, message: string): Finding {
  return { check, status: 'warning', message };
}

/** The node will not start, or not work well. */
export function problem(check: string, message: string, code?: ErrorCode): Finding {
  return { check, status: 'problem', message, ...(code !== undefined && { code }) };
}

/** The findings of `work`, or the QuorateError that it throws as a problem. */
export function orProblem(check: string, work: () => readonly Finding[]): readonly Finding[] {
  try {
    return work();
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    return thrown.message.split('\n').map((line) => problem(check, line, thrown.code));
  }
}
