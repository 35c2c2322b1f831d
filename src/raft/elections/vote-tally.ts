/** Counts the votes of one election round. */
import type { NodeId } from '../../base/ids.ts';
import { majorityOf } from '../majority.ts';
import type { VoterSet } from '../membership/voters.ts';

/** `failed`: there is no response so far, but one may still come. */
type VoteState = 'open' | 'failed' | 'granted' | 'rejected';

/** Which voters granted their vote, which refused, and when to ask the others. */
export class VoteTally {
  readonly #states = new Map<NodeId, VoteState>();
  /** When each open voter is to be asked (again). */
  readonly #askAtMs = new Map<NodeId, number>();

  constructor(voters: VoterSet, nowMs: number) {
    for (const { id } of voters) {
      this.#states.set(id, 'open');
      this.#askAtMs.set(id, nowMs);
    }
  }

  /** Records a voter's response. Only the first one counts. */
  settle(id: NodeId, state: 'granted' | 'rejected'): void {
    if (this.#isUndecided(id)) this.#states.set(id, state);
    this.#askAtMs.delete(id);
  }

  noteAsked(id: NodeId): void {
    this.#askAtMs.delete(id);
  }

  /** Asks a voter again later, because its response may change. Until then, it counts as open. */
  askAgain(id: NodeId, againAtMs: number): void {
    if (this.#isUndecided(id)) this.#askAtMs.set(id, againAtMs);
  }

  /** Notes that a request failed. It may be repeated at `againAtMs` (infinite: never). */
  noteFailed(id: NodeId, againAtMs: number): void {
    if (!this.#isUndecided(id)) return;
    this.#states.set(id, 'failed');
    this.#askAtMs.set(id, againAtMs);
  }

  /** Voters that must be asked now. */
  due(nowMs: number): NodeId[] {
    return [...this.#askAtMs].filter(([, atMs]) => atMs <= nowMs).map(([id]) => id);
  }

  nextAskMs(): number {
    return Math.min(Number.POSITIVE_INFINITY, ...this.#askAtMs.values());
  }

  granted(): NodeId[] {
    return [...this.#states].filter(([, state]) => state === 'granted').map(([id]) => id);
  }

  isWon(): boolean {
    return this.#count('granted') >= majorityOf(this.#states.size);
  }

  hasMajorityResponded(): boolean {
    return this.#count('granted') + this.#count('rejected') >= majorityOf(this.#states.size);
  }

  /** No majority is possible any more, except with voters that could not be reached. */
  isLost(): boolean {
    return this.#count('granted') + this.#count('open') < majorityOf(this.#states.size);
  }

  #isUndecided(id: NodeId): boolean {
    const state = this.#states.get(id);
    return state === 'open' || state === 'failed';
  }

  #count(state: VoteState): number {
    let count = 0;
    for (const each of this.#states.values()) if (each === state) count++;
    return count;
  }
}
