/** Runs a cluster whose machines, disks and network are slow compared with the timeouts. Nothing is lost. */
import type { Cluster, Message, TestNode } from './cluster.ts';

export interface Slowness {
  readonly messageMs: (message: Message) => number;
  /** The time for a vote or for records to become durable. */
  readonly flushMs: (node: TestNode) => number;
}

export class SlowCluster {
  slowness: Slowness;
  readonly #cluster: Cluster;
  /** When each message arrives, and each write ends. */
  readonly #endsMs = new WeakMap<object, number>();

  constructor(cluster: Cluster, slowness: Slowness) {
    this.#cluster = cluster;
    this.slowness = slowness;
  }

  /** The leader that has committed a record. */
  get leader(): TestNode | undefined {
    return this.#cluster.leaders.find((node) => node.up.status().highWatermark !== null);
  }

  /** Returns whether `isDone` came true within `forMs`. */
  run(forMs: number, isDone: () => boolean = () => false): boolean {
    const cluster = this.#cluster;
    const untilMs = cluster.nowMs + forMs;
    while (!isDone()) {
      const nextMs = Math.max(cluster.nowMs, this.#scheduleNext());
      if (nextMs > untilMs) return false;
      cluster.nowMs = nextMs;
      for (const message of cluster.messages) if (this.#hasEnded(message)) cluster.deliver(message);
      for (const node of cluster.running) {
        if (this.#hasEnded(node.pendingState)) cluster.persistState(node);
        if (this.#hasEnded(node.flush)) cluster.finishFlush(node);
        cluster.turnEnd(node);
      }
    }
    return true;
  }

  /** Gives new work its time, and returns that of the next event. */
  #scheduleNext(): number {
    const times = this.#cluster.messages.map((message) =>
      this.#schedule(message, () => this.slowness.messageMs(message)),
    );
    for (const node of this.#cluster.running) {
      this.#cluster.beginFlush(node);
      times.push(node.up.nextDeadlineMs);
      for (const write of [node.pendingState, node.flush])
        if (write !== null) times.push(this.#schedule(write, () => this.slowness.flushMs(node)));
    }
    return Math.min(...times);
  }

  #schedule(work: object, durationMs: () => number): number {
    const endMs = this.#endsMs.get(work) ?? this.#cluster.nowMs + durationMs();
    this.#endsMs.set(work, endMs);
    return endMs;
  }

  #hasEnded(work: object | null): boolean {
    return work !== null && (this.#endsMs.get(work) ?? Number.POSITIVE_INFINITY) <= this.#cluster.nowMs;
  }
}
