/**
 * Checks one incarnation of a listener again and again.
 *
 * Invariants:
 * 1. At most one visit is under way, and it is given up late, because TLS handshakes swamp a slow broker.
 * 2. A server logs each client that it rejects. If it has always rejected this node, it gets handshakes more and more
 *    rarely. The visits in between only connect.
 * 3. A certificate is read again when it expires.
 */
import type { SecureContext } from 'node:tls';
import { messageOf } from '../../../base/error.ts';
import { addressText } from '../../../config/address.ts';
import type { ListenerResult, ListenerTarget } from '../../../schema/commands/listener-checks.ts';
import { type Assessment, assessAddress, assessSilence, assessVisit, type Viewpoint } from './assess-visit.ts';
import type { ListenerMemory } from './listener-memory.ts';
import type { Visit, visitListener } from './visit-listener.ts';

const INTERVAL_MS = 30_000;
/** The gap after a failure is a share of the time for which the listener has not worked. */
const RETRY = { share: 0.2, minMs: 1_000, maxWhileFailingMs: 10_000 };
const REJECTED_BACKOFF_MS = { first: 10_000, factor: 4, max: 3_600_000 };
/** A visit that waits is reported after this time, and again as often. */
const SILENCE_STEP_MS = 5_000;
const GIVE_UP_MS = 60_000;
/** From then on the result stays the same, and causes no further report. */
const MAX_FAILING_MS = 60_000;

export interface CheckContext {
  readonly nodeId: number;
  readonly memory: ListenerMemory;
  /** Stands still while this process does. */
  nowMs(): number;
  wallMs(): number;
  secureContext(target: ListenerTarget): SecureContext | null;
  readonly visit: typeof visitListener;
}

export interface ClusterView {
  readonly clusterId: string;
  readonly hasRemoteHosts: boolean;
}

export class ListenerCheck {
  readonly target: ListenerTarget;
  readonly #context: CheckContext;
  #result: ListenerResult | null = null;
  #running: { readonly startMs: number; readonly ending: AbortController } | null = null;
  #dueMs = 0;
  /** The time of day of the last assessment. */
  #assessedAtMs = 0;
  /** When the first of the visits began that have not worked; null: the last one worked. */
  #badSinceMs: number | null = null;
  #rejection: { readonly visit: Visit; readonly gapMs: number; readonly untilMs: number } | null = null;

  constructor(target: ListenerTarget, context: CheckContext) {
    this.target = target;
    this.#context = context;
  }

  get result(): ListenerResult | null {
    return this.#result;
  }

  tick(cluster: ClusterView): void {
    const nowMs = this.#context.nowMs();
    if (this.#running !== null) this.#noteWait(this.#running.startMs, nowMs);
    else if (nowMs >= this.#dueMs || this.#hasJustExpired) void this.#check(cluster, nowMs);
  }

  /** Ends the visit that is under way. */
  close(): void {
    this.#running?.ending.abort();
    this.#running = null;
  }

  get #view(): Viewpoint {
    return { nodeId: this.#context.nodeId, target: this.target, before: this.#context.memory.of(this.target) };
  }

  /** Invariant 3. */
  get #hasJustExpired(): boolean {
    const expiryMs = this.#result?.certificate?.expiryTimestampMs ?? Number.POSITIVE_INFINITY;
    return this.#result?.outcome !== 'FAILS' && this.#assessedAtMs <= expiryMs && expiryMs < this.#context.wallMs();
  }

  async #check({ clusterId, hasRemoteHosts }: ClusterView, startMs: number): Promise<void> {
    const obvious = assessAddress(this.#view, hasRemoteHosts);
    if (obvious !== null) return this.#record(obvious, startMs, startMs);
    const context = this.#context;
    const ending = new AbortController();
    this.#running = { startMs, ending };
    const rejection = this.#hasJustExpired ? null : this.#rejection;
    const assumed = rejection !== null && startMs < rejection.untilMs ? rejection.visit : null;
    const options = { clusterId, assumed, secureContext: context.secureContext(this.target), signal: ending.signal };
    const visit = await context
      .visit(this.target, options)
      .catch((thrown: unknown): Visit => ({ kind: 'unreachable', reason: messageOf(thrown) }));
    if (ending.signal.aborted) return;
    this.#running = null;
    this.#assessedAtMs = context.wallMs();
    const assessment = assessVisit(this.#view, visit, this.#assessedAtMs);
    if (assessment.outcome !== 'UNVERIFIED' || visit.kind !== 'reached' || visit.peer === 'closed')
      this.#rejection = null;
    else if (visit !== assumed) this.#noteRejection(visit);
    this.#record(assessment, startMs, context.nowMs());
  }

  /** Invariant 2. */
  #noteRejection(visit: Visit): void {
    const { first, factor, max } = REJECTED_BACKOFF_MS;
    const gapMs = this.#rejection === null ? first : Math.min(this.#rejection.gapMs * factor, max);
    this.#rejection = { visit, gapMs, untilMs: this.#context.nowMs() + gapMs };
  }

  #noteWait(startMs: number, nowMs: number): void {
    const waitedMs = nowMs - startMs - ((nowMs - startMs) % SILENCE_STEP_MS);
    if (waitedMs > 0) this.#record(assessSilence(this.#view), startMs, startMs + waitedMs);
    if (waitedMs >= GIVE_UP_MS) this.close();
  }

  #record({ passed, ...found }: Assessment, startMs: number, endMs: number): void {
    if (passed.length > 0) this.#context.memory.add(this.target, addressText(this.target), passed);
    const isFailing = found.outcome === 'FAILS' || found.outcome === 'SLOW';
    if (isFailing && this.#result?.outcome === 'UNVERIFIED') this.#badSinceMs = null;
    this.#badSinceMs = found.outcome === 'WORKS' ? null : (this.#badSinceMs ?? startMs);
    const badForMs = Math.round(endMs - (this.#badSinceMs ?? endMs));
    const failingForMs = isFailing ? Math.min(badForMs, MAX_FAILING_MS) : 0;
    this.#result = { incarnation: this.target.incarnation, failingForMs, ...found };
    const gapMs = found.outcome === 'WORKS' ? INTERVAL_MS : Math.max(RETRY.minMs, badForMs * RETRY.share);
    this.#dueMs = endMs + Math.min(gapMs, isFailing ? RETRY.maxWhileFailingMs : INTERVAL_MS);
  }
}
