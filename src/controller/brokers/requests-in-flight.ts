/**
 * The requests of one kind that the controller has sent to brokers, and that have not ended.
 *
 * Invariants:
 * 1. A broker has at most one request in flight, also if it has registered again since.
 * 2. The number of requests in flight is limited.
 * 3. A request ends only once.
 */
import { assert } from '../../base/assert.ts';

/** `Note`: what the sender needs again when the request ends. Requests are compared by identity. */
export class RequestsInFlight<Request, Note> {
  readonly #limit: number;
  readonly #byBroker = new Map<number, { readonly request: Request; readonly note: Note }>();

  constructor(limit: number) {
    this.#limit = limit;
  }

  get isFull(): boolean {
    return this.#byBroker.size >= this.#limit;
  }

  has(brokerId: number): boolean {
    return this.#byBroker.has(brokerId);
  }

  begin(brokerId: number, request: Request, note: Note): void {
    assert(!this.has(brokerId), 'requests-in-flight invariant 1: the broker has a request in flight');
    assert(!this.isFull, 'requests-in-flight invariant 2: too many requests are in flight');
    this.#byBroker.set(brokerId, { request, note });
  }

  /** Returns the note of the request; null: its result is not awaited (invariant 3). */
  end(brokerId: number, request: Request): Note | null {
    const sent = this.#byBroker.get(brokerId);
    if (sent === undefined || sent.request !== request) return null;
    this.#byBroker.delete(brokerId);
    return sent.note;
  }
}
