/** Invariants on who may lead a partition. */

import { ELR_FEATURE } from '../../../src/metadata/features.ts';
import { effectiveTopicConfig, type PartitionView, partitionView } from '../../../src/metadata/image-readers.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { MetadataRecord, PartitionChangeRecord, RegisterBrokerRecord } from '../../../src/metadata/records.ts';
import { rowOf } from '../../../src/metadata/topics.ts';
import type { ElectLeadersCommand } from '../../../src/schema/commands/commands.ts';
import {
  allPartitions,
  type CompletedCommand,
  type PlacedRecord,
  type ReceivedCommand,
  RecordOracle,
  Violation,
} from './oracle.ts';

/** M3 (who may enter the ELR), M6 and M7, checked at each change of a partition. */
export class Elections extends RecordOracle {
  readonly id = 'M7';
  readonly invariant =
    'a leader from outside the ISR only from the ELR, or where loss was permitted, and then it is recovering alone';
  /** Requests that may cause unclean elections, by question number. They have no answer yet, or an unknown outcome. */
  readonly #uncleanAsked = new Map<number, ElectLeadersCommand>();
  /**
   * Partitions of this transaction that are led by the last known leader, because the replicas in the ELR have lost
   * their data.
   */
  #withoutElr: { readonly name: string; readonly elr: readonly number[] }[] = [];

  override asked({ command, number }: ReceivedCommand): void {
    if (command.kind === 'ElectLeaders' && command.electionType !== 'PREFERRED')
      this.#uncleanAsked.set(number, command);
  }

  override completed({ number, result }: CompletedCommand): void {
    if (result.kind === 'reply' || result.failure.code !== 'OUTCOME_UNKNOWN') this.#uncleanAsked.delete(number);
  }

  override before({ record }: PlacedRecord, state: MetadataState): void {
    if (record.kind !== 'PartitionChange') return;
    const topic = state.topics.byId(record.topicId);
    if (topic === undefined) return;
    const before = partitionView(state.partitions, rowOf(topic, record.partition), record.partition);
    const name = `${topic.name}-${record.partition}`;
    this.#checkElr(name, before, record);
    const isUnclean = this.#checkLeader(name, before, record, state, topic.name);
    if (isUnclean) this.countCheck('M7: a leader comes from outside the ISR');
    if (record.leaderRecoveryState === 'RECOVERED') this.countCheck('M6: a leader recovers');
    if (record.leaderRecoveryState === 'RECOVERING' && !isUnclean) {
      broken('M6', `${name} becomes RECOVERING without an unclean election`);
    }
  }

  override after({ record }: PlacedRecord, state: MetadataState): void {
    if (record.kind !== 'PartitionChange') return;
    const topic = state.topics.byId(record.topicId);
    if (topic === undefined) return;
    const { leaderRecoveryState, isr } = partitionView(
      state.partitions,
      rowOf(topic, record.partition),
      record.partition,
    );
    if (leaderRecoveryState === 'RECOVERING' && isr.length > 1) {
      broken('M6', `${topic.name}-${record.partition} is RECOVERING with the ISR [${isr.join(', ')}]`);
    }
  }

  /**
   * A broker that registers again without a clean shutdown may have lost data, and an unregistered broker is gone. Both
   * leave the ELR.
   */
  override unit(records: readonly MetadataRecord[]): void {
    const withoutElr = this.#withoutElr;
    this.#withoutElr = [];
    const left = new Set<number>();
    for (const record of records)
      if (record.kind === 'RegisterBroker' || record.kind === 'UnregisterBroker') left.add(record.brokerId);
    for (const { name, elr } of withoutElr) {
      const passedOver = elr.filter((broker) => !left.has(broker));
      if (passedOver.length > 0)
        this.fail(`${name}: the last known leader leads, though [${passedOver.join(', ')}] are in the ELR`);
    }
  }

  /** Returns whether the change is an unclean election. */
  #checkLeader(
    name: string,
    before: PartitionView,
    record: PartitionChangeRecord,
    state: MetadataState,
    topicName: string,
  ): boolean {
    const { leader } = record;
    if (leader === null || leader < 0 || before.isr.includes(leader) || completesMove(before, record)) return false;
    const isr = record.isr ?? before.isr;
    if (isr.length !== 1 || isr[0] !== leader) {
      this.fail(`${name}: ${leader} was not in the ISR and leads with the ISR [${isr.join(', ')}]`);
    }
    if (before.elr.includes(leader)) return false;
    const isLastKnown =
      before.isr.length === 0 && before.lastKnownElr.length === 1 && before.lastKnownElr[0] === leader;
    const isPermitted =
      effectiveTopicConfig(state, topicName, 'unclean.leader.election.enable') === 'true' ||
      this.#isAskedFor(topicName, record.partition, leader);
    if (isLastKnown && !isPermitted) this.#withoutElr.push({ name, elr: before.elr });
    if (!isLastKnown && !isPermitted) {
      this.fail(
        `${name}: ${leader} leads, from outside the ISR [${before.isr.join(', ')}], and nobody has permitted it`,
      );
    }
    if (record.leaderRecoveryState !== 'RECOVERING' && before.leaderRecoveryState !== 'RECOVERING') {
      broken('M6', `${name}: ${leader} leads after an unclean election and is not RECOVERING`);
    }
    return true;
  }

  /** Whether an operator requested this leader, or any leader, and accepted the loss of records. */
  #isAskedFor(topic: string, partition: number, leader: number): boolean {
    return [...this.#uncleanAsked.values()].some(
      ({ partitions }) =>
        partitions === null ||
        partitions.some(
          (asked) => asked.topic === topic && asked.partition === partition && (asked.leader ?? leader) === leader,
        ),
    );
  }

  #checkElr(name: string, before: PartitionView, record: PartitionChangeRecord): void {
    const stray = (record.elr ?? []).filter((broker) => !before.isr.includes(broker) && !before.elr.includes(broker));
    if (stray.length > 0) broken('M3', `${name}: [${stray.join(', ')}] enter the ELR from outside the ISR`);
  }
}

/** The old replicas are removed when the last new one enters the ISR. A new replica may lead at once. */
function completesMove(before: PartitionView, { replicas, isr }: PartitionChangeRecord): boolean {
  if (before.removingReplicas.length === 0 || replicas === null || isr === null) return false;
  const target = before.replicas.filter((broker) => !before.removingReplicas.includes(broker));
  return replicas.join() === target.join() && before.addingReplicas.every((broker) => isr.includes(broker));
}

const INVARIANTS = {
  M3: 'only former members of the ISR enter the ELR',
  M6: 'RECOVERING comes of an unclean election only, and is alone in the ISR',
} as const;

function broken(id: keyof typeof INVARIANTS, what: string): never {
  throw new Violation(id, INVARIANTS[id], what);
}

/**
 * Checks who must be in the ELR, and who must not. The election invariants check that no replica enters it from outside
 * the ISR.
 */
export class EligibleReplicas extends RecordOracle {
  readonly id = 'M3';
  readonly invariant = 'below the minimum, a replica that leaves the ISR stays eligible, unless it has lost its data';
  /** By incarnation: the epoch of the previous incarnation, if that shut down cleanly. */
  readonly #previousEpochs = new Map<string, number | null>();
  /** Replicas that are neither in the ISR nor in the ELR any more, for the current transaction. */
  #dropped: { readonly name: string; readonly broker: number }[] = [];
  /** Brokers that have lost their data or are gone, for the current transaction. */
  #lost = new Set<number>();

  override asked({ command }: ReceivedCommand): void {
    if (command.kind === 'RegisterBroker') this.#previousEpochs.set(command.incarnationId, command.previousBrokerEpoch);
  }

  override before({ record }: PlacedRecord, state: MetadataState): void {
    if (record.kind === 'UnregisterBroker') this.#lost.add(record.brokerId);
    else if (record.kind === 'RegisterBroker' && this.#isUnclean(record, state)) this.#lost.add(record.brokerId);
    if (record.kind !== 'PartitionChange' || !hasElr(state)) return;
    const topic = state.topics.byId(record.topicId);
    if (topic === undefined) return;
    const before = partitionView(state.partitions, rowOf(topic, record.partition), record.partition);
    const isr = record.isr ?? before.isr;
    const elr = record.elr ?? before.elr;
    const replicas = record.replicas ?? before.replicas;
    if (elr.length > 0) this.countCheck('M3: a replica is eligible outside the ISR');
    const minIsr = Number(effectiveTopicConfig(state, topic.name, 'min.insync.replicas'));
    if (isr.length >= Math.min(minIsr, replicas.length)) return;
    // After an unclean election, only the new leader's records count.
    const leader = record.leader ?? -1;
    if (leader >= 0 && !mayBeEligible(leader, before) && !completesMove(before, record)) {
      const { name } = topic;
      if (elr.length > 0)
        this.fail(`${name}-${record.partition}: [${elr.join(', ')}] stay eligible without its records`);
      return;
    }
    for (const broker of replicas)
      if (mayBeEligible(broker, before) && !isr.includes(broker) && !elr.includes(broker))
        this.#dropped.push({ name: `${topic.name}-${record.partition}`, broker });
  }

  override unit(_records: readonly MetadataRecord[], state: MetadataState): void {
    const [dropped, lost] = [this.#dropped, this.#lost];
    this.#dropped = [];
    this.#lost = new Set();
    // Without the feature, there are no ELRs.
    if (!hasElr(state)) return;
    for (const { name, broker } of dropped)
      if (!lost.has(broker)) this.fail(`${name}: ${broker} is not eligible any more, and has lost nothing`);
    for (const broker of lost) this.#checkNowhere(broker, state);
  }

  #isUnclean({ brokerId, incarnationId }: RegisterBrokerRecord, state: MetadataState): boolean {
    const existing = state.brokers.get(brokerId);
    if (existing === undefined || existing.incarnationId === incarnationId) return false;
    return this.#previousEpochs.get(incarnationId) !== existing.brokerEpoch;
  }

  #checkNowhere(broker: number, state: MetadataState): void {
    for (const { topic, partition, row } of allPartitions(state)) {
      const { elr } = partitionView(state.partitions, row, partition);
      if (elr.includes(broker))
        this.fail(`${topic.name}-${partition}: ${broker} is eligible, and has lost what it had`);
    }
  }
}

function hasElr(state: MetadataState): boolean {
  return state.features.levelOf(ELR_FEATURE) > 0;
}

function mayBeEligible(broker: number, { isr, elr }: PartitionView): boolean {
  return isr.includes(broker) || elr.includes(broker);
}
