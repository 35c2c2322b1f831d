/** Tracks whether the disk has space for the log, and what the log writer may try while it has none. */
export class LogSpace {
  /** `retrying`: the last attempt to reserve space failed, and one more is allowed. */
  #state: 'available' | 'full' | 'retrying' = 'available';
  /** A write ran out of space although it was reserved. Then a successful reservation proves nothing. */
  #writeFailed = false;
  #isBlocked = false;

  get isAvailable(): boolean {
    return this.#state === 'available';
  }

  get mayReserve(): boolean {
    return this.#state !== 'full';
  }

  /** There was no space even to remove or truncate files. The writer does nothing until the next retry. */
  get isBlocked(): boolean {
    return this.#isBlocked;
  }

  /** Records that a job ran out of space. */
  failed(job: SpaceJob): void {
    this.#state = 'full';
    if (job === 'write') this.#writeFailed = true;
    if (job === 'change-files') this.#isBlocked = true;
  }

  /** Allows one more attempt. Call it only while no space is available. */
  retry(): void {
    this.#state = 'retrying';
    this.#isBlocked = false;
  }

  /** Records that space is reserved. After a failed write, this counts only if no batches wait to be written. */
  reserved(hasPendingBatches: boolean): void {
    if (!this.#writeFailed || !hasPendingBatches) this.#recover();
  }

  /** Records that a group of batches is durable. */
  written(): void {
    if (this.#writeFailed) this.#recover();
  }

  #recover(): void {
    this.#state = 'available';
    this.#writeFailed = false;
  }
}

/** The jobs of the log writer that can run out of space. */
export type SpaceJob = 'reserve' | 'write' | 'change-files';
