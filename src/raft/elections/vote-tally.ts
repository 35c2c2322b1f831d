/** Counts the votes of one election round. */
import type { NodeId } from '../../base/ids.ts';
import { majorityOf } from '../majority.ts';
import type { VoterSet } from '../membership/voters.ts';

/** `failed`: there is no answer so far, but one may still come. */
type Stand = 'open' | 'failed' | 'granted' | 'rejected';

/** Which voters granted their vote, which refused, and when to ask the others. */
export class VoteTally {
  readonly #stands = new Map<NodeId, Stand>();
  /** When each open voter is to be asked (again). */
  readonly #askAtMs = new Map<NodeId, number>();

  constructor(voters: VoterSet, nowMs: number) {
    for (const { id } of voters) {
      this.#stands.set(id, 'open');
      this.#askAtMs.set(id, nowMs);
    }
  }

  /** Records a voter's answer. Only the first one counts. */
  settle(id: NodeId, stand: 'granted' | 'rejected'): void {
    if (this.#isUndecided(id)) this.#stands.set(id, stand);
    this.#askAtMs.delete(id);
  }

  noteAsked(id: NodeId): void {
    this.#askAtMs.delete(id);
  }

  /** Asks a voter again later, because its answer may change. Until then, it counts as open. */
  askAgain(id: NodeId, againAtMs: number): void {
    if (this.#isUndecided(id)) this.#askAtMs.set(id, againAtMs);
  }

  /** Notes that a request failed. It may be repeated at `againAtMs` (infinite: never). */
  noteFailed(id: NodeId, againAtMs: number): void {
    if (!this.#isUndecided(id)) return;
    this.#stands.set(id, 'failed');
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
    return [...this.#stands].filter(([, stand]) => stand === 'granted').map(([id]) => id);
  }

  isWon(): boolean {
    return this.#count('granted') >= majorityOf(this.#stands.size);
  }

  /** No majority is possible any more, except with voters that could not be reached. */
  isLost(): boolean {
    return this.#count('granted') + this.#count('open') < majorityOf(this.#stands.size);
  }

  #isUndecided(id: NodeId): boolean {
    const stand = this.#stands.get(id);
    return stand === 'open' || stand === 'failed';
  }

  #count(stand: Stand): number {
    let count = 0;
    for (const each of this.#stands.values()) if (each === stand) count++;
    return count;
  }
}
