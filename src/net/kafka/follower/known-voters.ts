/** The voters of Kafka's quorum as a follower knows them: those of its log, or else those that it was given. */
import type { NodeId } from '../../../base/ids.ts';
import { ZERO_UUID } from '../../../base/uuid.ts';
import { type Endpoint, matches, type ReplicaKey, type Voter } from '../../../raft/membership/voters.ts';
import type { Peer, PeerAddress } from './events.ts';

export interface KnownVoter extends ReplicaKey {
  /** null: it has no endpoint. */
  readonly address: PeerAddress | null;
}

/** The address of the listener with this name, or else of the first. */
export function addressAmong(endpoints: readonly Endpoint[], listenerName: string | null): PeerAddress | null {
  const endpoint = endpoints.find(({ name }) => name === listenerName) ?? endpoints[0];
  return endpoint === undefined ? null : { host: endpoint.host, port: endpoint.port };
}

export function knownVoters(
  inLog: readonly Voter[] | null,
  given: readonly Peer[],
  listenerName: string | null,
): readonly KnownVoter[] {
  if (inLog === null) return given.map(({ id, address }) => ({ id, directoryId: null, address }));
  return inLog.map(({ id, directoryId, endpoints }) => ({
    id,
    directoryId: directoryId === ZERO_UUID ? null : directoryId,
    address: addressAmong(endpoints, listenerName),
  }));
}

/** Those that have an address. */
export function peersOf(voters: readonly KnownVoter[], without: NodeId | null = null): Peer[] {
  return voters.flatMap(({ id, address }) => (address === null || id === without ? [] : [{ id, address }]));
}

/** A new address, or a directory id that was not known before, makes no other voter. */
export function areSameVoters(before: readonly KnownVoter[], now: readonly KnownVoter[]): boolean {
  return before.length === now.length && before.every((key) => now.some((voter) => matches(key, voter)));
}
