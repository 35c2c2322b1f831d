/**
 * Decides from evidence that a broker's process is gone, so that it need not be waited for until its session expires.
 * This is soft state. Standby controllers collect evidence too, because the active one often dies with the broker.
 *
 * Invariants:
 *  1. Silence is no evidence: a connection must have closed, or the supervisor must have seen the process end.
 *  2. Network failures are no evidence against a broker that is connected to this controller. While one of its
 *     listeners holds a connection, only the refusal of another one counts.
 *  3. A listener that began to refuse while the broker was still connected is behind a firewall, and proves nothing.
 *  4. If most brokers are missing, the fault is probably here: no refusal is acted on at once, and missing
 *     connections prove nothing.
 *  5. Waiting is counted in short steps, so a pause of this controller does not count as a broker's absence.
 *  6. One listener that closes and refuses is enough. A proxy in front of another may never notice the crash.
 *  7. A broker that sends unary heartbeats needs no connection between them. So the lack of one counts only together
 *     with a listener that has closed and refuses.
 *  8. Any client can name a broker's id in a fetch. So a closed connection by itself counts only if this active
 *     controller has accepted a heartbeat or the registration of that broker.
 *  9. A Kafka broker that is only disconnected may still acknowledge messages. Its successor may register, but only
 *     the watch for sick brokers, or the end of its session, fences it.
 */
import { assertNever } from '../../base/assert.ts';
import {
  type BrokerEvidence,
  DROPS_AS_REFUSAL,
  HELD_AFTER_MS,
  type ListenerEvidence,
} from '../../base/brokers/broker-evidence.ts';
import type { Uuid } from '../../base/uuid.ts';
import { type BrokerRegistration, type BrokerTable, brokerKindOf } from '../../metadata/brokers.ts';
import type { ControllerOptions } from '../options.ts';
import { areMostAway } from './common-faults.ts';

/** The connections of a dying process close within this time of each other, also through proxies. */
const TOGETHER_MS = 500;
const STEP_MS = 20;
/** After a fail-over, how much longer than most others a broker may take to find the new controller. */
const STRAGGLER_MS = 40;
/** The pause before a broker is reported again, if its fencing was not written. */
const RETRY_MS = 1000;
const NEVER = Number.POSITIVE_INFINITY;

/** The kinds of evidence, strongest first. */
export type CrashCause = 'process-ended' | 'listener-closed' | 'disconnected';

/** The verdict that the process of a registration is gone. */
export interface Crash {
  readonly brokerId: number;
  readonly brokerEpoch: number;
  readonly cause: CrashCause;
  /** The evidence, as part of a sentence. */
  readonly evidence: string;
  /** When the first sign was seen, on the monotonic clock. */
  readonly sinceMs: number;
}

type Brokers = Pick<BrokerTable, 'get' | 'all' | 'active'>;

interface Listener {
  /** host:port. */
  readonly address: string;
  /** When the open connection was accepted; null: there is none. */
  openedMs: number | null;
  /** When it closed a connection that it had held; null: never. */
  lostMs: number | null;
  /** Connections that it has dropped since. */
  drops: number;
  /** It has refused a connection since. */
  hasRefused: boolean;
}

/** All evidence about one broker id. */
interface Observed {
  connections: number;
  /** When it lost its connection to the active controller; null: it has one, or works without one. */
  missingSinceMs: number | null;
  /** This controller, as the active one, has accepted a heartbeat or its registration. */
  isHeard: boolean;
  /** Its last connection was to this controller, as the active one. Otherwise it may still be looking for it. */
  wasServed: boolean;
  /** Its last connection carried unary calls. */
  isBetweenCalls: boolean;
  /** The listeners of one registration. */
  watched: { readonly brokerEpoch: number; readonly listeners: Listener[] } | null;
  /** The processes of registrations below `endOffset` with one of these directories have ended. */
  ended: { readonly endOffset: number; readonly directories: readonly Uuid[]; readonly atMs: number } | null;
  crash: Crash | null;
}

interface Suspect {
  waitedMs: number;
  /** The part of the wait since most brokers are connected. */
  aloneMs: number;
  notBeforeMs: number;
}

export class CrashDetector {
  readonly #options: Pick<ControllerOptions, 'fastFencing' | 'brokerDisconnectTimeoutMs' | 'brokerSessionTimeoutMs'>;
  readonly #observed = new Map<number, Observed>();
  readonly #suspects = new Map<number, Suspect>();
  /** null: this controller is not active. */
  #brokers: Brokers | null = null;
  #leaderLostMs: number | null = null;
  #steppedMs = 0;
  #dueMs = NEVER;

  constructor(options: ControllerOptions) {
    this.#options = options;
  }

  /** When to call {@link takeCrash}; Infinity while no broker is under suspicion. */
  get dueMs(): number {
    return this.#dueMs;
  }

  /** Notes that this controller has stopped following a leader. Until then that leader watched the brokers. */
  noteLeaderLost(nowMs: number): void {
    this.#leaderLostMs = nowMs;
  }

  activate(brokers: Brokers, nowMs: number): void {
    if (!this.#options.fastFencing) return;
    this.#brokers = brokers;
    for (const { brokerId } of brokers.active()) {
      const observed = this.#observe(brokerId);
      observed.wasServed = false;
      observed.isBetweenCalls = false;
      if (observed.connections > 0) observed.missingSinceMs = null;
      else observed.missingSinceMs = Math.max(observed.missingSinceMs ?? 0, this.#leaderLostMs ?? nowMs);
      this.#suspect(brokerId, nowMs);
    }
  }

  deactivate(): void {
    this.#brokers = null;
    this.#leaderLostMs = null;
    this.#suspects.clear();
    this.#dueMs = NEVER;
    for (const observed of this.#observed.values()) {
      observed.crash = null;
      observed.isHeard = false;
      observed.wasServed = false;
    }
  }

  /** Takes an observation. `brokers`: the registrations that this controller knows, up to `logEndOffset`. */
  note(evidence: BrokerEvidence, brokers: Brokers, logEndOffset: number, nowMs: number): void {
    if (!this.#options.fastFencing) return;
    const { brokerId } = evidence;
    // A standby may not have applied a registration yet. There, an id that any client can name must erase nothing.
    const mayForget = this.#brokers !== null || brokers.get(brokerId) !== undefined;
    if (mayForget && !this.#observed.has(brokerId)) this.#forgetUnregistered(brokers);
    const observed = this.#observe(brokerId);
    switch (evidence.kind) {
      case 'connected':
        observed.connections++;
        observed.missingSinceMs = null;
        break;
      case 'disconnected':
      case 'callsEnded':
        if (--observed.connections > 0) return;
        observed.isBetweenCalls = evidence.kind === 'callsEnded';
        observed.missingSinceMs = nowMs;
        observed.wasServed = this.#brokers !== null && observed.isHeard; // invariant 8
        // Any client can name an id, so only those of brokers are kept.
        if (brokers.get(brokerId) === undefined && observed.ended === null) this.#observed.delete(brokerId);
        break;
      case 'listenerAccepted':
      case 'listenerClosed':
      case 'listenerRefused':
        noteListener(observed, evidence, nowMs);
        break;
      case 'processEnded':
        observed.ended = { endOffset: logEndOffset, directories: evidence.directories, atMs: nowMs };
        break;
      default:
        assertNever(evidence);
    }
    this.#suspect(brokerId, nowMs);
  }

  /** Notes a heartbeat of the registered process, which refutes earlier evidence. */
  noteHeartbeat(brokerId: number, nowMs: number): void {
    const observed = this.#observed.get(brokerId);
    if (observed === undefined) return;
    observed.isHeard = true;
    // Between calls, the lack of a connection is always recent.
    if (observed.isBetweenCalls && nowMs - (observed.crash?.sinceMs ?? nowMs) > TOGETHER_MS) observed.crash = null;
    // The last heartbeat of a process may wait in a queue while its connection closes.
    if (observed.missingSinceMs !== null && nowMs - observed.missingSinceMs <= TOGETHER_MS) return;
    observed.missingSinceMs = null;
    observed.ended = null;
    observed.crash = null;
  }

  /** Notes a new registration, to which the evidence about earlier ones does not apply. */
  noteRegistration(brokerId: number): void {
    const observed = this.#observe(brokerId);
    observed.isHeard = true;
    observed.missingSinceMs = null;
    this.#suspects.delete(brokerId);
  }

  /** Why the process of this registration counts as gone; null: it may be running. */
  crashOf({ brokerId, brokerEpoch }: BrokerRegistration): Crash | null {
    const crash = this.#observed.get(brokerId)?.crash ?? null;
    return crash?.brokerEpoch === brokerEpoch ? crash : null;
  }

  /** Whether the evidence shows that the process has ended, and not only that it is disconnected. */
  hasEnded(broker: BrokerRegistration): boolean {
    return (this.crashOf(broker)?.cause ?? 'disconnected') !== 'disconnected';
  }

  /** Whether this controller has a connection to one of the listeners, which a crash would close. */
  watchesListenerOf({ brokerId, brokerEpoch }: BrokerRegistration): boolean {
    const watched = this.#observed.get(brokerId)?.watched;
    return watched?.brokerEpoch === brokerEpoch && watched.listeners.some(({ openedMs }) => openedMs !== null);
  }

  /** Like {@link dueCrash}, but the broker is then not reported again for a while. */
  takeCrash(nowMs: number): Crash | null {
    const crash = this.dueCrash(nowMs);
    const suspect = crash && this.#suspects.get(crash.brokerId);
    if (suspect) suspect.notBeforeMs = nowMs + RETRY_MS;
    return crash;
  }

  /**
   * Examines the suspects, and returns the crash of one that must be fenced now. After null, `dueMs` is in the future.
   */
  dueCrash(nowMs: number): Crash | null {
    const brokers = this.#brokers;
    if (brokers === null) return null;
    const stepMs = Math.min(nowMs - this.#steppedMs, 2 * STEP_MS); // invariant 5
    this.#steppedMs = nowMs;
    const areMostMissing = this.#areMostMissing(brokers, nowMs);
    let due: Crash | null = null;
    for (const [brokerId, suspect] of this.#suspects) {
      suspect.waitedMs += stepMs;
      suspect.aloneMs = areMostMissing ? 0 : suspect.aloneMs + stepMs;
      const broker = brokers.get(brokerId);
      const observed = this.#observed.get(brokerId);
      const crash = broker && observed ? weigh(broker, observed, nowMs) : null;
      if (!broker || !observed || crash === null || suspect.waitedMs > this.#options.brokerSessionTimeoutMs) {
        this.#suspects.delete(brokerId);
        continue;
      }
      const isDue = this.#hasWaitedEnough(crash.cause, suspect, observed.wasServed, areMostMissing);
      // A successor may register as soon as the evidence is strong, even while the fencing waits.
      if (isDue || crash.cause !== 'disconnected') observed.crash = crash;
      const isLeftToWatch = crash.cause === 'disconnected' && brokerKindOf(broker) === 'kafka'; // invariant 9
      if (isDue && (broker.fenced || isLeftToWatch)) this.#suspects.delete(brokerId);
      else if (isDue && due === null && suspect.notBeforeMs <= nowMs) due = crash;
    }
    if (due !== null) this.#dueMs = nowMs;
    else this.#dueMs = this.#suspects.size === 0 ? NEVER : nowMs + STEP_MS;
    return due;
  }

  #hasWaitedEnough(cause: CrashCause, suspect: Suspect, wasServed: boolean, areMostMissing: boolean): boolean {
    const timeoutMs = this.#options.brokerDisconnectTimeoutMs;
    if (cause === 'process-ended') return true;
    if (cause === 'disconnected') return suspect.aloneMs >= timeoutMs;
    if (areMostMissing) return suspect.waitedMs >= timeoutMs;
    return wasServed || suspect.aloneMs >= STRAGGLER_MS;
  }

  /** Invariant 4. */
  #areMostMissing(brokers: Brokers, nowMs: number): boolean {
    const active = brokers.active();
    let missing = 0;
    for (const broker of active) {
      const observed = this.#observed.get(broker.brokerId);
      if (observed === undefined || observed.missingSinceMs === null) continue;
      if (!observed.isBetweenCalls || weigh(broker, observed, nowMs) !== null) missing++; // invariant 7
    }
    return areMostAway(missing, active.length);
  }

  /** Puts the broker under suspicion if there is evidence against it, and ends the suspicion if it is connected. */
  #suspect(brokerId: number, nowMs: number): void {
    const broker = this.#brokers?.get(brokerId);
    const observed = this.#observed.get(brokerId);
    if (broker === undefined || observed === undefined) return;
    const crash = weigh(broker, observed, nowMs);
    if (crash === null) {
      this.#suspects.delete(brokerId);
      return;
    }
    if (this.#suspects.size === 0) this.#steppedMs = nowMs;
    if (!this.#suspects.has(brokerId)) this.#suspects.set(brokerId, { waitedMs: 0, aloneMs: 0, notBeforeMs: 0 });
    this.#dueMs = Math.min(this.#dueMs, crash.cause === 'disconnected' ? nowMs + STEP_MS : nowMs);
  }

  /** This outlives terms of office, so it would otherwise keep every id that a broker has ever had. */
  #forgetUnregistered(brokers: Brokers): void {
    for (const [brokerId, { connections, ended }] of this.#observed)
      if (connections === 0 && ended === null && brokers.get(brokerId) === undefined) this.#observed.delete(brokerId);
  }

  #observe(brokerId: number): Observed {
    let observed = this.#observed.get(brokerId);
    if (observed === undefined) {
      observed = {
        connections: 0,
        missingSinceMs: null,
        isHeard: false,
        wasServed: false,
        isBetweenCalls: false,
        watched: null,
        ended: null,
        crash: null,
      };
      this.#observed.set(brokerId, observed);
    }
    return observed;
  }
}

function noteListener(observed: Observed, { kind, brokerEpoch, address }: ListenerEvidence, nowMs: number): void {
  if (observed.watched?.brokerEpoch !== brokerEpoch) observed.watched = { brokerEpoch, listeners: [] };
  const { listeners } = observed.watched;
  let listener = listeners.find((known) => known.address === address);
  if (listener === undefined) {
    listener = { address, openedMs: null, lostMs: null, drops: 0, hasRefused: false };
    listeners.push(listener);
  }
  if (kind === 'listenerClosed' && isHeld(listener, nowMs)) {
    listener.lostMs = nowMs;
    listener.drops = 0;
    listener.hasRefused = false;
  } else if (kind === 'listenerRefused' || (kind === 'listenerClosed' && ++listener.drops >= DROPS_AS_REFUSAL)) {
    listener.hasRefused = true;
  }
  listener.openedMs = kind === 'listenerAccepted' ? nowMs : null;
}

function isHeld({ openedMs }: Listener, nowMs: number): boolean {
  return openedMs !== null && nowMs - openedMs >= HELD_AFTER_MS;
}

/** The strongest evidence against a registration; null: there is none. */
function weigh(broker: BrokerRegistration, observed: Observed, nowMs: number): Crash | null {
  const { brokerId, brokerEpoch, logDirs } = broker;
  const { ended, missingSinceMs, isBetweenCalls } = observed;
  if (ended !== null && brokerEpoch < ended.endOffset && ended.directories.some((id) => logDirs.includes(id))) {
    const sinceMs = Math.min(ended.atMs, missingSinceMs ?? NEVER);
    return { brokerId, brokerEpoch, cause: 'process-ended', evidence: 'its process ended', sinceMs };
  }
  if (missingSinceMs === null) return null; // invariant 2
  const listeners = observed.watched?.brokerEpoch === brokerEpoch ? observed.watched.listeners : [];
  const closed = listeners.filter((listener) => !isHeld(listener, nowMs));
  const lost = closed.filter(({ lostMs }) => lostMs !== null && lostMs >= missingSinceMs - TOGETHER_MS); // invariant 3
  const leftMs = observed.wasServed && !isBetweenCalls ? missingSinceMs : NEVER;
  const sinceMs = Math.min(...lost.map(({ lostMs }) => lostMs ?? NEVER), leftMs);
  const refusing = lost.find(({ hasRefused }) => hasRefused); // invariant 6
  if (refusing !== undefined) {
    const evidence = `its connections closed, and ${refusing.address} stopped accepting connections`;
    return { brokerId, brokerEpoch, cause: 'listener-closed', evidence, sinceMs };
  }
  if (isBetweenCalls) return null; // invariant 7
  if (closed.length < listeners.length) return null; // invariant 2
  if (lost.length === 0 && !observed.wasServed) return null; // invariant 1
  const evidence = 'its connections closed, and it did not reconnect';
  return { brokerId, brokerEpoch, cause: 'disconnected', evidence, sinceMs };
}
