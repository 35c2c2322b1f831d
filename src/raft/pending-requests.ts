/**
 * Our requests that have no response yet. A change of role or epoch cancels them all, so that a response can never be
 * taken for that to a later request. Of a late response only a newer epoch still counts, if the request was of the
 * present one.
 */
import type { NodeId } from '../base/ids.ts';
import type { CorrelationId } from './events.ts';
import type { Endpoint } from './membership/voters.ts';
import type { RaftRequest } from './messages.ts';

/** A request and its deadline. */
export interface PendingRequest {
  readonly to: NodeId;
  /** The endpoints it was sent to. */
  readonly endpoints: readonly Endpoint[];
  readonly request: RaftRequest;
  /** When the response would arrive at the latest, if machines and links took no time. */
  readonly dueMs: number;
  readonly deadlineMs: number;
}

/** Number of requests whose late responses are recognised. */
const MAX_GIVEN_UP = 64;

export class PendingRequests {
  #next: number;
  /** Requests that were cancelled or have timed out, oldest first. */
  readonly #givenUp = new Map<CorrelationId, PendingRequest>();
  #pending = new Map<CorrelationId, PendingRequest>();

  /**
   * `first` differs after each restart, so that a response to the previous process is not taken for one to this
   * process.
   */
  constructor(first: number) {
    this.#next = first;
  }

  get size(): number {
    return this.#pending.size;
  }

  add(pending: PendingRequest): CorrelationId {
    const id = this.#next++ as CorrelationId;
    this.#pending.set(id, pending);
    return id;
  }

  /** Removes and returns the request `id` that was sent to `from`; undefined if it was cancelled or is unknown. */
  settle(id: CorrelationId, from: NodeId): PendingRequest | undefined {
    const pending = this.#pending.get(id);
    if (pending === undefined || pending.to !== from) return undefined;
    this.#pending.delete(id);
    return pending;
  }

  /** The request `id` to `from`, if it was cancelled or has timed out. */
  givenUp(id: CorrelationId, from: NodeId): PendingRequest | undefined {
    const late = this.#givenUp.get(id);
    return late?.to === from ? late : undefined;
  }

  /** Whether a request of this kind is waiting. */
  has(kind: RaftRequest['kind']): boolean {
    for (const { request } of this.#pending.values()) if (request.kind === kind) return true;
    return false;
  }

  /** Whether a part of the log or a snapshot has been requested. */
  get isFetching(): boolean {
    return this.has('Fetch') || this.has('FetchSnapshot');
  }

  isWaitingFor(to: NodeId): boolean {
    for (const pending of this.#pending.values()) if (pending.to === to) return true;
    return false;
  }

  /** Lets no request to this node time out before `deadlineMs`, or count as delayed. */
  postpone(to: NodeId, deadlineMs: number): void {
    for (const [id, pending] of this.#pending) {
      if (pending.to === to && pending.deadlineMs < deadlineMs)
        this.#pending.set(id, { ...pending, dueMs: deadlineMs, deadlineMs });
    }
  }

  /** Removes and returns the requests whose time is up. */
  takeExpired(nowMs: number): PendingRequest[] {
    const expired: PendingRequest[] = [];
    for (const [id, pending] of this.#pending) {
      if (pending.deadlineMs > nowMs) continue;
      this.#pending.delete(id);
      this.#giveUp(id, pending);
      expired.push(pending);
    }
    return expired;
  }

  earliestDeadlineMs(): number {
    let earliest = Number.POSITIVE_INFINITY;
    for (const pending of this.#pending.values()) earliest = Math.min(earliest, pending.deadlineMs);
    return earliest;
  }

  /** Cancels all requests and returns their ids. */
  clear(): ReadonlySet<CorrelationId> {
    const ids = new Set(this.#pending.keys());
    for (const [id, pending] of this.#pending) this.#giveUp(id, pending);
    this.#pending.clear();
    return ids;
  }

  #giveUp(id: CorrelationId, pending: PendingRequest): void {
    this.#givenUp.set(id, pending);
    for (const oldest of this.#givenUp.keys()) {
      if (this.#givenUp.size <= MAX_GIVEN_UP) return;
      this.#givenUp.delete(oldest);
    }
  }
}
