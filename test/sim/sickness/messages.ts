/** The producers with acks=1. A leader acknowledges each message at once, and its followers copy it a moment later. */
import type { ComparedLog, ComparedLogEnd, LogTail } from '../../../src/schema/commands/commands.ts';
import { chance } from '../world/random-streams.ts';
import type { PartitionView } from './committed.ts';
import { isOpenToClients } from './service.ts';
import type { SicknessWorld } from './sickness-world.ts';

/** How often a follower has caught up when the next message comes. Each follower lags by itself. */
const CAUGHT_UP_SHARE = 0.35;

interface Logs {
  /** The last leader, also while the partition has none. */
  writer: number;
  /** By broker. */
  readonly ends: Map<number, number>;
  /** The writer's log. A message is known by the time at which it was sent. */
  readonly sentMs: number[];
  /** The requests in the sockets of a paused writer. It acknowledges them when it wakes up, even too late. */
  queued: number[];
  saved: { readonly from: number; readonly to: number } | null;
}

/** The acknowledged messages that a change of leaders drops. */
export interface Loss {
  readonly writer: number;
  readonly count: number;
  readonly isSaved: boolean;
  /** The followers that had some of them. */
  readonly holders: readonly number[];
  /** When each of them was sent. */
  readonly sentMs: readonly number[];
  /** The same for those that are in no saved tail. */
  readonly unsavedMs: readonly number[];
}

export class Messages {
  /** All losses so far, with the partition as the change has left it. */
  readonly losses: (Loss & { readonly partition: PartitionView; readonly atMs: number })[] = [];
  readonly #world: SicknessWorld;
  readonly #logs = new Map<string, Logs>();

  constructor(world: SicknessWorld) {
    this.#world = world;
  }

  /** Sends one message to each partition. */
  produce(): void {
    const { committed, brokers, streams, timeline } = this.#world;
    for (const partition of committed.view.partitions.values()) {
      if (partition.producers === 'idempotent') continue;
      // These are drawn for every message, so that the same ones lag in both runs of a comparison.
      const fetches = partition.replicas.map(() =>
        chance(streams.stream(`lags of ${partition.name}`), CAUGHT_UP_SHARE),
      );
      const leader = brokers.get(partition.leader);
      if (leader === undefined || leader.isLockedOut) continue;
      const logs: Logs = this.#logs.get(partition.name) ?? {
        writer: leader.id,
        ends: new Map(),
        sentMs: [],
        queued: [],
        saved: null,
      };
      this.#logs.set(partition.name, logs);
      // A leader that no client reaches gets no message, and its followers catch up.
      const isSent = isOpenToClients(this.#world, leader.id);
      if (isSent) logs.queued.push(timeline.nowMs);
      if (!leader.canAppend) continue;
      const end = logs.sentMs.push(...logs.queued);
      for (const [at, id] of partition.replicas.entries())
        if ((!isSent || fetches[at] === true) && leader.isCopiedBy(id, partition)) logs.ends.set(id, end);
      logs.ends.set(leader.id, end);
      logs.queued = [];
    }
  }

  /** The broker's connections are reset, so the requests in them get no acknowledgement. */
  discardRequests(brokerId: number): void {
    for (const logs of this.#logs.values()) if (logs.writer === brokerId) logs.queued = [];
  }

  endOf(brokerId: number, partitionName: string): number {
    return this.#logs.get(partitionName)?.ends.get(brokerId) ?? 0;
  }

  endAt(brokerId: number, log: ComparedLog): ComparedLogEnd {
    const endOffset = this.endOf(brokerId, `${log.topic}-${log.partition}`);
    return { ...log, endOffset, endEpoch: 0, plainEndOffset: endOffset, plainEpoch: 0 };
  }

  save(brokerId: number, { topic, partition, fromOffset }: LogTail): void {
    const logs = this.#logs.get(`${topic}-${partition}`);
    if (logs?.writer === brokerId) logs.saved = { from: fromOffset, to: endOf(logs, brokerId) };
  }

  /** Drops the messages that a new leader lacks; null: there are none. */
  truncate(partition: PartitionView): Loss | null {
    const { name, leader } = partition;
    const logs = this.#logs.get(name);
    if (logs === undefined || leader < 0 || leader === logs.writer) return null;
    const { writer, saved } = logs;
    const from = endOf(logs, leader);
    const ends = new Map([...logs.ends].map(([id, end]) => [id, Math.min(end, from)]));
    this.#logs.set(name, { writer: leader, ends, sentMs: logs.sentMs.slice(0, from), queued: [], saved: null });
    const sentMs = [...logs.sentMs.slice(from), ...logs.queued];
    if (sentMs.length === 0) return null;
    const unsavedMs = sentMs.filter((_, at) => saved === null || from + at < saved.from || from + at >= saved.to);
    const holders = partition.replicas.filter((id) => id !== writer && endOf(logs, id) > from);
    const loss = { writer, count: sentMs.length, isSaved: unsavedMs.length === 0, holders, sentMs, unsavedMs };
    this.losses.push({ ...loss, partition, atMs: this.#world.timeline.nowMs });
    return loss;
  }
}

function endOf({ ends }: Logs, brokerId: number): number {
  return ends.get(brokerId) ?? 0;
}
