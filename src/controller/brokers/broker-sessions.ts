/**
 * What the active controller knows from brokers' heartbeats: contact times, and the progress of controlled shutdowns.
 * This is soft state: it is never in the log, and each active controller starts with none.
 *
 * Invariants:
 * 1. The map is in the order of contact times, oldest first.
 * 2. A session does not say whether its broker is registered or fenced; the metadata does.
 */
import type { Uuid } from '../../base/uuid.ts';
import { totalOffsetSpan } from '../../metadata/records.ts';
import type { Now, Outcome, TickOutcome } from '../outcome.ts';
import type { CrashCause } from './crash-detector.ts';
import { FailedLogins } from './failed-logins.ts';

/** `requested`: the broker asked for it, is shutting down, or has lost all its directories. */
export type FencingCause = CrashCause | 'session-expired' | 'sick' | 'requested';

/** Why a broker was fenced. */
export interface FencingDecision {
  readonly cause: FencingCause;
  /** Part of a sentence. */
  readonly reason: string;
  /** The first sign of the failure, or else the broker's last heartbeat, on the monotonic clock. */
  readonly sinceMs: number;
}

/** One broker's heartbeats. */
export interface BrokerSession {
  lastContactMs: number;
  /**
   * False until this controller receives a heartbeat. Until then, the contact time is only when this controller took
   * over.
   */
  heard: boolean;
  /** The end offset of the metadata that it has applied; 0 until it reports one. */
  metadataEndOffset: number;
  /** The broker asks to stay fenced. */
  wantFence: boolean;
  /** The failed directories that its last heartbeat named. Its registration no longer has them. */
  offlineLogDirs: readonly Uuid[];
  /** Its last heartbeat reported all its log directories as offline. */
  lacksDirectory: boolean;
  /**
   * The broker was told to shut down, or its registration was never written. So its id can be used again before the
   * session expires.
   */
  ended: boolean;
  /** When it registered here, on the wall clock; null: it has been unfenced since, or registered elsewhere. */
  startingSinceMs: number | null;
  /** The epoch that its registration replaced; null: there was none, or it was heard from since. */
  begunOver: number | null;
  /** The offset that the other brokers must have applied before it may shut down; null: not known yet. */
  shutdownEndOffset: number | null;
  /** Why it was last fenced. */
  fencing: FencingDecision | null;
  /** When this controller last fenced it without its asking. */
  fencedMs: number;
  /** Do not fence it before this time, so that a rejected write is not repeated endlessly. */
  notBeforeMs: number;
  /** A new active controller waits until then for the first heartbeat; 0: only for a session. */
  graceUntilMs: number;
}

/** The pause before fencing a broker again, if the first attempt was not written. */
const RETRY_MS = 1000;

/** The sessions of all brokers. */
export class BrokerSessions {
  /** When this controller last could not check a login. */
  loginOutageMs: number = Number.NEGATIVE_INFINITY;
  /** When this controller last saw that a commit was slow. */
  slowCommitMs: number = Number.NEGATIVE_INFINITY;
  readonly failedLogins = new FailedLogins();
  readonly #sessions = new Map<number, BrokerSession>();
  /** When each registered broker last asked for metadata. That does not keep its session alive. */
  readonly #fetchedMs = new Map<number, number>();
  readonly #timeoutMs: number;
  #inheritedMs = 0;
  /** The epoch of the broker whose registration is being decided; null: it is not registered. */
  #registeredEpoch: number | null = null;

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /** Starts a full session for each broker that the previous controller has left unfenced. */
  inherit(brokerIds: Iterable<number>, nowMs: number): void {
    this.#inheritedMs = nowMs;
    for (const brokerId of brokerIds) this.#sessions.set(brokerId, newSession(nowMs));
  }

  /** When the session ends without another heartbeat. One that this controller does not know began with its term. */
  endMs(brokerId: number): number {
    return (this.#sessions.get(brokerId)?.lastContactMs ?? this.#inheritedMs) + this.#timeoutMs;
  }

  get(brokerId: number): BrokerSession | undefined {
    return this.#sessions.get(brokerId);
  }

  /**
   * Prepares for deciding a registration. If the broker still has the epoch from before its last registration, that one
   * was never written.
   */
  decideOver(brokerId: number, registeredEpoch: number | null): void {
    const session = this.#sessions.get(brokerId);
    if (session !== undefined && registeredEpoch !== null && session.begunOver === registeredEpoch)
      session.ended = true;
    this.#registeredEpoch = registeredEpoch;
  }

  /** Starts a session for a new registration. What was known of the broker's previous process no longer counts. */
  begin(brokerId: number, { monotonicMs, wallMs }: Now): void {
    this.#sessions.delete(brokerId);
    this.#sessions.set(brokerId, {
      ...newSession(monotonicMs),
      heard: true,
      startingSinceMs: wallMs,
      begunOver: this.#registeredEpoch,
    });
  }

  /** Notes a sign of life from the broker. */
  touch(brokerId: number, nowMs: number): BrokerSession {
    const session = this.#sessions.get(brokerId) ?? newSession(nowMs);
    this.#sessions.delete(brokerId); // invariant 1: move to the end
    this.#sessions.set(brokerId, session);
    session.lastContactMs = nowMs;
    session.heard = true;
    session.begunOver = null;
    session.graceUntilMs = 0;
    return session;
  }

  noteFetch(brokerId: number, nowMs: number): void {
    this.#fetchedMs.set(brokerId, nowMs);
  }

  /** When the broker last asked this active controller for metadata; null: never. */
  fetchedMs(brokerId: number): number | null {
    return this.#fetchedMs.get(brokerId) ?? null;
  }

  /** Whether the broker may still be running, based on its last contact. */
  isLive(brokerId: number, nowMs: number): boolean {
    const session = this.#sessions.get(brokerId);
    return session !== undefined && !session.ended && nowMs < session.lastContactMs + this.#timeoutMs;
  }

  /** The first session to expire among the brokers for which `counts` is true, and when. */
  nextSilent(counts: (brokerId: number) => boolean): { readonly brokerId: number; readonly dueMs: number } | null {
    let next: { readonly brokerId: number; readonly dueMs: number } | null = null;
    for (const [brokerId, session] of this.#sessions) {
      if (!counts(brokerId)) continue;
      const dueMs = Math.max(session.lastContactMs + this.#timeoutMs, session.notBeforeMs, session.graceUntilMs);
      if (next === null || dueMs < next.dueMs) next = { brokerId, dueMs };
      // Later sessions expire later (invariant 1), unless this one was extended.
      if (session.graceUntilMs === 0) break;
    }
    return next;
  }

  /** Extends a session until the broker's next heartbeat, at most to `untilMs`. */
  extend(brokerId: number, untilMs: number): void {
    const session = this.#sessions.get(brokerId);
    if (session !== undefined) session.graceUntilMs = untilMs;
  }

  /** Notes the decision to fence a broker. */
  noteFencing(brokerId: number, fencing: FencingDecision, nowMs: number): void {
    const session = this.#sessions.get(brokerId);
    if (session === undefined) return;
    session.fencing = fencing;
    session.fencedMs = nowMs;
    session.notBeforeMs = nowMs + RETRY_MS;
  }

  /** The others must apply this unit before the broker stops. A transaction's end is known at the next heartbeat. */
  noteDeparture(brokerId: number, unit: Outcome | TickOutcome, startOffset: number): void {
    const session = this.#sessions.get(brokerId);
    if (session === undefined) return;
    session.shutdownEndOffset = unit.kind === 'records' ? startOffset + totalOffsetSpan(unit.records) : null;
  }

  /** Drops the sessions of unregistered brokers. */
  prune(isRegistered: (brokerId: number) => boolean): void {
    for (const brokerId of this.#sessions.keys()) if (!isRegistered(brokerId)) this.#sessions.delete(brokerId);
    for (const brokerId of this.#fetchedMs.keys()) if (!isRegistered(brokerId)) this.#fetchedMs.delete(brokerId);
  }
}

function newSession(nowMs: number): BrokerSession {
  return {
    lastContactMs: nowMs,
    heard: false,
    metadataEndOffset: 0,
    wantFence: false,
    offlineLogDirs: [],
    lacksDirectory: false,
    ended: false,
    startingSinceMs: null,
    begunOver: null,
    shutdownEndOffset: null,
    fencing: null,
    fencedMs: Number.NEGATIVE_INFINITY,
    notBeforeMs: 0,
    graceUntilMs: 0,
  };
}
