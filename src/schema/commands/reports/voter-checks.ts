/** Whether each node could open a new connection, with its login, to each voter. It needs one after a fail-over. */
import { enumOf, nodeId, optional, repeated, string } from '../../fields.ts';
import { message } from '../../message.ts';

/** A voter for a node to connect to. */
export interface VoterTarget {
  readonly voterId: number;
  /** The id of the voter's run. A failure counts only for the same one. */
  readonly runId: string;
  /** host:port. */
  readonly address: string;
}

/** LOGIN: the voter has rejected the login. CLOSED: it has closed the connection without giving a reason. */
export type ConnectFailureCause = 'TIMEOUT' | 'REFUSED' | 'TLS' | 'LOGIN' | 'CLOSED' | 'OTHER';

/** Why a new connection has failed. */
export interface ConnectFailure {
  readonly cause: ConnectFailureCause;
  /** The text of the error. */
  readonly detail: string;
}

/** A voter to which a node has failed to connect several times in a row, and the last of those failures. */
export interface VoterFailure extends VoterTarget, ConnectFailure {}

/** The part of a node's report that is about new connections to the voters. */
export interface VoterReport {
  /** The name of the controllers' listener that the node's broker uses; null: the node has a controller. */
  readonly listenerName: string | null;
  readonly failures: readonly VoterFailure[];
}

/** A running voter, and the nodes that cannot connect to it for the same cause. `detail` is from the first of them. */
export interface UnreachableVoter extends ConnectFailure {
  readonly voterId: number;
  /** host:port. */
  readonly address: string;
  /** In ascending order. */
  readonly nodeIds: readonly number[];
}

const connectFailureCause = enumOf<ConnectFailureCause>(
  { TIMEOUT: 1, REFUSED: 2, TLS: 3, LOGIN: 4, CLOSED: 5, OTHER: 6 },
  { noun: 'cause' },
);

const TARGET_FIELDS = { voterId: [1, nodeId], runId: [2, string], address: [3, string] } as const;

export const voterTarget = message<VoterTarget>(TARGET_FIELDS);

const voterFailure = message<VoterFailure>({ ...TARGET_FIELDS, cause: [4, connectFailureCause], detail: [5, string] });

export const voterReport = message<VoterReport>({
  listenerName: [1, optional(string)],
  failures: [2, repeated(voterFailure)],
});

export const unreachableVoter = message<UnreachableVoter>({
  voterId: [1, nodeId],
  address: [2, string],
  nodeIds: [3, repeated(nodeId)],
  cause: [4, connectFailureCause],
  detail: [5, string],
});
