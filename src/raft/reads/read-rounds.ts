/**
 * Rounds that confirm reads. The leader names the newest round in its responses to fetches, and each voter sends
 * it back in its next fetch. When a majority has done so, no other node can have led before the round began.
 *
 * Invariants:
 * 1. A read joins a round only while no response has named the round. So every fetch that names it was sent after the
 *    read.
 * 2. Only fetches of this leader's epoch count.
 * 3. A read never joins a confirmed round. A sole voter confirms rounds without naming them, and may have added a voter
 *    since.
 */
import type { NodeId } from '../../base/ids.ts';
import { majorityOf } from '../majority.ts';

export class ReadRounds {
  #newest = 0;
  #isNamed = true;
  #confirmed = 0;
  readonly #echoes = new Map<NodeId, number>();

  get confirmed(): number {
    return this.#confirmed;
  }

  /** The round for a read that begins now. */
  open(): number {
    if (this.#isNamed || this.#confirmed === this.#newest) {
      this.#newest++;
      this.#isNamed = false;
    }
    return this.#newest;
  }

  /** The round to name in a response. No more reads join it. */
  name(): number {
    this.#isNamed = true;
    return this.#newest;
  }

  /** Whether the sender of a fetch with that round should be notified of a newer one. */
  isAsking({ readRound }: { readonly readRound: number }): boolean {
    return this.#newest > this.#confirmed && readRound < this.#newest;
  }

  /** Notes that a voter named a round. Returns whether this is new. */
  note(voter: NodeId, round: number): boolean {
    if (round > this.#newest || round <= (this.#echoes.get(voter) ?? 0)) return false;
    this.#echoes.set(voter, round);
    return true;
  }

  /** The newest round that a majority has named. `self`, if it is a voter, needs no fetch. */
  count(voters: readonly NodeId[], self: NodeId): number {
    const rounds = voters.map((id) => (id === self ? this.#newest : (this.#echoes.get(id) ?? 0)));
    rounds.sort((a, b) => b - a);
    this.#confirmed = Math.max(this.#confirmed, rounds[majorityOf(rounds.length) - 1] ?? 0);
    return this.#confirmed;
  }
}
