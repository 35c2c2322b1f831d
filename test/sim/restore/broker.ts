/** A model of what a Kafka broker does with messages. It acts on its own copy of the metadata, which may be stale. */
import { ERROR_NUMBERS } from '../../../src/base/error.ts';
import { epoch, type OffsetAndEpoch, offset } from '../../../src/base/ids.ts';
import {
  type LogEndQuery,
  OFFSET_OUT_OF_RANGE,
  type PartitionResponse,
} from '../../../src/brokers/core/log-end-search.ts';
import type { HostedReplica } from '../../../src/brokers/core/restore-guard.ts';
import type { ReportedLog } from '../../../src/metadata/partitions/log-end.ts';
import type { PartitionRecord } from '../../../src/metadata/records.ts';
import { logFrom } from '../../fixtures/reported-logs.ts';

export type Partition = Pick<
  PartitionRecord,
  'partition' | 'replicas' | 'isr' | 'leader' | 'leaderEpoch' | 'partitionEpoch'
>;

export interface Entry {
  readonly epoch: number;
  readonly message: number;
}

/** The logs of a broker, by partition. */
export type Disk = ReadonlyMap<number, { readonly entries: readonly Entry[]; readonly start: number }>;

export class Broker {
  readonly id: number;
  /** Of its process; −1: it is stopped. */
  brokerEpoch = -1;
  /** It sends heartbeats and gets metadata. */
  isConnected = false;
  /** It recovers its logs, and asks to stay fenced. */
  isRecovering = false;
  failsToReport = false;
  /** The end of its copy of the metadata, which is on its disk. */
  metadataEnd: OffsetAndEpoch = { offset: offset(0), epoch: epoch(0) };
  /** Its logs of other topics than the one with messages. */
  otherReplicas: readonly HostedReplica[] = [];
  /** Those of them that it has deleted. */
  readonly deletedReplicas: HostedReplica[] = [];
  #partitions: readonly Partition[] = [];
  /** By partition and offset. The entries before the start of a log stay, but the broker does not show them. */
  readonly #logs = new Map<number, readonly Entry[]>();
  readonly #starts = new Map<number, number>();
  /** By partition: an epoch that it has begun as the leader, and that has no messages. */
  readonly #emptyEpochs = new Map<number, number>();

  constructor(id: number) {
    this.id = id;
  }

  /** Its logs stay on its disk. */
  stop(): void {
    this.brokerEpoch = -1;
    this.isConnected = false;
    this.#partitions = [];
    this.#emptyEpochs.clear();
  }

  /** A broker that starts may act on metadata in which its previous process still leads. */
  beginEpochs(partitions: readonly Partition[]): void {
    for (const { partition, leader, leaderEpoch } of partitions)
      if (leader === this.id && leaderEpoch > 0) this.#emptyEpochs.set(partition, leaderEpoch);
  }

  /** Drops the logs of partitions that are missing or no longer list this broker. */
  applyMetadata(partitions: readonly Partition[]): void {
    this.#partitions = partitions;
    for (const partition of this.#logs.keys())
      if (partitions[partition]?.replicas.includes(this.id) !== true) this.#dropLog(partition);
  }

  copyDisk(): Disk {
    return new Map(
      [...this.#logs].map(([partition, entries]) => [partition, { entries, start: this.startOf(partition) }]),
    );
  }

  replaceDisk(disk: Disk): void {
    for (const partition of this.hostedPartitions()) this.#dropLog(partition);
    for (const [partition, { entries, start }] of disk) {
      this.#logs.set(partition, entries);
      this.#starts.set(partition, start);
    }
  }

  #dropLog(partition: number): void {
    this.#logs.delete(partition);
    this.#starts.delete(partition);
  }

  /** Metadata lacks the other topics. A running broker deletes their logs; one that starts only sets them aside. */
  dropOtherReplicas(): void {
    if (this.#partitions.length > 0) this.deletedReplicas.push(...this.otherReplicas);
    this.otherReplicas = [];
  }

  /** The partitions of which it has a log. */
  hostedPartitions(): readonly number[] {
    return [...this.#logs.keys()];
  }

  /** The partition, if this broker believes that it leads it. */
  leading(partition: number): Partition | null {
    const known = this.#partitions[partition];
    return known?.leader === this.id ? known : null;
  }

  /** Whether both brokers run and agree on the leader epoch. A leader follows itself. */
  follows(leader: Broker, partition: number): boolean {
    const known = this.#partitions[partition];
    if (known?.leader !== leader.id || !known.replicas.includes(this.id)) return false;
    return known.leaderEpoch === leader.leading(partition)?.leaderEpoch;
  }

  log(partition: number): readonly Entry[] {
    return this.#logs.get(partition) ?? [];
  }

  startOf(partition: number): number {
    return this.#starts.get(partition) ?? 0;
  }

  /** Forward by retention or DeleteRecords, or back if a crash has lost the checkpoint. */
  moveStart(partition: number, startOffset: number): void {
    this.#starts.set(partition, startOffset);
  }

  logEnd(partition: number): ReportedLog {
    const start = this.startOf(partition);
    const ends = this.log(partition).map(({ epoch }, at) => [epoch, at + 1]);
    return logFrom(start, Object.fromEntries(ends.slice(start)));
  }

  /** As in Kafka, it responds only about its own replicas, in the leader epoch of its metadata. */
  respond(query: LogEndQuery): readonly PartitionResponse[] {
    return query.partitions.map((asked): PartitionResponse => {
      const { topic, partition } = asked;
      const known = this.#partitions[partition];
      if (known?.leaderEpoch !== asked.leaderEpoch || !known.replicas.includes(this.id))
        return { topic, partition, errorCode: ERROR_NUMBERS.UNKNOWN_LEADER_EPOCH };
      const log = this.logEnd(partition);
      const found = { topic, partition, errorCode: ERROR_NUMBERS.NONE };
      if (!('epoch' in asked)) return { ...found, offset: query.kind === 'starts' ? log.startOffset : log.offset };
      const reached = Math.max(log.epoch, this.#emptyEpochs.get(partition) ?? -1);
      if (reached < asked.epoch) return { topic, partition, errorCode: OFFSET_OUT_OF_RANGE };
      const end = log.epochEnds.find((each) => each.epoch <= asked.epoch);
      return {
        ...found,
        divergingEpoch: { epoch: end?.epoch ?? asked.epoch, endOffset: end?.offset ?? log.startOffset },
      };
    });
  }

  append(partition: number, entry: Entry): void {
    this.#logs.set(partition, [...this.log(partition), entry]);
  }

  /** Drops the end of a log, by default its newer half, as a crash does with what was not flushed. */
  loseTail(partition: number, keptMessages: number = Math.floor(this.log(partition).length / 2)): void {
    this.#logs.set(partition, this.log(partition).slice(0, Math.max(keptMessages, this.startOf(partition))));
  }

  /** The length of the prefix that both logs share. As in Kafka, only epochs are compared. */
  matchedOffset(leader: Broker, partition: number): number {
    const [own, other] = [this.log(partition), leader.log(partition)];
    const diverging = own.findIndex(({ epoch }, at) => epoch !== other[at]?.epoch);
    return diverging < 0 ? own.length : diverging;
  }

  /** Truncates the log where it diverges from the leader's, copies up to `maxMessages`, and learns the start. */
  fetch(leader: Broker, partition: number, maxMessages: number): void {
    this.#emptyEpochs.delete(partition);
    const from = this.matchedOffset(leader, partition);
    const leaderStart = leader.startOf(partition);
    const fetched = leader.log(partition).slice(from, Math.max(from, leaderStart) + maxMessages);
    this.moveStart(partition, Math.max(Math.min(this.startOf(partition), from), leaderStart));
    this.#logs.set(partition, [...this.log(partition).slice(0, from), ...fetched]);
  }
}
