/**
 * Shares work that takes time between its owners, which are principals or addresses.
 *
 * Invariants:
 * 1. At most `maxPerOwner` turns of an owner run at a time, and at most `max` in all. The others wait.
 * 2. A free turn goes to the owner that has the fewest. Then the lowest `rank` wins, and then the longest wait.
 * 3. A client that has left gets no turn. So the limits on connections and their requests limit how many wait.
 */
import { QuorateError } from '../../base/error.ts';

export interface TurnLimits {
  readonly maxPerOwner: number;
  readonly max: number;
}

export interface Claim {
  readonly owner: string;
  /** Default: 0. */
  readonly rank?: number;
  readonly socket: { readonly destroyed: boolean };
}

/** Call it exactly once. */
type EndTurn = () => void;

interface Waiting extends Required<Claim> {
  begin(end: EndTurn): void;
  fail(error: QuorateError): void;
}

export class FairTurns {
  readonly #limits: TurnLimits;
  readonly #runningOf = new Map<string, number>();
  /** The oldest first. */
  readonly #waiting = new Set<Waiting>();
  #running = 0;

  constructor(limits: TurnLimits) {
    this.#limits = limits;
  }

  get running(): number {
    return this.#running;
  }

  /** Resolves when the turn begins. Rejects with UNREACHABLE if the client has left before that. */
  take({ owner, rank = 0, socket }: Claim): Promise<EndTurn> {
    return new Promise((begin, fail) => {
      this.#waiting.add({ owner, rank, socket, begin, fail });
      this.#beginNext();
    });
  }

  /** Each call follows one new claim or one ended turn, so at most one turn can begin. */
  #beginNext(): void {
    let next: Waiting | null = null;
    for (const each of this.#waiting) {
      if (each.socket.destroyed) {
        this.#waiting.delete(each);
        each.fail(new QuorateError('UNREACHABLE', 'the client has left'));
      } else if (this.#countOf(each) < this.#limits.maxPerOwner && (next === null || this.#precedes(each, next)))
        next = each;
    }
    if (next === null || this.#running >= this.#limits.max) return;
    const chosen = next;
    this.#waiting.delete(chosen);
    this.#count(chosen, 1);
    chosen.begin(() => {
      this.#count(chosen, -1);
      this.#beginNext();
    });
  }

  /** Invariant 2. */
  #precedes(one: Waiting, older: Waiting): boolean {
    return (this.#countOf(one) - this.#countOf(older) || one.rank - older.rank) < 0;
  }

  #countOf({ owner }: Claim): number {
    return this.#runningOf.get(owner) ?? 0;
  }

  #count(claim: Claim, change: 1 | -1): void {
    const count = this.#countOf(claim) + change;
    if (count === 0) this.#runningOf.delete(claim.owner);
    else this.#runningOf.set(claim.owner, count);
    this.#running += change;
  }
}
