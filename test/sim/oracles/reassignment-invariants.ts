import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import { during, type PartitionContents } from './contents.ts';
import { type CompletedCommand, type PlacedRecord, RecordOracle } from './oracle.ts';

/** Only an old replica may be out of sync, and only if the partition does not get fewer. */
function mayEnd(old: readonly number[], target: readonly number[], isr: readonly number[]): boolean {
  const behind = target.filter((broker) => !isr.includes(broker));
  if (behind.length === 0) return true;
  return behind.length < target.length && target.length >= old.length && behind.every((broker) => old.includes(broker));
}

/**
 * Checks that reassignments were requested, and when they end. Invariants of the state ensure that added and removed
 * brokers are replicas.
 */
export class Reassignments extends RecordOracle<PartitionContents> {
  readonly id = 'M13';
  readonly invariant =
    'a reassignment is over exactly when the added replicas are in sync, or all if the factor falls; success means that it began';
  /** Names of topics by id, including deleted ones. */
  readonly #ids = new Map<string, string[]>();
  /** The current record fills an empty ISR, but elects no leader. */
  #namesLastMember = false;

  override before({ record }: PlacedRecord, state: MetadataState): void {
    if (record.kind !== 'PartitionChange') return;
    const topic = state.topics.byId(record.topicId);
    if (topic === undefined) return;
    const row = topic.rowOf(record.partition);
    const { partitions } = state;
    this.#namesLastMember = partitions.isrOf(row).length === 0 && record.isr !== null && record.leader === null;
    const name = `${topic.name}-${record.partition}`;
    const [replicas, adding] = [partitions.replicasOf(row), partitions.addingOf(row)];
    const after = record.replicas ?? replicas;
    const left = replicas.filter((broker) => !after.includes(broker));
    if (left.length > 0 && record.leader === null)
      this.fail(`[${left.join()}] leave ${name}, and its leader epoch stays: they would not notice`);
    const wasMoving = adding.length + partitions.removingOf(row).length > 0;
    const moves = [record.addingReplicas ?? adding, record.removingReplicas ?? partitions.removingOf(row)];
    if (!wasMoving || moves.flat().length > 0) return;
    this.countCheck('M13: a reassignment ends');
    const isr = record.isr ?? partitions.isrOf(row);
    const old = replicas.filter((broker) => !adding.includes(broker));
    const isTakenBack = old.length === after.length && old.every((broker) => after.includes(broker));
    if (!isTakenBack && !mayEnd(old, after, isr))
      this.fail(`the reassignment of ${name} to [${after.join()}] is over, with [${isr.join()}] in sync`);
  }

  override after({ record }: PlacedRecord, state: MetadataState): void {
    if (record.kind === 'Topic') this.#ids.set(record.name, [...(this.#ids.get(record.name) ?? []), record.topicId]);
    if (record.kind !== 'PartitionChange') return;
    const topic = state.topics.byId(record.topicId);
    if (topic === undefined) return;
    const row = topic.rowOf(record.partition);
    // An unclean election brings a replica into the ISR. If that completes a reassignment, it ends with the leader's
    // next change, its recovery, as in KRaft.
    if (state.partitions.isRecovering(row)) return;
    // When the ELR is turned off, an empty ISR gets a replica that is down. The reassignment ends with its election.
    if (this.#namesLastMember) return;
    const removing = state.partitions.removingOf(row);
    if (removing.length + state.partitions.addingOf(row).length === 0) return;
    this.countCheck('M13: a reassignment is under way');
    const stays = (broker: number): boolean => !removing.includes(broker);
    const isr = state.partitions.isrOf(row).filter(stays);
    const target = state.partitions.replicasOf(row).filter(stays);
    const old = state.partitions.replicasOf(row).filter((broker) => !state.partitions.addingOf(row).includes(broker));
    if (mayEnd(old, target, isr))
      this.fail(`${topic.name}-${record.partition} is still being reassigned, though [${isr.join()}] are in sync`);
  }

  override completed({ command, result, receivedMs, completedMs }: CompletedCommand): void {
    if (result.kind !== 'reply' || result.reply.kind !== 'AlterPartitionReassignments') return;
    if (command.kind !== 'AlterPartitionReassignments') return;
    for (const [index, { name, partitions }] of result.reply.topics.entries()) {
      for (const [at, { partition, failure }] of partitions.entries()) {
        const replicas = command.topics[index]?.partitions[at]?.replicas ?? null;
        if (failure !== null) continue;
        if (replicas !== null) this.#hasBegun(name, partition, replicas);
        else this.#isTakenBack(name, partition, receivedMs, completedMs);
      }
    }
  }

  #isTakenBack(name: string, partition: number, fromMs: number, toMs: number): void {
    this.countCheck('M13: a reassignment is taken back');
    const held = (this.#ids.get(name) ?? []).flatMap((id) => during(this.given.of(id, partition), fromMs, toMs));
    if (!held.some(({ addingReplicas, removingReplicas }) => addingReplicas.length + removingReplicas.length === 0))
      this.fail(`the reassignment of ${name}-${partition} is said to be taken back, and goes on`);
  }

  #hasBegun(name: string, partition: number, wanted: readonly number[]): void {
    const contents = (this.#ids.get(name) ?? []).flatMap((id) => this.given.of(id, partition));
    const isTarget = contents.some(
      ({ replicas, removingReplicas }) =>
        replicas.filter((id) => !removingReplicas.includes(id)).join() === wanted.join(),
    );
    if (!isTarget) this.fail(`${name}-${partition} is said to go to [${wanted.join()}]; no such record is committed`);
  }
}
