/** Counts uneven work, so that it pauses about as often as a pass over the partitions. */

const WORK_PER_STEP = 1_000;

export class Pace {
  #work = 0;

  /** A look at one partition is one unit of work. Returns true if it is time for a pause. */
  spend(work: number): boolean {
    this.#work += work;
    if (this.#work < WORK_PER_STEP) return false;
    this.#work = 0;
    return true;
  }
}
