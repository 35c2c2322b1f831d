/**
 * Has nodes read the newest batches of their logs, and says what these show about the producers of a topic.
 *
 * Invariants:
 * 1. One batch without a producer id, in any log of a topic, counts for the whole topic.
 * 2. The leader's log has the newest batches. So the followers' logs count only if it cannot be read, and not while
 *    its result is late.
 */
import type { Producers } from '../../../../base/brokers/early-gate.ts';
import { MAX_READ_TOPICS, type ReadLogsOrder } from '../../../../schema/commands/reports/log-reading.ts';
import type { WatchReport } from '../watch-report.ts';

interface Order {
  readonly orderId: number;
  /** null: all. */
  readonly topics: ReadonlySet<string> | null;
  state: 'awaited' | 'read' | 'unreadable';
}

export class LogReadings {
  /** By node. */
  readonly #orders = new Map<number, Order[]>();
  readonly #plainTopics = new Set<string>();
  #untilMs = 0;

  /** Whether a result is missing, and not late yet. */
  isPending(nowMs: number): boolean {
    return nowMs < this.#untilMs && this.#orders.keys().some((nodeId) => this.#awaitedFrom(nodeId) !== undefined);
  }

  hasAsked(nodeId: number, topic: string): boolean {
    return this.#orderAbout(nodeId, topic) !== undefined;
  }

  /** `leaderId` null: its node cannot read logs. */
  producersOf(topic: string, leaderId: number | null, inSync: readonly number[]): Producers {
    if (this.#plainTopics.has(topic)) return 'NOT_IDEMPOTENT'; // invariant 1
    const ofLeader = leaderId === null ? 'unreadable' : this.#orderAbout(leaderId, topic)?.state;
    if (ofLeader !== 'unreadable') return ofLeader === 'read' ? 'IDEMPOTENT' : 'UNREAD'; // invariant 2
    return inSync.some((id) => this.#orderAbout(id, topic)?.state === 'read') ? 'IDEMPOTENT' : 'UNREAD';
  }

  /** `topics` null: all. Those that do not fit into one order are left for the next. */
  ask(nodeId: number, topics: ReadonlySet<string> | null, orderId: number, untilMs: number): void {
    const order: Order = {
      orderId,
      topics: topics && new Set(topics.values().take(MAX_READ_TOPICS)),
      state: 'awaited',
    };
    this.#orders.getOrInsert(nodeId, []).push(order);
    this.#untilMs = Math.max(this.#untilMs, untilMs);
  }

  /** The node must read its logs again. What it has found stays known. */
  forget(nodeId: number): void {
    this.#orders.delete(nodeId);
  }

  orderFor(nodeId: number): ReadLogsOrder | undefined {
    const order = this.#awaitedFrom(nodeId);
    return order && { orderId: order.orderId, ...(order.topics && { topics: [...order.topics] }) };
  }

  /** Returns whether the report has a new result. */
  noteReport({ nodeId, logsRead }: WatchReport): boolean {
    const order = this.#awaitedFrom(nodeId);
    if (order === undefined || logsRead?.orderId !== order.orderId) return false;
    const { plainTopics, isComplete } = logsRead;
    for (const topic of plainTopics.slice(0, MAX_READ_TOPICS)) this.#plainTopics.add(topic);
    order.state = isComplete && plainTopics.length <= MAX_READ_TOPICS ? 'read' : 'unreadable';
    return true;
  }

  #awaitedFrom(nodeId: number): Order | undefined {
    return this.#orders.get(nodeId)?.find(({ state }) => state === 'awaited');
  }

  #orderAbout(nodeId: number, topic: string): Order | undefined {
    return this.#orders.get(nodeId)?.find(({ topics }) => topics?.has(topic) ?? true);
  }
}
