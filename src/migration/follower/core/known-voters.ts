/** The voters of Kafka's quorum as a follower knows them: the newest of its log, or else those that it was given. */
import type { NodeId } from '../../../base/ids.ts';
import { ZERO_UUID } from '../../../base/uuid.ts';
import { type Endpoint, matches, type ReplicaKey, type Voter } from '../../../raft/membership/voters.ts';
import type { FollowerConfig, Peer, PeerAddress } from './events.ts';
import { addressKey } from './leader-search.ts';

interface KnownVoter extends ReplicaKey {
  /** null: it has no endpoint. */
  readonly address: PeerAddress | null;
}

/** The address of the listener with this name, or else of the first. */
export function addressAmong(endpoints: readonly Endpoint[], listenerName: string | null): PeerAddress | null {
  const endpoint = endpoints.find(({ name }) => name === listenerName) ?? endpoints[0];
  return endpoint === undefined ? null : { host: endpoint.host, port: endpoint.port };
}

export class KnownVoters {
  readonly #config: FollowerConfig;
  readonly #inLog: () => readonly Voter[] | null;
  /** A follower that begins without voters compares with those that it has when it has first caught up. */
  #first: readonly KnownVoter[];
  /** They count while the log names none. */
  given: readonly Peer[];

  constructor(config: FollowerConfig, inLog: () => readonly Voter[] | null) {
    this.#config = config;
    this.#inLog = inLog;
    this.given = config.voters;
    this.#first = this.#all;
  }

  /** Those that have an address. */
  get peers(): readonly Peer[] {
    return this.#all.flatMap(({ id, address }) => (address === null ? [] : [{ id, address }]));
  }

  get otherPeers(): readonly Peer[] {
    return this.peers.filter(({ id }) => id !== this.#config.self?.id);
  }

  get otherIds(): readonly NodeId[] {
    return this.#all.flatMap(({ id }) => (id === this.#config.self?.id ? [] : [id]));
  }

  get includeSelf(): boolean {
    const { self } = this.#config;
    return self !== null && this.#all.some((voter) => matches(voter, self));
  }

  /** A new address, or a directory id that was not known before, makes no other voter. */
  get haveChanged(): boolean {
    const [first, all] = [this.#first, this.#all];
    const areSame = first.length === all.length && first.every((key) => all.some((voter) => matches(key, voter)));
    return first.length > 0 && !areSame;
  }

  /** Where a leader may be found: the voters and the bootstrap servers, without this node. */
  get addresses(): readonly PeerAddress[] {
    const { peers } = this;
    const all = [...peers.map(({ address }) => address), ...this.#config.bootstrapServers];
    const byKey = new Map(all.map((address) => [addressKey(address), address]));
    for (const { id, address } of peers) if (id === this.#config.self?.id) byKey.delete(addressKey(address));
    return [...byKey.values()];
  }

  /** null also for this node. */
  addressOf(id: NodeId | null): PeerAddress | null {
    return this.otherPeers.find((peer) => peer.id === id)?.address ?? null;
  }

  noteCaughtUp(): void {
    if (this.#first.length === 0) this.#first = this.#all;
  }

  get #all(): readonly KnownVoter[] {
    const inLog = this.#inLog();
    if (inLog === null) return this.given.map(({ id, address }) => ({ id, directoryId: null, address }));
    return inLog.map(({ id, directoryId, endpoints }) => ({
      id,
      directoryId: directoryId === ZERO_UUID ? null : directoryId,
      address: addressAmong(endpoints, this.#config.listenerName),
    }));
  }
}
