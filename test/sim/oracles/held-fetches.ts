/** The invariant on how long a leader holds a fetch. */
import type { NodeId } from '../../../src/base/ids.ts';
import type { RaftRequest, RaftResponse } from '../../../src/raft/messages.ts';
import { CLOCK_MARGIN, type NodeView, Oracle } from './oracle.ts';

/** The longest time for which the leader may keep records from a spare voter. */
const LINGER_MS = 5;
/** One turn sets the timer and one follows it. A third is slack. */
const TURNS = 3;

interface OpenFetch {
  readonly fetchOffset: number;
  /** Since when the leader has had records for it; null: it has none. */
  dueMs: number | null;
}

/**
 * When the fastest follower stalls, a commit waits for the next one. This limits the leader's share of that wait, which
 * does not depend on the network or the disks. `turnMs`: the longest turn of any node in the run.
 */
export class HeldFetches extends Oracle<{ readonly now: () => number; readonly turnMs: number }> {
  readonly id = 'L14';
  readonly invariant =
    `a leader keeps records from a waiting follower for at most ${LINGER_MS} ms, so a stalled one delays no commit for longer`;
  readonly #limitMs = LINGER_MS * CLOCK_MARGIN + TURNS * this.given.turnMs + 1;
  readonly #open = new Map<NodeId, Map<RaftRequest, OpenFetch>>();

  override started({ id }: NodeView): void {
    this.#open.set(id, new Map());
  }

  override arrived(to: NodeId, request: RaftRequest): void {
    if (request.kind === 'Fetch') this.#open.get(to)?.set(request, { fetchOffset: request.fetchOffset, dueMs: null });
  }

  override response(from: NodeId, _to: NodeId, _response: RaftResponse, asked: RaftRequest): void {
    this.#open.get(from)?.delete(asked);
  }

  override cancelled(at: NodeId, request: RaftRequest): void {
    this.#open.get(at)?.delete(request);
  }

  override afterEvent(node: NodeView): void {
    const open = node.raft.role === 'leader' ? this.#open.get(node.id) : undefined;
    if (open === undefined) return;
    const nowMs = this.given.now();
    let overdue = 0;
    for (const fetch of open.values()) {
      if (fetch.fetchOffset >= node.raft.logEndOffset) continue;
      fetch.dueMs ??= nowMs;
      if (nowMs - Math.max(fetch.dueMs, node.pausedUntilMs) > this.#limitMs) overdue++;
    }
    // A fetch whose records are being read from the disk is open, but no longer held.
    if (overdue > 0 && node.load().parked > open.size - overdue)
      this.fail(`node ${node.id} has held a fetch for more than ${this.#limitMs.toFixed(1)} ms, with records to send`);
  }
}
