/**
 * Records what each controller's process has seen of the brokers, and tells whether that proves a crash. It does not
 * know which brokers are dead: the same observations could have come from a living one.
 */

import type { BrokerEvidence, FetchEvidence, ListenerEvidence } from '../../../src/base/brokers/broker-evidence.ts';
import type { NodeId } from '../../../src/base/ids.ts';
import type { BrokerRegistration } from '../../../src/metadata/brokers.ts';
import {
  CLOCK_MARGIN,
  type CompletedCommand,
  type NodeView,
  Oracle,
  type ReceivedCommand,
  TURN_SLACK_MS,
} from './oracle.ts';

// These limits repeat the product's on purpose, so that a bug in them is found.
/** A listener has held a connection that was open for this long. */
const HELD_MS = 100;
/** This many connections that a listener drops in a row are a refusal. */
const DROPS = 3;
/** A listener that closed longer than this before the broker's connections did is behind a firewall. */
const TOGETHER_MS = 500;
const NEVER = Number.POSITIVE_INFINITY;

interface Interval {
  readonly fromMs: number;
  /** Infinity: it has not ended. */
  toMs: number;
}

/** A listener has closed a connection that it had held. */
interface Loss {
  readonly atMs: number;
  drops: number;
  refusedMs: number;
}

interface Listener {
  /** When it accepted the open connection. */
  openedMs: number;
  readonly losses: Loss[];
}

interface SeenBroker {
  connections: number;
  /** The times without any connection from the broker. The first begins at −Infinity. */
  readonly gaps: Interval[];
  /** Its heartbeats without a response, by number. One that is handled late shows that the broker runs. */
  readonly heartbeats: Set<number>;
  /** When it lost its last connection, with no such heartbeat left; Infinity: it has not. */
  missingMs: number;
  /** By broker epoch and address. */
  readonly listeners: Map<number, Map<string, Listener>>;
}

/** One process of a controller. */
interface Watcher {
  readonly brokers: Map<number, SeenBroker>;
  readonly pauses: Interval[];
  /** When it was last seen as a follower. */
  followedMs: number;
}

interface Term {
  readonly watcher: Watcher;
  readonly beganMs: number;
  /** Until then, the previous leader served the brokers. */
  readonly followedMs: number;
}

export type BrokerKey = Pick<BrokerRegistration, 'brokerId' | 'brokerEpoch'>;

/** Reports no violation by itself. `BrokerProcessState` asks it about each fencing. */
export class CrashEvidence extends Oracle<{ readonly now: () => number; readonly disconnectTimeoutMs: number }> {
  readonly id = 'M10';
  readonly invariant = 'a broker counts as crashed only on evidence';
  readonly #watchers = new Map<NodeId, Watcher>();
  /** By leader epoch. */
  readonly #terms = new Map<number, Term>();

  override started({ id }: NodeView): void {
    this.#watchers.set(id, { brokers: new Map(), pauses: [], followedMs: -NEVER });
  }

  override afterEvent({ id, raft }: NodeView): void {
    const watcher = this.#watchers.get(id);
    if (watcher === undefined) return;
    if (raft.role === 'follower') watcher.followedMs = this.given.now();
    else if (raft.role === 'leader' && !this.#terms.has(raft.epoch))
      this.#terms.set(raft.epoch, { watcher, beganMs: this.given.now(), followedMs: watcher.followedMs });
  }

  override paused(node: NodeId, untilMs: number): void {
    const pauses = this.#watchers.get(node)?.pauses;
    const last = pauses?.at(-1);
    if (last !== undefined && last.toMs >= this.given.now()) last.toMs = Math.max(last.toMs, untilMs);
    else pauses?.push({ fromMs: this.given.now(), toMs: untilMs });
  }

  override asked({ number, controller, command }: ReceivedCommand): void {
    const watcher = this.#watchers.get(controller);
    if (watcher !== undefined && command.kind === 'BrokerHeartbeat')
      seenBroker(watcher, command.brokerId).heartbeats.add(number);
  }

  override completed({ number, controller, command }: CompletedCommand): void {
    if (command.kind === 'BrokerHeartbeat')
      this.#watchers.get(controller)?.brokers.get(command.brokerId)?.heartbeats.delete(number);
  }

  override evidenceSeen(node: NodeView, evidence: BrokerEvidence | FetchEvidence): void {
    const watcher = this.#watchers.get(node.id);
    if (watcher === undefined) return;
    const broker = seenBroker(watcher, evidence.brokerId);
    const nowMs = this.given.now();
    if ('brokerEpoch' in evidence) noteListener(broker, evidence, nowMs);
    else if (evidence.kind === 'connected') {
      broker.missingMs = NEVER;
      const gap = broker.gaps.at(-1);
      if (broker.connections++ === 0 && gap !== undefined) gap.toMs = nowMs;
    } else if (evidence.kind === 'disconnected' && --broker.connections === 0) {
      broker.gaps.push({ fromMs: nowMs, toMs: NEVER });
      if (broker.heartbeats.size === 0) broker.missingMs = nowMs;
      // A controller need not remember the listener of a broker that it does not know.
      if (node.state.brokers.get(evidence.brokerId) === undefined)
        for (const listener of [...broker.listeners.values()].flatMap((each) => [...each.values()]))
          listener.openedMs = NEVER;
    }
    const term = evidence.kind === 'listenerRefused' && node.active ? this.#terms.get(node.raft.epoch) : undefined;
    if (term !== undefined && outageMs(term, node.state.brokers.active()) < nowMs)
      this.countCheck('M10: a listener refuses while most brokers are missing');
  }

  /**
   * Whether the leader of `epoch` has had evidence of the broker's crash at some moment since `sinceMs`. While most of
   * the `active` brokers are missing, a lost connection proves nothing, and a refusal counts only after the timeout.
   */
  provesCrash(
    epoch: number,
    { brokerId, brokerEpoch }: BrokerKey,
    sinceMs: number,
    active: readonly BrokerKey[] = [],
  ): boolean {
    const term = this.#terms.get(epoch);
    // A process on a copied directory is not watched.
    if (term === undefined) return true;
    const { gaps, listeners } = seenBroker(term.watcher, brokerId);
    const watched = [...(listeners.get(brokerEpoch)?.values() ?? [])];
    const outageSinceMs = outageMs(term, active);
    return gaps.some(({ fromMs, toMs }) => {
      const firstMs = Math.max(fromMs, term.beganMs, sinceMs);
      const lastMs = Math.min(toMs, this.given.now());
      if (firstMs > lastMs) return false;
      const closed = watched.filter(({ openedMs }) => openedMs + HELD_MS * CLOCK_MARGIN >= firstMs);
      const losses = closed.flatMap((listener) => listener.losses);
      const missingMs = Math.max(fromMs, term.followedMs);
      const recent = losses.filter(({ atMs }) => atMs >= missingMs - TOGETHER_MS * CLOCK_MARGIN && atMs <= lastMs);
      const hasWaited = (untilMs: number): boolean => {
        const waitedMs = runningMs(term.watcher, Math.max(fromMs, term.beganMs), untilMs);
        return (waitedMs + TURN_SLACK_MS) * CLOCK_MARGIN >= this.given.disconnectTimeoutMs;
      };
      const refusedMs = Math.min(...recent.map((loss) => loss.refusedMs));
      if (refusedMs <= lastMs) return Math.max(firstMs, refusedMs) <= outageSinceMs || hasWaited(lastMs);
      const hasSeenClose = fromMs >= term.beganMs || recent.length > 0;
      return closed.length === watched.length && hasSeenClose && hasWaited(Math.min(lastMs, outageSinceMs));
    });
  }
}

/** Since when this leader has missed most of these brokers, and at least two; Infinity: it does not. */
function outageMs({ watcher, beganMs }: Term, active: readonly BrokerKey[]): number {
  const times = active.map(({ brokerId }) => seenBroker(watcher, brokerId).missingMs).filter((ms) => ms >= beganMs);
  return times.sort((a, b) => a - b)[Math.max(1, Math.floor(active.length / 2))] ?? NEVER;
}

function seenBroker({ brokers }: Watcher, brokerId: number): SeenBroker {
  let broker = brokers.get(brokerId);
  if (broker === undefined) {
    broker = {
      connections: 0,
      gaps: [{ fromMs: -NEVER, toMs: NEVER }],
      heartbeats: new Set(),
      missingMs: NEVER,
      listeners: new Map(),
    };
    brokers.set(brokerId, broker);
  }
  return broker;
}

function noteListener(
  { listeners }: SeenBroker,
  { kind, brokerEpoch, address }: ListenerEvidence,
  nowMs: number,
): void {
  const byAddress = listeners.get(brokerEpoch) ?? new Map<string, Listener>();
  const listener = byAddress.get(address) ?? { openedMs: NEVER, losses: [] };
  listeners.set(brokerEpoch, byAddress.set(address, listener));
  const loss = listener.losses.at(-1);
  if (kind === 'listenerClosed' && (nowMs - listener.openedMs) * CLOCK_MARGIN >= HELD_MS)
    listener.losses.push({ atMs: nowMs, drops: 0, refusedMs: NEVER });
  else if (loss !== undefined && (kind === 'listenerRefused' || (kind === 'listenerClosed' && ++loss.drops >= DROPS)))
    loss.refusedMs = Math.min(loss.refusedMs, nowMs);
  listener.openedMs = kind === 'listenerAccepted' ? nowMs : NEVER;
}

/** For how much of this time the process ran. It cannot tell the beginning of a pause from a slow turn. */
function runningMs({ pauses }: Watcher, fromMs: number, toMs: number): number {
  let pausedMs = 0;
  for (const pause of pauses)
    pausedMs += Math.max(0, Math.min(pause.toMs, toMs) - Math.max(pause.fromMs, fromMs) - TURN_SLACK_MS);
  return toMs - fromMs - pausedMs;
}
