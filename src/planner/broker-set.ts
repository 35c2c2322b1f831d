/** A set of broker numbers. A plan looks up every replica many times, which takes much longer in a `Set`. */
export class BrokerSet {
  readonly size: number;
  readonly #isMember: Uint8Array;

  /** All numbers are below `brokerCount`. */
  constructor(brokerCount: number, members: readonly number[]) {
    this.size = new Set(members).size;
    this.#isMember = new Uint8Array(brokerCount);
    for (const broker of members) this.#isMember[broker] = 1;
  }

  has(broker: number): boolean {
    return this.#isMember[broker] === 1;
  }
}
