/** What the oracles know about a request and its result. */
import type { Failure } from '../../../src/base/error.ts';
import type { Reply } from '../../../src/schema/commands/commands.ts';
import type { Request } from './requests.ts';
import { type User, userText } from './users.ts';

/** A client at one process of a controller. */
export interface Visit {
  readonly user: User;
  readonly node: number;
  /** The end of the committed log when that process started. */
  readonly startOffset: number;
  /** The end of the committed records that it had applied when the client came. */
  readonly fromOffset: number;
}

export interface Call extends Visit {
  readonly request: Request;
}

/** `reply` null: the request was about the quorum, and has succeeded. */
export type Result = { readonly failure: Failure } | { readonly reply: Reply | null };

export function isDenial({ code }: Failure): boolean {
  return code.endsWith('_AUTHORIZATION_FAILED');
}

const WITHOUT_VERDICT: readonly Failure['code'][] = [
  'NOT_CONTROLLER',
  'OUTCOME_UNKNOWN',
  'REQUEST_TIMED_OUT',
  'SHUTTING_DOWN',
];

/** Whether the client must try again, and has learned nothing about its rights. */
export function isRetry(result: Result): boolean {
  return 'failure' in result && WITHOUT_VERDICT.includes(result.failure.code);
}

export function callText({ user, node, request }: Call): string {
  return `${JSON.stringify(request).slice(0, 300)} of ${userText(user)} at controller ${node}`;
}
