import { partitionView } from '../../../src/metadata/image-readers.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import { HistoryWatch } from '../../metadata/history-watch.ts';
import { type CompletedCommand, type PlacedRecord, RecordOracle, Violation } from './oracle.ts';

/**
 * M4, M5 and the history part of M14. It uses the rules of {@link HistoryWatch}, which does not depend on how records
 * are applied.
 */
export class PartitionEpochs extends RecordOracle {
  readonly id = 'M5';
  readonly invariant =
    'leader and partition epochs rise by one with each change that says so; topic ids are never used again';
  readonly #watch = new HistoryWatch();

  override unit(records: readonly MetadataRecord[], state: MetadataState): void {
    const found = this.#watch.afterBatch(records, state);
    if (found.length === 0) return;
    throw new Violation(/^M\d+/.exec(found[0] ?? '')?.[0] ?? this.id, this.invariant, found.join('; '));
  }
}

/** Kafka's brokers take each new leader epoch for an election, so their coordinators read their logs again. */
export class LeaderEpochs extends RecordOracle {
  readonly id = 'M37';
  readonly invariant = 'a leader that stays gets a new epoch only when a replica is removed, or its directory fails';

  override before({ record }: PlacedRecord, state: MetadataState): void {
    if (record.kind !== 'PartitionChange' || record.leader === null) return;
    const topic = state.topics.byId(record.topicId);
    if (topic === undefined) return;
    const { leader, replicas } = partitionView(state.partitions, topic.rowOf(record.partition), record.partition);
    // The record about the directory follows.
    const mayHaveLostDirectory = (id: number): boolean =>
      record.isr?.includes(id) === false && (state.brokers.get(id)?.logDirs.length ?? 0) > 1;
    if (state.brokers.clusterKind() === 'kafka' && (record.directories !== null || replicas.some(mayHaveLostDirectory)))
      return;
    if (record.leader === leader && replicas.every((id) => (record.replicas ?? replicas).includes(id)))
      this.fail(`${topic.name}-${record.partition} gets a new leader epoch, and keeps the leader ${leader}`);
  }
}

export class BrokerEpochs extends RecordOracle {
  readonly id = 'M9';
  readonly invariant =
    'a broker epoch is the first offset of its registration, kept by the incarnation, carried by every change';
  #newest = -1;

  override before({ record, unitStart }: PlacedRecord, state: MetadataState): void {
    if (record.kind === 'RegisterBroker') {
      const existing = state.brokers.get(record.brokerId);
      const isSame = existing?.incarnationId === record.incarnationId;
      const wanted = isSame ? existing?.brokerEpoch : unitStart;
      this.countCheck(
        isSame || existing === undefined ? 'M9: a broker registers' : 'M9: another incarnation registers',
      );
      if (record.brokerEpoch !== wanted) {
        this.fail(`broker ${record.brokerId} is registered with epoch ${record.brokerEpoch}, not ${wanted}`);
      }
      if (!isSame && record.brokerEpoch <= this.#newest) {
        this.fail(
          `broker ${record.brokerId} gets the epoch ${record.brokerEpoch}; ${this.#newest} was given out before`,
        );
      }
      this.#newest = Math.max(this.#newest, record.brokerEpoch);
    }
    if (record.kind !== 'BrokerRegistrationChange' && record.kind !== 'UnregisterBroker') return;
    const epoch = state.brokers.get(record.brokerId)?.brokerEpoch;
    if (record.brokerEpoch !== epoch) {
      this.fail(`${record.kind} of broker ${record.brokerId} carries the epoch ${record.brokerEpoch}; it is ${epoch}`);
    }
  }
}

export class ProducerIdBlocks extends RecordOracle {
  readonly id = 'M17';
  readonly invariant =
    'blocks of producer ids are disjoint and grow; who is told one has it committed, and nobody else is told it';
  /** The ends of committed blocks of producer ids, with the epoch of the broker that got each. */
  readonly #owners = new Map<number, number>();
  readonly #reported = new Set<number>();

  override before({ record }: PlacedRecord, state: MetadataState): void {
    if (record.kind !== 'ProducerIds') return;
    const next = state.producerIds.nextProducerId ?? 0;
    if (record.nextProducerId <= next)
      this.fail(`the block that ends at ${record.nextProducerId} follows one at ${next}`);
    this.#owners.set(record.nextProducerId, record.brokerEpoch);
  }

  override completed({ command, result }: CompletedCommand): void {
    if (command.kind !== 'AllocateProducerIds' || result.kind !== 'reply') return;
    if (result.reply.kind !== 'AllocateProducerIds') return;
    const { producerIdStart, producerIdLen } = result.reply;
    const end = producerIdStart + producerIdLen;
    this.countCheck('M17: a block of producer ids is given out');
    const what = `broker ${command.brokerId} is told the block from ${producerIdStart} to ${end}`;
    if (this.#owners.get(end) !== command.brokerEpoch) this.fail(`${what}, which is not committed as its own`);
    if (this.#reported.has(end)) this.fail(`${what}, which was given out before`);
    this.#reported.add(end);
  }
}

export class BootstrapOnce extends RecordOracle {
  readonly id = 'M28';
  readonly invariant = 'bootstrap records appear once, as one unit, before anything else';
  #units = 0;
  #level = 0;

  override unit(records: readonly MetadataRecord[]): void {
    const levels = records.filter((record) => record.kind === 'FeatureLevel');
    const level = levels.find(({ name }) => name === 'metadata.version')?.level;
    // Later changes of levels write only what changes.
    if (level === this.#level) this.fail(`metadata.version is set to ${level} a second time`);
    this.#level = level ?? this.#level;
    if (this.#units === 0 && level === undefined)
      this.fail(`the first unit of the log begins with ${records[0]?.kind}`);
    this.#units++;
  }
}
