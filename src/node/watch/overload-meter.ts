/** Decides from one sample for each tick whether far more work waits for the processors than they can do. */

/** What a node measures at one tick. */
export interface LoadSample {
  /** The tasks that run or wait for a processor, divided by the processors. */
  readonly runnablePerCore: number;
  /** The share of the time since the last sample in which the node's cgroup had used up its quota. */
  readonly throttledShare: number;
  /** By how many milliseconds the tick was late. */
  readonly lateMs: number;
}

/** A broker wakes many threads for each request, so a busy one has several for each core without being slow. */
const MAX_RUNNABLE_PER_CORE = 8;
const MAX_THROTTLED_SHARE = 0.75;
const MAX_LATE_MS = 100;
/** An overload begins quickly, before the delays that it causes count. It lasts while most samples show it. */
const BEGINS = { overloaded: 4, among: 5 };
const LASTS = { overloaded: 8, among: 15 };

export class OverloadMeter {
  /** Whether each of the last samples showed an overload, the oldest first. */
  #recent: readonly boolean[] = [];
  #isOverloaded = false;

  get isOverloaded(): boolean {
    return this.#isOverloaded;
  }

  add({ runnablePerCore, throttledShare, lateMs }: LoadSample): void {
    const isHigh =
      runnablePerCore >= MAX_RUNNABLE_PER_CORE || throttledShare >= MAX_THROTTLED_SHARE || lateMs >= MAX_LATE_MS;
    this.#recent = [...this.#recent, isHigh].slice(-LASTS.among);
    this.#isOverloaded = this.#shows(BEGINS) || (this.#isOverloaded && this.#shows(LASTS));
  }

  #shows({ overloaded, among }: typeof BEGINS): boolean {
    return this.#recent.slice(-among).filter(Boolean).length >= overloaded;
  }
}
