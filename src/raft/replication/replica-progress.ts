/**
 * How far each replica is, according to its fetches from this leader in this epoch.
 *
 * Invariants:
 * 1. A voter without a recorded directory id is bound to the first directory that fetches with its id. So two disks
 *    never count as one voter.
 */
import type { NodeId, Offset } from '../../base/ids.ts';
import type { Uuid } from '../../base/uuid.ts';
import { type Endpoint, type Voter, type VoterSet, voterWithId } from '../membership/voters.ts';
import type { RaftOptions } from '../options.ts';
import { Streak } from '../streak.ts';

/** The process that a leader serves as this replica. */
export interface Incarnation {
  readonly id: Uuid;
  /** When it last sent a fetch. A parked fetch is never older than a fetch timeout. */
  heardMs: number;
}

/** A replica as the leader sees it. */
export interface ReplicaProgress {
  readonly id: NodeId;
  readonly directoryId: Uuid;
  /** The end of what it has acknowledged; null: no valid fetch yet. */
  endOffset: Offset | null;
  readonly firstFetchMs: number;
  lastFetchMs: number;
  /** When it last had the whole log; null: never. */
  lastCaughtUpMs: number | null;
  /** The end of the leader's log at the replica's last valid fetch. */
  leaderEndAtLastFetch: Offset | null;
  endpoints: readonly Endpoint[];
  /** The process that is served as this replica; null: a former release, which sends no incarnation id. */
  incarnation: Incarnation | null;
  /** How long other processes have been rejected. */
  readonly duplicates: Streak;
}

/** The key of a replica in maps. */
export function replicaName(id: NodeId, directoryId: Uuid): string {
  return `${id}/${directoryId}`;
}

export class ReplicaTable {
  readonly #replicas = new Map<string, ReplicaProgress>();
  readonly #boundDirectories = new Map<NodeId, Uuid>();
  readonly #maxObservers: number;
  readonly #observerSessionMs: number;
  readonly #fetchTimeoutMs: number;

  constructor(options: Pick<RaftOptions, 'maxObservers' | 'observerSessionMs' | 'fetchTimeoutMs'>) {
    this.#maxObservers = options.maxObservers;
    this.#observerSessionMs = options.observerSessionMs;
    this.#fetchTimeoutMs = options.fetchTimeoutMs;
  }

  /** Whether this replica counts as a voter. Binds a voter without a directory id to this directory (invariant 1). */
  claimVoter(voters: VoterSet, id: NodeId, directoryId: Uuid): boolean {
    const voter = voterWithId(voters, id);
    if (voter === undefined) return false;
    if (voter.directoryId !== null) return voter.directoryId === directoryId;
    const bound = this.#boundDirectories.get(id);
    if (bound === undefined) this.#boundDirectories.set(id, directoryId);
    return bound === undefined || bound === directoryId;
  }

  /** The replica's entry, created if necessary; null if there are too many observers. */
  contact(voters: VoterSet, id: NodeId, directoryId: Uuid, nowMs: number): ReplicaProgress | null {
    const name = replicaName(id, directoryId);
    const known = this.#replicas.get(name);
    if (known !== undefined) return known;
    if (!this.claimVoter(voters, id, directoryId) && this.#isFull(voters, nowMs)) return null;
    const fresh: ReplicaProgress = {
      id,
      directoryId,
      endOffset: null,
      firstFetchMs: nowMs,
      lastFetchMs: nowMs,
      lastCaughtUpMs: null,
      leaderEndAtLastFetch: null,
      endpoints: [],
      incarnation: null,
      duplicates: new Streak(this.#fetchTimeoutMs),
    };
    this.#replicas.set(name, fresh);
    return fresh;
  }

  /** Notes that the connection on which the replica waited is gone, and most likely its process too. */
  lostTouch(name: string): void {
    const incarnation = this.#replicas.get(name)?.incarnation ?? null;
    if (incarnation !== null) incarnation.heardMs = Number.NEGATIVE_INFINITY;
  }

  /** The entry of a replica, voter or not. */
  of(id: NodeId, directoryId: Uuid): ReplicaProgress | undefined {
    return this.#replicas.get(replicaName(id, directoryId));
  }

  /** The entry of a voter. */
  ofVoter(voter: Voter): ReplicaProgress | undefined {
    const directoryId = voter.directoryId ?? this.#boundDirectories.get(voter.id);
    return directoryId === undefined ? undefined : this.#replicas.get(replicaName(voter.id, directoryId));
  }

  /** Replicas that are not voters and fetched within the session time. The others are forgotten. */
  observers(voters: VoterSet, nowMs: number): ReplicaProgress[] {
    const observers: ReplicaProgress[] = [];
    for (const replica of this.#others(voters)) {
      if (this.#isGone(replica, voters, nowMs)) this.#replicas.delete(replicaName(replica.id, replica.directoryId));
      else observers.push(replica);
    }
    return observers;
  }

  /** The number of replicas that {@link observers} would return. */
  countObservers(voters: VoterSet, nowMs: number): number {
    return this.#others(voters).filter((replica) => !this.#isGone(replica, voters, nowMs)).length;
  }

  #others(voters: VoterSet): ReplicaProgress[] {
    const voting = new Set(voters.map((voter) => this.ofVoter(voter)));
    return [...this.#replicas.values()].filter((replica) => !voting.has(replica));
  }

  /**
   * Whether it was silent for the session time, or its node votes with another directory and no longer runs on this
   * one.
   */
  #isGone({ id, lastFetchMs }: ReplicaProgress, voters: VoterSet, nowMs: number): boolean {
    const silentMs = nowMs - lastFetchMs;
    if (silentMs > this.#observerSessionMs) return true;
    const voter = voterWithId(voters, id);
    const successor = voter === undefined ? undefined : this.ofVoter(voter);
    return successor !== undefined && successor.lastFetchMs > lastFetchMs && silentMs > this.#fetchTimeoutMs;
  }

  #isFull(voters: VoterSet, nowMs: number): boolean {
    return this.#replicas.size >= this.#maxObservers && this.observers(voters, nowMs).length >= this.#maxObservers;
  }
}

/** Notes a valid fetch at `nowMs`: the replica has everything before `endOffset`. */
export function noteProgress(replica: ReplicaProgress, endOffset: Offset, leaderEnd: Offset, nowMs: number): void {
  const previousEnd = replica.leaderEndAtLastFetch;
  if (endOffset >= leaderEnd) replica.lastCaughtUpMs = nowMs;
  else if (previousEnd !== null && endOffset >= previousEnd) {
    replica.lastCaughtUpMs = Math.max(replica.lastCaughtUpMs ?? 0, replica.lastFetchMs);
  }
  replica.endOffset = endOffset;
  replica.leaderEndAtLastFetch = leaderEnd;
  replica.lastFetchMs = nowMs;
}
