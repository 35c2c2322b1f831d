/** Compares what the controller has ordered and created with the model's folders, and with what producers know. */
import type { Uuid } from '../../../src/base/uuid.ts';
import type { DeletedTopic } from '../../../src/schema/commands/reports/kept-reports.ts';
import { violations } from '../../metadata/invariants.ts';
import type { Folder } from './broker.ts';
import type { KeptWorld } from './kept-world.ts';
import { type Entry, Log } from './log.ts';
import type { ModelTopic, Partition } from './partition.ts';
import { TOPIC } from './plan.ts';

/** The gaps that admit each kind of loss. */
const LOST_EARLY = ['no-early-segments', 'no-log'];
const LOST_ACKNOWLEDGED = ['out-of-sync', 'no-log'];
const LOST_WITH_ACKS_1 = ['no-leader-log', ...LOST_ACKNOWLEDGED];
const ABORTED = ['unknown-transaction'];
const RETURNED = ['unknown-start'];

type Admits = (kinds: readonly string[]) => boolean;

/** The manual admits that a broker which was silent for this long, and did not restart, may meet a staged folder. */
const LONG_SILENCE_MS = 20_000;

export class Oracle {
  /** The topics that were restored, by name. */
  readonly restored = new Set<string>();
  readonly #world: KeptWorld;
  readonly #stagedIds = new Set<Uuid>();
  /** The restored topics that a client has checked. */
  readonly #checkedIds = new Set<Uuid>();
  /** Their codes, by the new name. */
  readonly #acceptedGaps = new Map<string, readonly string[]>();
  /** By broker id: for how long it was frozen at most. */
  readonly #frozenMs = new Map<number, number>();

  constructor(world: KeptWorld) {
    this.#world = world;
  }

  accepted(newName: string, gaps: readonly string[]): void {
    this.#acceptedGaps.set(newName, [...(this.#acceptedGaps.get(newName) ?? []), ...gaps]);
  }

  frozen(brokerId: number, durationMs: number): void {
    this.#frozenMs.set(brokerId, (this.#frozenMs.get(brokerId) ?? 0) + durationMs);
  }

  checked(topicId: Uuid): void {
    this.#checkedIds.add(topicId);
  }

  releasesFiles(brokerId: number, topicId: Uuid): void {
    this.#world.counters.add('check.U10');
    if (!this.#checkedIds.has(topicId)) this.#world.fail('U10', `node ${brokerId} gives up the files of ${topicId}`);
  }

  orderedToStage(newTopicId: Uuid): void {
    this.#stagedIds.add(newTopicId);
  }

  orderedToKeep(brokerId: number, { topicId, name }: DeletedTopic): void {
    this.#world.counters.add('check.U6');
    if (this.#exists(topicId)) this.#world.fail('U6', `node ${brokerId} must keep ${name}`);
  }

  removesStaged(brokerId: number, topicId: Uuid): void {
    this.#world.counters.add('check.U1');
    if (this.#exists(topicId)) this.#world.fail('U1', `node ${brokerId} removes the folders of ${topicId}`);
  }

  cannotOpen(brokerId: number, topic: ModelTopic, { partition, topicId }: Folder): void {
    if ((this.#frozenMs.get(brokerId) ?? 0) >= LONG_SILENCE_MS) this.#world.counters.add('exception.longSilence');
    else this.#world.fail('U1', `broker ${brokerId} finds the id ${topicId} in ${topic.name}-${partition}`);
  }

  created(topic: ModelTopic): void {
    const world = this.#world;
    const old = world.metadata.first(TOPIC);
    // Only a restore gives a new partition a leader epoch.
    const isRestored = this.#stagedIds.has(topic.topicId) || topic.partitions.some(({ record }) => record.leaderEpoch);
    if (old === undefined || !isRestored) return;
    this.restored.add(topic.name);
    for (const problem of violations(world.metadata.state)) world.fail('U9', problem);
    for (const [at, before] of old.partitions.entries()) {
      const after = topic.partitions[at];
      if (after === undefined) world.fail('U2', `${topic.name} has no partition ${at}`);
      else this.#checkPartition(topic, before, after);
    }
    world.reach('created', topic.name);
  }

  #checkPartition({ name, topicId }: ModelTopic, before: Partition, after: Partition): void {
    const world = this.#world;
    const { partition, isr, replicas, leaderEpoch } = after.record;
    const logOn = (brokerId: number): Log => {
      const folder = world.node(brokerId).broker.find(name, after);
      return folder?.topicId === topicId ? folder.log : new Log();
    };
    const gaps = (this.#acceptedGaps.get(name) ?? []).filter((code) => code.endsWith(`:${partition}`));
    const admits: Admits = (kinds) => kinds.some((kind) => gaps.includes(`${kind}:${partition}`));
    for (const brokerId of isr) {
      const [log, where] = [logOn(brokerId), `${name}-${partition} on broker ${brokerId}`];
      this.#checkMessages(before, log, where, admits);
      if (!admits(RETURNED)) this.#checkStart(before, log, where, isr);
      this.#checkMarkers(before, log, where, admits);
      if (textOf(log) !== textOf(logOn(isr[0] ?? brokerId))) world.fail('U3', `${where} differs from broker ${isr[0]}`);
    }
    if (replicas.some((brokerId) => logOn(brokerId).entries.some(({ epoch }) => epoch >= leaderEpoch)))
      world.fail('U3', `${name}-${partition} begins with the leader epoch ${leaderEpoch}, which a log has`);
    world.counters.add(gaps.length === 0 ? 'restored.whole' : 'restored.withGap');
    if (replicas.some((id) => !isr.includes(id) && logOn(id).entries.length > 0))
      world.counters.add('restored.follower');
  }

  #checkMessages(before: Partition, log: Log, where: string, admits: Admits): void {
    const check = (promised: ReadonlyMap<number, Entry>, kinds: readonly string[]): void => {
      for (const [offset, entry] of promised) {
        if (offset < before.deletedBefore || log.has(offset, entry)) continue;
        if (!admits(kinds) && !(offset < log.startOffset && admits(LOST_EARLY)))
          this.#world.fail('U2', `${where} lacks offset ${offset}, and no gap says ${kinds}`);
      }
    };
    check(before.acknowledged, LOST_ACKNOWLEDGED);
    check(before.appended, LOST_WITH_ACKS_1);
  }

  #checkStart({ record }: Partition, log: Log, where: string, isr: readonly number[]): void {
    const world = this.#world;
    // A replica is surely at hand if no fault and no earlier restore has touched its node, and no report was lost.
    const isSimple = world.plan.lossChance === 0 && this.restored.size === 1;
    const isAtHand = (brokerId: number): boolean => !world.plan.faults.some(({ nodeId }) => nodeId === brokerId);
    const inSync = isSimple ? [...record.isr, ...record.elr].filter(isAtHand) : [];
    for (const brokerId of [...isr, ...inSync]) {
      const { renamed } = world.node(brokerId).broker;
      const kept = renamed.find(
        ({ topicId, partition }) => topicId === record.topicId && partition === record.partition,
      );
      const known = Math.min(kept?.log.startOffset ?? 0, log.entries.length);
      if (known > 0) world.counters.add('check.U4');
      if (log.startOffset < known && log.entries.slice(log.startOffset, known).some(({ end }) => end === 'OPEN'))
        world.fail('U4', `${where} starts at ${log.startOffset}, but broker ${brokerId} started at ${known}`);
    }
  }

  #checkMarkers(before: Partition, log: Log, where: string, admits: Admits): void {
    const world = this.#world;
    if (log.openTransactions().length > 0) world.fail('U5', `${where} has an open transaction`);
    for (const { epoch, transaction, end } of log.entries) {
      if (transaction === null || epoch <= before.record.leaderEpoch) continue;
      world.counters.add(`marker.${end}`);
      const isWrong = end === 'COMMIT' ? transaction.end !== end : transaction.end === 'COMMIT' && !admits(ABORTED);
      if (isWrong) world.fail('U5', `${where} has the marker ${end} for ${JSON.stringify(transaction)}`);
    }
  }

  #exists(topicId: Uuid): boolean {
    return this.#world.metadata.topics.get(topicId)?.deletedMs === null;
  }
}

function textOf({ entries, startOffset }: Log): string {
  const readable = entries
    .slice(startOffset)
    .map(({ epoch, end, transaction }) => [epoch, end, transaction?.startedMs]);
  return JSON.stringify([startOffset, readable]);
}
