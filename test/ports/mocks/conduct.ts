/** How a mock server behaves during one case: which protocol it breaks, and what it has done so far. */
import type { Draw } from '../generate/draw.ts';
import type { Depth, Outcome, Problem, Protocol } from '../subject.ts';

const MAX_STEPS = 30;

export class Conduct {
  readonly draw: Draw;
  /** null: the mock breaks nothing. */
  readonly protocol: Protocol | null;
  readonly depths = new Set<Depth>();
  readonly problems: Problem[] = [];
  /** Whether the mock, as a voter, gives its vote. If not, it claims to lead. */
  readonly grantsVotes: boolean;
  requestCount = 0;
  readonly #steps: string[] = [];
  #breaksLeft: number;

  constructor(draw: Draw, protocol: Protocol | null) {
    this.draw = draw;
    this.protocol = protocol;
    this.grantsVotes = protocol !== null && draw.chance(0.2);
    this.#breaksLeft = protocol === null ? 0 : draw.pick([1, 1, 2]);
  }

  get isDone(): boolean {
    return this.#breaksLeft === 0;
  }

  /** Whether to break the next message of that protocol. If so, that counts as one of the case's breaks. */
  tryBreak(protocol: Protocol, probability = 0.6): boolean {
    if (protocol !== this.protocol || this.isDone || !this.draw.chance(probability)) return false;
    this.#breaksLeft--;
    return true;
  }

  note(step: string): void {
    if (this.protocol !== null && this.#steps.length < MAX_STEPS) this.#steps.push(step);
  }

  outcome(protocol: Protocol): Outcome {
    return { protocol, steps: [...this.#steps], depths: [...this.depths], problems: [...this.problems] };
  }
}
