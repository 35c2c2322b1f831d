/** Whether a request changes the cluster, and whether it may be repeated. */
import { type Failure, failure } from '../../base/error.ts';
import { COMMANDS } from '../../schema/commands/commands.ts';
import type { AdminReply, AdminRequest } from './admin-events.ts';

/** Whether the request is only checked, and changes nothing. */
function isTrial(request: AdminRequest): boolean {
  if (request.kind === 'PreviewChange' || request.kind === 'ListKeptTopics') return true;
  return ('validateOnly' in request && request.validateOnly) || ('dryRun' in request && request.dryRun);
}

/** Whether the request is a read, which any controller that follows the leader can answer. */
export function isQuery(request: AdminRequest): boolean {
  return request.kind in COMMANDS && COMMANDS[request.kind as keyof typeof COMMANDS].isQuery;
}

/** Whether the request may change something. */
export function hasEffects(request: AdminRequest): boolean {
  return !isQuery(request) && request.kind !== 'DescribeQuorum' && !isTrial(request);
}

/** Whether the result of two executions is the same as of one, including the reply, whatever others did in between. */
export function isIdempotent(request: AdminRequest): boolean {
  const isRepeatable = request.kind in COMMANDS && COMMANDS[request.kind as keyof typeof COMMANDS].isRepeatable;
  return isRepeatable || !hasEffects(request);
}

/** The failure of a request whose response was lost. */
export function unknownOutcome(request: AdminRequest, why: string): Failure {
  return failure(
    'OUTCOME_UNKNOWN',
    `${request.kind} may or may not have been applied (${why}); check before you repeat it`,
  );
}

/** The failure for a reply that belongs to another kind of command, which no caller could read; null: it fits. */
export function misfitReply(request: AdminRequest, reply: AdminReply): Failure | null {
  // Replies about the quorum come from calls of their own, and do not repeat the kind of the request.
  if (!('kind' in reply) || reply.kind === 'done' || reply.kind === request.kind) return null;
  const why = `got a ${reply.kind} response to a ${request.kind} request`;
  return hasEffects(request) ? unknownOutcome(request, why) : failure('MALFORMED_MESSAGE', why);
}
