/** Finds in the metadata log when partitions had no leader. */
import type { SingleRecord } from '../../../../src/metadata/record-types.ts';
import type { MetadataBatch } from '../../metadata-log.ts';

const NO_LEADER = -1;

/** A time in which a partition had no leader. */
export interface Outage {
  /** Topic and number, as in `mixed-2`. */
  readonly partition: string;
  /** Wall times. The end is infinite if no leader came. */
  readonly fromMs: number;
  readonly toMs: number;
  /** The in-sync replicas under the last leader. */
  readonly isr: readonly number[];
  /** Those of them that could have led: the same batch leaves them neither fenced nor shutting down. */
  readonly candidates: readonly number[];
}

/** In the order of their starts. */
export function findOutages(log: readonly MetadataBatch[]): readonly Outage[] {
  const replay = new Replay();
  for (const batch of log) replay.apply(batch);
  return replay.outages;
}

type Draft = { -readonly [Field in keyof Outage]: Outage[Field] };

class Replay {
  readonly outages: Draft[] = [];
  readonly #topicNames = new Map<string, string>();
  readonly #isrs = new Map<string, readonly number[]>();
  readonly #ongoing = new Map<string, Draft>();
  readonly #activeBrokers = new Set<number>();

  apply({ atMs, records }: MetadataBatch): void {
    const known = this.outages.length;
    for (const record of records) this.#applyRecord(record, atMs);
    // A controller may change the partitions first, and then fence their broker.
    for (const outage of this.outages.slice(known))
      outage.candidates = outage.isr.filter((id) => this.#activeBrokers.has(id));
  }

  #applyRecord(record: SingleRecord, atMs: number): void {
    if (record.kind === 'Topic') this.#topicNames.set(record.topicId, record.name);
    else if (record.kind === 'RegisterBroker' || record.kind === 'BrokerRegistrationChange') {
      if (record.fenced === true || record.inControlledShutdown === true) this.#activeBrokers.delete(record.brokerId);
      else if (record.fenced === false) this.#activeBrokers.add(record.brokerId);
    } else if (record.kind === 'Partition' || record.kind === 'PartitionChange') {
      const partition = `${this.#topicNames.get(record.topicId)}-${record.partition}`;
      if (record.leader !== null) this.#changeLeader(partition, record.leader, atMs);
      if (record.isr !== null) this.#isrs.set(partition, record.isr);
    }
  }

  #changeLeader(partition: string, leader: number, atMs: number): void {
    const ongoing = this.#ongoing.get(partition);
    if (leader === NO_LEADER && ongoing === undefined) {
      const isr = this.#isrs.get(partition) ?? [];
      const outage = { partition, fromMs: atMs, toMs: Number.POSITIVE_INFINITY, isr, candidates: [] };
      this.outages.push(outage);
      this.#ongoing.set(partition, outage);
    } else if (leader !== NO_LEADER && ongoing !== undefined) {
      ongoing.toMs = atMs;
      this.#ongoing.delete(partition);
    }
  }
}
