/** Finds out whether an adopted controller gets no first leader because Kafka's quorum goes on. */
import { messageOf } from '../../base/error.ts';
import type { NodeLogger } from '../../server/runtime/logger.ts';

const INTERVAL_MS = 2_000;

export class EarlyAdoptionWatch {
  readonly #findProblem: () => Promise<string | null>;
  readonly #logger: NodeLogger;
  #problem: string | null = null;
  #timer: NodeJS.Timeout | null = null;
  #isClosed = false;

  constructor(findProblem: () => Promise<string | null>, logger: NodeLogger) {
    this.#findProblem = findProblem;
    this.#logger = logger;
  }

  /** What is wrong and what to do; null: nothing is known to be. */
  get problem(): string | null {
    return this.#problem;
  }

  /** Asks the other voters again and again, until the controller has had a leader. */
  start(hasLeader: () => boolean): void {
    this.#timer = setTimeout(() => void this.#check(hasLeader), INTERVAL_MS).unref();
  }

  close(): void {
    this.#isClosed = true;
    if (this.#timer !== null) clearTimeout(this.#timer);
  }

  async #check(hasLeader: () => boolean): Promise<void> {
    const before = this.#problem;
    if (hasLeader()) {
      this.#problem = null;
      return;
    }
    this.#problem = await this.#findProblem().catch((thrown: unknown) => {
      this.#logger.log('debug', 'adopted-too-early', { error: messageOf(thrown) });
      return null;
    });
    if (this.#isClosed) return;
    if (this.#problem !== null && before === null)
      this.#logger.log('error', 'adopted-too-early', { message: this.#problem });
    this.start(hasLeader);
  }
}
