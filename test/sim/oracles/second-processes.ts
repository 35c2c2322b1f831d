/** Invariants on two processes that run as the same replica. */

import type { NodeId } from '../../../src/base/ids.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import type { RaftRequest, RaftResponse } from '../../../src/raft/messages.ts';
import { CLOCK_MARGIN, Oracle } from './oracle.ts';

interface Served {
  readonly incarnationId: Uuid;
  /** The arrival time of its last request that was answered as a replica's. */
  readonly heardMs: number;
  /** The connection of the waiting request has broken. */
  isGone: boolean;
}

export class OneProcessServed extends Oracle<{ readonly now: () => number; readonly fetchTimeoutMs: number }> {
  readonly id = 'R23';
  readonly invariant =
    'a leader serves one process of a replica; another one only after a fetch timeout without the first, or when its ' +
    'connection broke';
  /** By leader, epoch and replica. */
  readonly #served = new Map<string, Served>();
  readonly #arrivedMs = new WeakMap<RaftRequest, number>();

  override arrived(_to: NodeId, request: RaftRequest): void {
    if (request.kind === 'Fetch' || request.kind === 'FetchSnapshot') this.#arrivedMs.set(request, this.given.now());
  }

  override cancelled(at: NodeId, request: RaftRequest): void {
    const served = this.#served.get(keyOf(at, request));
    if (served?.incarnationId === request.incarnationId) served.isGone = true;
  }

  override response(from: NodeId, to: NodeId, response: RaftResponse, asked: RaftRequest): void {
    const { incarnationId } = asked;
    const arrivedMs = this.#arrivedMs.get(asked);
    if (arrivedMs === undefined || incarnationId === null || response.error !== 'NONE') return;
    const key = keyOf(from, asked);
    const former = this.#served.get(key);
    const silentMs = this.given.now() - (former?.heardMs ?? Number.NEGATIVE_INFINITY);
    if (former !== undefined && former.incarnationId !== incarnationId && !former.isGone) {
      if (silentMs * CLOCK_MARGIN < this.given.fetchTimeoutMs)
        this.fail(
          `node ${from} serves ${to} in epoch ${asked.epoch}, and another process of node ${asked.replica.id} ` +
            `${silentMs.toFixed(1)} ms before`,
        );
    }
    this.#served.set(key, { incarnationId, heardMs: arrivedMs, isGone: false });
  }
}

function keyOf(leader: NodeId, { epoch, replica }: RaftRequest): string {
  return `${leader}/${epoch}/${replica.id}/${replica.directoryId}`;
}

/** The process must stop after this many fetch timeouts. */
const STOPS_AFTER = 4;
/**
 * Refusals sent more often than this part of a fetch timeout arrive close together, as the process asks again only
 * after each.
 */
const CLOSE = 1 / 5;

interface Refusals {
  readonly firstMs: number;
  /** Since when the gaps are so small that the process cannot take them for an interruption. */
  readonly closeSinceMs: number;
  readonly lastMs: number;
}

export class RefusedProcessStops extends Oracle<{ readonly now: () => number; readonly fetchTimeoutMs: number }> {
  readonly id = 'R22';
  readonly invariant =
    'a process stops when leaders have refused it for another one of its replica for four fetch timeouts, and not before';
  /** Refusals since the process was last served, by its host. */
  readonly #refusals = new Map<NodeId, Refusals>();

  override response(_from: NodeId, to: NodeId, response: RaftResponse, { kind }: RaftRequest): void {
    if (response.error === 'NONE' && (kind === 'Fetch' || kind === 'FetchSnapshot')) this.#refusals.delete(to);
    if (response.error !== 'DUPLICATE_INCARNATION') return;
    const nowMs = this.given.now();
    const before = this.#refusals.get(to);
    const isClose = before !== undefined && nowMs - before.lastMs < CLOSE * this.given.fetchTimeoutMs;
    const closeSinceMs = isClose ? before.closeSinceMs : nowMs;
    this.#refusals.set(to, { firstMs: before?.firstMs ?? nowMs, closeSinceMs, lastMs: nowMs });
    const forMs = nowMs - closeSinceMs;
    // The first and the last refusal may each have been on their way for this long.
    if (forMs > (STOPS_AFTER * CLOCK_MARGIN + 2 * CLOSE) * this.given.fetchTimeoutMs)
      this.fail(`the process at ${to} still asks after ${forMs.toFixed(0)} ms of refusals`);
  }

  /** The process reports that another one runs as its replica. */
  gaveUp(process: NodeId): void {
    const forMs = this.given.now() - (this.#refusals.get(process)?.firstMs ?? this.given.now());
    if (forMs * CLOCK_MARGIN < STOPS_AFTER * this.given.fetchTimeoutMs)
      this.fail(`the process at ${process} gives up after ${forMs.toFixed(0)} ms of refusals`);
  }

  override died(node: NodeId): void {
    this.#refusals.delete(node);
  }
}
