/** Messages that are part of several others: endpoints, positions, leaders, errors. */

import type { Failure } from '../base/error.ts';
import type { Epoch, OffsetAndEpoch } from '../base/ids.ts';
import type { Endpoint } from '../raft/membership/voters.ts';
import { toFailure, toWireError, WIRE_ERROR } from './failures.ts';
import { epoch, limitedString, nodeId, offset, optional, port, repeated } from './fields.ts';
import { message } from './message.ts';

/**
 * A node has only a few listeners. They are stored in the log with the voters, and sent with every hint about the
 * leader.
 */
const MAX_ENDPOINTS = 16;
/** The maximum length of a host name. */
const endpointText = limitedString(255);

export const endpoints = repeated(
  message<Endpoint>({ name: [1, endpointText], host: [2, endpointText], port: [3, port] }),
  MAX_ENDPOINTS,
);

export const position = message<OffsetAndEpoch>({ offset: [1, offset], epoch: [2, epoch] });

/** The leader of the quorum, and how to reach it. */
export interface LeaderAddress {
  readonly id: number;
  /** The epoch in which it leads. */
  readonly epoch: Epoch;
  readonly endpoints: readonly Endpoint[];
}

export const leaderAddress = message<LeaderAddress>({ id: [1, nodeId], epoch: [2, epoch], endpoints: [3, endpoints] });

/** An encoded error with the leader, for NOT_CONTROLLER. */
export const errorWithLeader = message({ ...WIRE_ERROR, leader: [4, optional(leaderAddress)] });

/** An error with its leader, for the trailers of a failed call. */
export function encodeError(problem: Failure, leader: LeaderAddress | null): Uint8Array {
  return errorWithLeader.encode({ ...toWireError(problem), leader });
}

export function decodeError(bytes: Uint8Array): { readonly failure: Failure; readonly leader: LeaderAddress | null } {
  const error = errorWithLeader.decode(bytes);
  return { failure: toFailure(error), leader: error.leader };
}
