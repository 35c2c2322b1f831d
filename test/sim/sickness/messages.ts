/** The producers with acks=1. A leader acknowledges each message at once, and its followers copy it a moment later. */
import type { ComparedLog, ComparedLogEnd, LogTail } from '../../../src/schema/commands/commands.ts';
import { chance } from '../world/random-streams.ts';
import type { PartitionView } from './committed.ts';
import type { SicknessWorld } from './sickness-world.ts';

/** How often the followers lack the newest message. */
const LAG_SHARE = 0.4;

interface Logs {
  /** The last leader, also while the partition has none. */
  writer: number;
  /** By broker. */
  readonly ends: Map<number, number>;
  /** The requests in the sockets of a paused writer. It acknowledges them when it wakes up, even too late. */
  queued: number;
  saved: { readonly from: number; readonly to: number } | null;
}

/** The acknowledged messages that a change of leaders drops. */
export interface Loss {
  readonly writer: number;
  readonly count: number;
  readonly isSaved: boolean;
}

export class Messages {
  readonly #world: SicknessWorld;
  readonly #logs = new Map<string, Logs>();

  constructor(world: SicknessWorld) {
    this.#world = world;
  }

  /** Sends one message to each partition. */
  produce(): void {
    const { committed, brokers, streams } = this.#world;
    for (const partition of committed.view.partitions.values()) {
      const leader = brokers.get(partition.leader);
      if (partition.producers === 'idempotent' || leader === undefined || leader.isLockedOut) continue;
      const logs = this.#logs.get(partition.name) ?? { writer: leader.id, ends: new Map(), queued: 0, saved: null };
      this.#logs.set(partition.name, logs);
      logs.queued++;
      if (!leader.canAppend) continue;
      const end = endOf(logs, leader.id) + logs.queued;
      const lag = Number(chance(streams.stream('lags'), LAG_SHARE));
      for (const id of partition.replicas) if (leader.isCopiedBy(id, partition)) logs.ends.set(id, end - lag);
      logs.ends.set(leader.id, end);
      logs.queued = 0;
    }
  }

  /** The broker's connections are reset, so the requests in them get no acknowledgement. */
  discardRequests(brokerId: number): void {
    for (const logs of this.#logs.values()) if (logs.writer === brokerId) logs.queued = 0;
  }

  endAt(brokerId: number, log: ComparedLog): ComparedLogEnd {
    const endOffset = this.#logs.get(`${log.topic}-${log.partition}`)?.ends.get(brokerId) ?? 0;
    return { ...log, endOffset, endEpoch: 0, plainEndOffset: endOffset, plainEpoch: 0 };
  }

  save(brokerId: number, { topic, partition, fromOffset }: LogTail): void {
    const logs = this.#logs.get(`${topic}-${partition}`);
    if (logs?.writer === brokerId) logs.saved = { from: fromOffset, to: endOf(logs, brokerId) };
  }

  /** Whether the last leader has messages that no other replica has. */
  hasTail({ name, replicas }: PartitionView): boolean {
    const logs = this.#logs.get(name);
    return (
      logs !== undefined && replicas.every((id) => id === logs.writer || endOf(logs, id) < endOf(logs, logs.writer))
    );
  }

  /** Drops the messages that a new leader lacks; null: there are none. */
  truncate({ name, leader }: PartitionView): Loss | null {
    const logs = this.#logs.get(name);
    if (logs === undefined || leader < 0 || leader === logs.writer) return null;
    const { writer, saved } = logs;
    const [from, to] = [endOf(logs, leader), endOf(logs, writer) + logs.queued];
    const ends = new Map([...logs.ends].map(([id, end]) => [id, Math.min(end, from)]));
    this.#logs.set(name, { writer: leader, ends, queued: 0, saved: null });
    return to <= from
      ? null
      : { writer, count: to - from, isSaved: saved !== null && saved.from <= from && saved.to >= to };
  }
}

function endOf({ ends }: Logs, brokerId: number): number {
  return ends.get(brokerId) ?? 0;
}
