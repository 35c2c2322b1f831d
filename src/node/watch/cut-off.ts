/**
 * Decides when a node that has lost the active controller sends its broker's clients away. The other side replaces that
 * broker, which cannot learn so. It would hold its clients, and acknowledge messages with acks=1 that are lost.
 *
 * Invariants:
 * 1. A standby controller has said that the broker is replaced, or the broker is isolated. So nothing happens while
 *    only the controllers are down.
 * 2. Another broker is beyond the partition only if it has responded before, and new connections to it time out. A
 *    refusal shows that the network works.
 * 3. It happens once after each reply of an active controller, and only if that reply has permitted it.
 * 4. An isolated node waits for a session, unless the gate is open for all its logs. The reply has said whether
 *    anything but their producers closes it.
 */
import { closerOf, type Producers } from '../../base/brokers/early-gate.ts';
import { CUT_OFF_LOCK_OUT_MS, DEFAULT_HANG_MS, OVERLOAD_FACTOR } from '../../base/brokers/watch-times.ts';
import type { BrokerSighting, ReportNodeCommand, ReportNodeReply } from '../../schema/commands/node-reports.ts';
import type { EarlyCutOff, LogReading } from '../../schema/commands/reports/log-reading.ts';
import { isIsolated } from '../../schema/stalls.ts';

export type CutOffCause = 'fenced' | 'isolated';

/** What the last reply of an active controller has said. */
interface Contact {
  readonly repliedMs: number;
  readonly afterMs: number;
  readonly early: EarlyCutOff | undefined;
  readonly unfencedAtOffset: number | undefined;
  readonly watchedIds: readonly number[];
  /** What the node's own logs have shown since. It also counts as closed while they are being read. */
  gate: 'unknown' | 'closed' | 'open';
}

/** `waiting`: the lock-out may begin. `sendingAway`: it has begun. `done`: only the next reply changes anything. */
type Phase =
  | { readonly kind: 'waiting'; readonly contact: Contact }
  | { readonly kind: 'sendingAway'; readonly contact: Contact; readonly untilMs: number }
  | { readonly kind: 'done' };

export interface CutOffMeans {
  sendClientsAway(cause: CutOffCause): void;
  letClientsIn(): void;
  readAllLogs(done: (reading: LogReading) => void): void;
  nowMs(): number;
}

export class CutOff {
  readonly #means: CutOffMeans;
  #phase: Phase = { kind: 'done' };

  constructor(means: CutOffMeans) {
    this.#means = means;
  }

  /** For the next report: standby controllers reply if they know of a later fencing. undefined: do not ask them. */
  get unfencedAtOffset(): number | undefined {
    if (this.#phase.kind === 'done') return undefined;
    const { repliedMs, afterMs, unfencedAtOffset } = this.#phase.contact;
    return this.#means.nowMs() - repliedMs >= Math.min(afterMs, DEFAULT_HANG_MS) ? unfencedAtOffset : undefined;
  }

  noteReply({ cutOffAfterMs: afterMs, earlyCutOff: early, unfencedAtOffset, watched }: ReportNodeReply): void {
    const repliedMs = this.#means.nowMs();
    const watchedIds = watched.map(({ brokerId }) => brokerId);
    if (afterMs === undefined) this.#phase = { kind: 'done' };
    else
      this.#phase = {
        kind: 'waiting',
        contact: { repliedMs, afterMs, early, unfencedAtOffset, watchedIds, gate: 'unknown' },
      };
  }

  /** Takes the reply of a standby controller. It is outdated if an active one has replied since the question. */
  noteFencing({ fencing }: ReportNodeReply, asked: ReportNodeCommand): void {
    const phase = this.#phase;
    if (phase.kind === 'done' || asked.unfencedAtOffset !== this.unfencedAtOffset) return;
    if (fencing === 'ALL_FENCED') {
      this.#phase = { kind: 'done' };
      if (phase.kind === 'sendingAway') this.#means.letClientsIn();
    } else if (phase.kind === 'waiting') this.#sendAway(phase.contact, 'fenced');
  }

  /** Call this at each tick. */
  step(report: ReportNodeCommand): void {
    const phase = this.#phase;
    const nowMs = this.#means.nowMs();
    if (phase.kind === 'sendingAway' && nowMs >= phase.untilMs) this.#phase = { kind: 'done' };
    if (phase.kind !== 'waiting') return;
    const { contact } = phase;
    const { afterMs, early } = contact;
    // The other machines may only have paused, if this one is overloaded.
    const factor = report.isOverloaded ? OVERLOAD_FACTOR : 1;
    const mayBeEarly = early !== undefined && isIsolatedFor(factor * early.afterMs, contact, report, nowMs);
    if (mayBeEarly && contact.gate === 'unknown') this.#askGate(contact, early);
    if ((mayBeEarly && contact.gate === 'open') || isIsolatedFor(afterMs, contact, report, nowMs))
      this.#sendAway(contact, 'isolated'); // invariant 4
  }

  #askGate(contact: Contact, { topics: early }: EarlyCutOff): void {
    const isOpen = (topic: string, disturbed: Producers): boolean =>
      closerOf({ topic, disturbed, leavesOneReplica: false }, { early, lossless: [] }) === null;
    // Only a lone star matches the empty name.
    contact.gate = isOpen('', 'UNREAD') ? 'open' : 'closed';
    if (contact.gate === 'open') return;
    this.#means.readAllLogs(({ plainTopics, isComplete }) => {
      if (isComplete && plainTopics.every((topic) => isOpen(topic, 'NOT_IDEMPOTENT'))) contact.gate = 'open';
    });
  }

  #sendAway(contact: Contact, cause: CutOffCause): void {
    this.#phase = { kind: 'sendingAway', contact, untilMs: this.#means.nowMs() + CUT_OFF_LOCK_OUT_MS };
    this.#means.sendClientsAway(cause);
  }
}

function isIsolatedFor(afterMs: number, contact: Contact, report: ReportNodeCommand, nowMs: number): boolean {
  if (nowMs - contact.repliedMs < afterMs) return false;
  const otherIds = contact.watchedIds.filter((id) => id !== report.nodeId);
  const beyond = report.brokers.filter((one) => otherIds.includes(one.brokerId) && hasTimedOut(one, afterMs));
  return isIsolated(beyond.length, otherIds.length);
}

/** Invariant 2. */
function hasTimedOut({ hasResponded, isUnreachable, isRefused, waitingMs }: BrokerSighting, forMs: number): boolean {
  return hasResponded && isUnreachable === true && isRefused !== true && waitingMs >= forMs;
}
