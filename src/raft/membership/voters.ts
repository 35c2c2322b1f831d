/** Voters are identified by (id, directory id), and have named endpoints and a kraft.version range, as in KIP-853. */
import type { NodeId } from '../../base/ids.ts';
import type { Uuid } from '../../base/uuid.ts';

/** The address of one listener of a node. */
export interface Endpoint {
  /** The listener's name, upper case: `QUORATE` (gRPC), `CONTROLLER` (Kafka). */
  readonly name: string;
  readonly host: string;
  readonly port: number;
}

/** Whether other nodes could connect: there are endpoints, and each has a host and a port. */
export function isReachable(endpoints: readonly Endpoint[]): boolean {
  return endpoints.length > 0 && endpoints.every(({ host, port }) => host !== '' && port > 0);
}

/** The `host:port` that other controllers connect to; empty: there is none. */
export function peerAddressOf(endpoints: readonly Endpoint[]): string {
  const endpoint = endpoints.find(({ name }) => name === 'QUORATE');
  return endpoint === undefined ? '' : `${endpoint.host}:${endpoint.port}`;
}

/** A replica of the metadata log. The same id with another directory id is another replica. */
export interface ReplicaKey {
  readonly id: NodeId;
  /** null: not known yet (the voter was formatted without directory ids). Matches any directory. */
  readonly directoryId: Uuid | null;
}

/** How many removed voters are remembered, newest first: a limit in case voters are changed all the time. */
export const MAX_REMOVED = 100;

/** The levels of kraft.version that a voter supports. */
export interface VersionRange {
  /** The lowest level of kraft.version that it supports. */
  readonly min: number;
  readonly max: number;
}

/** The levels that this release supports. */
export const SUPPORTED_KRAFT_VERSIONS: VersionRange = { min: 0, max: 1 };

/** A controller that takes part in elections and commits. */
export interface Voter extends ReplicaKey {
  readonly endpoints: readonly Endpoint[];
  readonly kraftVersion: VersionRange;
}

/** The current voters, in ascending order of id. */
export type VoterSet = readonly Voter[];

/** Whether `key` stands for this replica. A key without a directory id matches any directory. */
export function matches(key: ReplicaKey, { id, directoryId }: ReplicaKey): boolean {
  return key.id === id && (key.directoryId === null || key.directoryId === directoryId);
}

/** The voter with this id, whatever its directory. */
export function voterWithId(voters: VoterSet, id: NodeId): Voter | undefined {
  return voters.find((voter) => voter.id === id);
}

/** Whether `replica` is a voter. */
export function isVoterIn(voters: VoterSet, replica: { readonly id: NodeId; readonly directoryId: Uuid }): boolean {
  const voter = voterWithId(voters, replica.id);
  return voter !== undefined && matches(voter, replica);
}

/** Whether both have the same endpoints, in any order. */
export function sameEndpoints(a: readonly Endpoint[], b: readonly Endpoint[]): boolean {
  const has = (endpoint: Endpoint): boolean =>
    b.some((other) => other.name === endpoint.name && other.host === endpoint.host && other.port === endpoint.port);
  return a.length === b.length && a.every(has);
}

/** The id and directory of a voter. */
export function keyOf(voter: ReplicaKey): ReplicaKey {
  return { id: voter.id, directoryId: voter.directoryId };
}

/** Whether the voters are known, each with its directory. A leader records that when the voter first fetches. */
export function areAllRecorded(voters: readonly ReplicaKey[]): boolean {
  return voters.length > 0 && voters.every(({ directoryId }) => directoryId !== null);
}
