/** Requests that are not sent in a stream of commands, but as single gRPC calls. */

import { assertNever } from '../base/assert.ts';
import type { Failure } from '../base/error.ts';
import { ADMIN_SERVICE } from '../net/channel/service-definitions.ts';
import type { CallFailure } from '../net/channel/status.ts';
import { type AuditLogDescription, type AuditQuery, auditFilter, auditLogDescription } from '../schema/audit.ts';
import { declarationOf, type ReadCommand, type ReadKind, type Replies } from '../schema/commands/commands.ts';
import {
  type ControllerDescription,
  controllerDescription,
  type ElectionHistory,
  electionHistory,
  leadershipTransfer,
  type QuorumDescription,
  quorumDescription,
} from '../schema/descriptions.ts';
import { type NodeDescription, type NodeQuery, nodeDescription, nodeQuery } from '../schema/node-description.ts';
import { changeVoters, describeQuorum, transferLeadership } from '../schema/quorum-requests.ts';
import type { AdminReplies, AdminRequest, QuorumRequest } from './core/admin-events.ts';
import { unknownOutcome } from './core/request-effects.ts';

export interface SingleCall<T> {
  readonly method: (typeof ADMIN_SERVICE)[keyof typeof ADMIN_SERVICE];
  readonly bytes: Uint8Array;
  readonly read: (response: Uint8Array) => T;
}

const NOTHING = new Uint8Array(0);

export const DESCRIBE_CLUSTER: SingleCall<ControllerDescription> = {
  method: ADMIN_SERVICE.DescribeCluster,
  bytes: NOTHING,
  read: controllerDescription.decode,
};

export const DESCRIBE_ELECTION_HISTORY: SingleCall<ElectionHistory> = {
  method: ADMIN_SERVICE.DescribeElectionHistory,
  bytes: NOTHING,
  read: electionHistory.decode,
};

/** Throws QuorateError (INVALID_REQUEST) for a value that cannot be encoded. */
export function auditLogCall(filter: AuditQuery): SingleCall<AuditLogDescription> {
  return {
    method: ADMIN_SERVICE.DescribeAuditLog,
    bytes: auditFilter.encode(filter),
    read: auditLogDescription.decode,
  };
}

export function nodeCall(query: NodeQuery): SingleCall<NodeDescription> {
  return { method: ADMIN_SERVICE.DescribeNode, bytes: nodeQuery.encode(query), read: nodeDescription.decode };
}

/** Asks one controller what it knows about the quorum, even without a leader. */
export const DESCRIBE_QUORUM_LOCALLY: SingleCall<QuorumDescription> = {
  method: ADMIN_SERVICE.DescribeQuorum,
  bytes: describeQuorum.encode({ consistency: 'local' }),
  read: quorumDescription.decode,
};

/** A read that any controller can serve. Throws QuorateError (INVALID_REQUEST) for a value that cannot be encoded. */
export function localRead(command: ReadCommand): SingleCall<Replies[ReadKind]> {
  const { request, reply } = declarationOf(command.kind);
  return {
    method: ADMIN_SERVICE[command.kind],
    bytes: request.encode(command),
    read: (response) => reply.decode(response) as Replies[ReadKind],
  };
}

/** Whether the request is about the quorum, and so not a command of the stream. */
export function isQuorumRequest(request: AdminRequest): request is QuorumRequest {
  return ['DescribeQuorum', 'ChangeVoters', 'TransferLeadership'].includes(request.kind);
}

export function quorumCall(request: QuorumRequest): SingleCall<AdminReplies[QuorumRequest['kind']]> {
  const method = ADMIN_SERVICE[request.kind];
  switch (request.kind) {
    case 'DescribeQuorum':
      return { method, bytes: NOTHING, read: quorumDescription.decode };
    case 'ChangeVoters':
      return { method, bytes: changeVoters.encode(request), read: () => ({ kind: 'done' }) };
    case 'TransferLeadership':
      return { method, bytes: transferLeadership.encode(request), read: leadershipTransfer.decode };
    default:
      return assertNever(request);
  }
}

/**
 * The failure of a call. If the connection failed, the request may have been carried out (invariant 5 of
 * `admin-core.ts`), unless the other side does not know the method.
 */
export function lostOrRefused(
  request: QuorumRequest,
  { failure: why, leader, fromController }: CallFailure,
): { readonly failure: Failure; readonly leader: CallFailure['leader'] } {
  const isCertain = fromController || why.code === 'UNSUPPORTED_VERSION';
  return { failure: isCertain ? why : unknownOutcome(request, why.message), leader };
}
