/**
 * The proof that a restarted node works. It needs no memory of the time before the turn, so a new active controller
 * simply begins it again.
 *
 * Invariants:
 * 1. A node is proven only while it is ready, and each listener that has ever worked accepts a new connection.
 * 2. No wait for a known cause is endless. Only a start or a copy without errors may take any time.
 * 3. A broker that does not use its stored configs is not proven.
 */
import type { NodeRun } from '../../../schema/commands/node-run.ts';
import type { Decision } from '../context.ts';
import { type ListenerProof, proveListeners } from '../listeners/listener-proof.ts';
import { proveConfigs } from './config-proof.ts';

/** Longer than a node goes on reporting an error that has ended. */
export const MAX_ERROR_MS = 60_000;
/** For a node that is ready, but whose listeners get no verdict. */
export const MAX_UNPROVEN_MS = 300_000;

/** As a clause; null: the node is ready. */
export function whyUnready({ state: { brokers } }: Decision, nodeId: number, run: NodeRun): string | null {
  const isFenced = brokers.get(nodeId) !== undefined && !brokers.isActive(nodeId);
  return run.problem ?? (isFenced ? 'the broker is fenced' : null);
}

export class NodeProof {
  readonly #nodeId: number;
  /** Since when the broker has logged errors, without a further replica coming into sync. */
  #stall: { readonly sinceMs: number; readonly inSync: number } | null = null;
  #unprovenSinceMs: number | null = null;

  constructor(nodeId: number) {
    this.#nodeId = nodeId;
  }

  /** `run`: the node's new one. */
  step(decision: Decision, run: NodeRun): ListenerProof {
    const { now } = decision;
    const nodeId = this.#nodeId;
    if (run.hasFailedStart) return { kind: 'fail', problem: `node ${nodeId} does not start: ${run.problem}` };
    const unready = whyUnready(decision, nodeId, run);
    if (unready !== null) {
      this.#unprovenSinceMs = null;
      return this.awaitProgress(decision, unready);
    }
    const proof = proveListeners(decision, nodeId);
    this.#unprovenSinceMs = proof.kind === 'wait' ? (this.#unprovenSinceMs ?? now.monotonicMs) : null;
    if (proof.kind === 'proven') return proveConfigs(decision, nodeId);
    if (proof.kind !== 'wait' || now.monotonicMs - (this.#unprovenSinceMs ?? 0) < MAX_UNPROVEN_MS) return proof;
    const what = `the listeners of node ${nodeId} could not be checked for ${MAX_UNPROVEN_MS / 60_000} minutes`;
    return { kind: 'fail', problem: `${what} (${proof.activity}); see: quorate cluster health` };
  }

  /** Invariant 2. */
  awaitProgress({ runs, state, now }: Decision, activity: string): Exclude<ListenerProof, { kind: 'proven' }> {
    const error = runs.of(this.#nodeId, now.monotonicMs)?.peerError;
    if (error === undefined) {
      this.#stall = null;
      return { kind: 'wait', activity };
    }
    const inSync = state.partitions.inIsrOf(this.#nodeId);
    if (this.#stall === null || inSync > this.#stall.inSync) this.#stall = { sinceMs: now.monotonicMs, inSync };
    const cause = `its broker keeps logging "${error}"`;
    if (now.monotonicMs - this.#stall.sinceMs < MAX_ERROR_MS)
      return { kind: 'wait', activity: `${activity}; ${cause}` };
    return { kind: 'fail', problem: `node ${this.#nodeId} does not catch up: ${cause}` };
  }
}
