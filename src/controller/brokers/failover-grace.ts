/**
 * Decides how much longer than a session a new active controller waits for a broker's first heartbeat. If the machine
 * of the previous controller was lost, nothing tells the brokers. Their requests must time out at its address, and a
 * Kafka broker may try that address several times. This is soft state of one active controller.
 *
 * Invariants:
 * 1. Only a broker that has sent this controller no heartbeat gets more time.
 * 2. A broker is not fenced within a session of its last fetch.
 * 3. A Kafka broker gets up to a second session while the controller of its node has stayed in contact.
 * 4. While most brokers have not reached this controller, each gets up to a second session.
 * 5. Invariant 4 does not apply to a broker whose node's controller has been silent: that machine was lost.
 * 6. A broker gets no more time while it hangs, or once another process asks for its id. The signs may come from that.
 * 7. No wait lasts beyond the third session.
 * 8. A broker also gets up to a second session while it responds to other nodes. It may be too starved to find this
 *    controller, and still acknowledge messages.
 * 9. So does a broker whose node reports a busy disk. Kafka flushes a file before it turns to another controller, and
 *    the same disk keeps the node's controller from fetching. A disk that hangs moves no data, so it is not busy.
 */
import { sometimes } from '../../base/coverage.ts';
import type { RegisterBrokerCommand } from '../../schema/commands/commands.ts';
import type { ControllerContext } from '../context.ts';
import { areMostAway } from './common-faults.ts';

const MAX_SESSIONS = 3;
/** A controller is in contact if it has fetched within this part of a session. */
const CONTACT_SHARE = 1 / 3;
/** A broker responds if a probe has waited for less than this part of a session. A report counts as long. */
const RESPONSE_SHARE = 2 / 3;
/** A second session is given in parts of this size, so that it ends soon after its reason. */
const STEP_SHARE = 1 / 9;
const NEVER = Number.POSITIVE_INFINITY;

/** Why a broker whose session has expired is not fenced yet. */
export interface Grace {
  readonly brokerId: number;
  /** Part of a sentence. */
  readonly reason: string;
}

/** A broker that was not fenced at the fail-over. */
interface Awaited {
  /** The controller of its node was in contact soon after the fail-over, so the node has not restarted. */
  wasNodeInContact: boolean;
  hasRival: boolean;
  /** When its node last reported a busy disk. */
  busyDiskMs: number;
  /** Why its session was last extended; null: it never was. */
  reason: string | null;
}

type Context = Pick<
  ControllerContext,
  'state' | 'options' | 'sessions' | 'sickness' | 'otherControllers' | 'isController'
>;

export class FailoverGrace {
  readonly #context: Context;
  readonly #startMs: number;
  readonly #awaited = new Map<number, Awaited>();
  readonly #notices: Grace[] = [];
  #dueMs: number;

  constructor(context: Context, nowMs: number) {
    const { state, options } = context;
    this.#context = context;
    this.#startMs = nowMs;
    for (const { brokerId, fenced } of state.brokers.all())
      if (!fenced)
        this.#awaited.set(brokerId, { wasNodeInContact: false, hasRival: false, busyDiskMs: -NEVER, reason: null });
    const hasNodes = [...this.#awaited.keys()].some((brokerId) => this.#hasController(brokerId));
    this.#dueMs = hasNodes ? nowMs + CONTACT_SHARE * options.brokerSessionTimeoutMs : NEVER;
  }

  /** When to call {@link tick}. */
  get dueMs(): number {
    return this.#dueMs;
  }

  /** Notes which nodes have outlived the fail-over. */
  tick(): null {
    this.#dueMs = NEVER;
    for (const [brokerId, awaited] of this.#awaited) awaited.wasNodeInContact = this.#isNodeInContact(brokerId);
    return null;
  }

  /** Notes a request to register, whatever its result. */
  noteRegistration({ clusterId, brokerId, incarnationId }: RegisterBrokerCommand): void {
    const { state, options } = this.#context;
    const awaited = this.#awaited.get(brokerId);
    if (awaited === undefined || clusterId !== options.clusterId) return;
    awaited.hasRival ||= state.brokers.get(brokerId)?.incarnationId !== incarnationId;
  }

  noteBusyDisk(brokerId: number, nowMs: number): void {
    const awaited = this.#awaited.get(brokerId);
    if (awaited !== undefined) awaited.busyDiskMs = nowMs;
  }

  /** Extends a session that has expired, if there is a reason. Returns false if the broker must be fenced. */
  tryExtend(brokerId: number, nowMs: number): boolean {
    const awaited = this.#awaited.get(brokerId);
    const extension = awaited === undefined ? null : this.#extensionOf(brokerId, awaited, nowMs);
    if (awaited === undefined || extension === null) return false;
    const { untilMs, reason } = extension;
    sometimes('controller: first heartbeat awaited beyond a session');
    this.#context.sessions.extend(brokerId, untilMs);
    if (awaited.reason !== reason) this.#notices.push({ brokerId, reason });
    awaited.reason = reason;
    return true;
  }

  /** The extensions since the last call that have a new reason. */
  takeNotices(): readonly Grace[] {
    return this.#notices.splice(0);
  }

  #extensionOf(brokerId: number, awaited: Awaited, nowMs: number): { untilMs: number; reason: string } | null {
    if (this.#isHeard(brokerId)) return null; // invariant 1
    if (awaited.hasRival || this.#context.sickness.hangs(brokerId)) return null; // invariant 6
    const sessionMs = this.#context.options.brokerSessionTimeoutMs;
    const fetchedMs = this.#context.sessions.fetchedMs(brokerId);
    if (fetchedMs !== null) {
      const untilMs = Math.min(fetchedMs + sessionMs, this.#startMs + MAX_SESSIONS * sessionMs); // invariant 7
      if (untilMs > nowMs) return { untilMs, reason: 'it fetches the metadata' }; // invariant 2
    }
    const untilMs = Math.min(nowMs + STEP_SHARE * sessionMs, this.#startMs + 2 * sessionMs);
    const reason =
      untilMs > nowMs ? (this.#whySecondSession(brokerId, awaited) ?? this.#whyAlive(brokerId, awaited, nowMs)) : null;
    return reason === null ? null : { untilMs, reason };
  }

  #whySecondSession(brokerId: number, { wasNodeInContact }: Awaited): string | null {
    if (this.#hasController(brokerId)) {
      // Invariants 3 and 5.
      return wasNodeInContact && this.#isNodeInContact(brokerId) ? 'the controller of its node is running' : null;
    }
    let silent = 0;
    for (const id of this.#awaited.keys())
      if (this.#context.sessions.fetchedMs(id) === null && !this.#isHeard(id)) silent++;
    const areMostSilent = areMostAway(silent, this.#awaited.size); // invariant 4
    return areMostSilent ? 'most brokers have not reached this controller' : null;
  }

  /** Invariants 8 and 9. */
  #whyAlive(brokerId: number, { busyDiskMs }: Awaited, nowMs: number): string | null {
    const { sickness, options } = this.#context;
    const withinMs = RESPONSE_SHARE * options.brokerSessionTimeoutMs;
    if (sickness.reports.hasResponded(brokerId, withinMs, nowMs)) return 'it responds to other nodes';
    return nowMs - busyDiskMs < withinMs ? 'its disk is busy' : null;
  }

  #isHeard(brokerId: number): boolean {
    return this.#context.sessions.get(brokerId)?.heard === true;
  }

  /** In Kafka, a broker and a controller with the same id are one node. Native brokers have ids of their own. */
  #hasController(brokerId: number): boolean {
    return this.#context.state.brokers.clusterKind() === 'kafka' && this.#context.isController(brokerId);
  }

  #isNodeInContact(brokerId: number): boolean {
    if (!this.#hasController(brokerId)) return false;
    const limitMs = CONTACT_SHARE * this.#context.options.brokerSessionTimeoutMs;
    const others = this.#context.otherControllers().filter(({ id }) => id === brokerId);
    const isOwnNode = others.length === 0;
    return isOwnNode || others.some(({ msSinceLastFetch }) => (msSinceLastFetch ?? NEVER) <= limitMs);
  }
}
