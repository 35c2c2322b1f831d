/** A cluster whose machines, disks and network are slow compared with the timeouts. */
import type { Cluster, Message } from './cluster.ts';

export interface Slowness {
  readonly messageMs: number;
  /** The time for a vote to become durable. */
  readonly writeMs: number;
}

/** Runs until a leader has committed something, or `untilMs`. Everything takes its time; nothing is lost. */
export function runSlowly(cluster: Cluster, { messageMs, writeMs }: Slowness, untilMs: number): boolean {
  const arrivals = new Map<Message, number>();
  const writes = new Map<number, { readonly version: number; readonly atMs: number }>();
  for (;;) {
    if (cluster.leaders.some((node) => node.up.status().highWatermark !== null)) return true;
    for (const message of cluster.messages)
      if (!arrivals.has(message)) arrivals.set(message, cluster.nowMs + messageMs);
    for (const { id, pendingState } of cluster.running) {
      if (pendingState === null) writes.delete(id);
      else if (writes.get(id)?.version !== pendingState.version)
        writes.set(id, { version: pendingState.version, atMs: cluster.nowMs + writeMs });
    }
    const due = cluster.messages.map((message) => arrivals.get(message) ?? 0);
    const timers = cluster.running.map((node) => node.up.status().nextDeadlineMs);
    const nextMs = Math.max(
      cluster.nowMs,
      Math.min(...due, ...timers, ...[...writes.values()].map(({ atMs }) => atMs)),
    );
    if (nextMs > untilMs) return false;
    cluster.nowMs = nextMs;
    for (const message of cluster.messages) if ((arrivals.get(message) ?? 0) <= nextMs) cluster.deliver(message);
    for (const node of cluster.running) {
      if ((writes.get(node.id)?.atMs ?? Number.POSITIVE_INFINITY) <= nextMs) cluster.persistState(node);
      cluster.beginFlush(node);
      cluster.finishFlush(node);
      cluster.turnEnd(node);
      cluster.step(node, { kind: 'tick' });
    }
  }
}
