/** The brokers that are no longer active, and may still have partitions to leave (`departures.ts`). */

/** `check`: the controller looks whether anything is left. */
type Stage = 'headStart' | 'check';

export class OpenDepartures {
  readonly #byBroker = new Map<number, { readonly dueMs: number; readonly stage: Stage }>();

  get dueMs(): number {
    if (this.#byBroker.size === 0) return Number.POSITIVE_INFINITY;
    return Math.min(...Array.from(this.#byBroker.values(), ({ dueMs }) => dueMs));
  }

  dueIds(nowMs: number): readonly number[] {
    return [...this.#byBroker].flatMap(([brokerId, { dueMs }]) => (dueMs <= nowMs ? [brokerId] : []));
  }

  isInHeadStart(brokerId: number): boolean {
    return this.#byBroker.get(brokerId)?.stage === 'headStart';
  }

  add(brokerId: number, dueMs: number, stage: Stage): void {
    this.#byBroker.set(brokerId, { dueMs, stage });
  }

  delete(brokerId: number): void {
    this.#byBroker.delete(brokerId);
  }
}
