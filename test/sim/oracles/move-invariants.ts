/** The invariants of move jobs. A batch or transaction is a job's own if it contains the job's record. */
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import { runningJob } from '../../../src/metadata/moves/move-tables.ts';
import type { ConfigRecord, MetadataRecord, PartitionChangeRecord } from '../../../src/metadata/records.ts';
import { TRIED } from '../admin-op-schema.ts';
import { type PlacedRecord, RecordOracle } from './oracle.ts';

const THROTTLE = /^(leader|follower)\.replication\.throttled\.(rate|replicas)$/;

function isOfJob(records: readonly MetadataRecord[]): boolean {
  return records.some(({ kind }) => kind === 'MoveJob');
}

/** Checks how jobs start and undo reassignments. M13 checks how reassignments complete. */
export class SafeMoves extends RecordOracle {
  readonly id = 'M33';
  readonly invariant = 'no move lowers the number of in-sync replicas below what the partition had or needs';
  /** What would be wrong if the current unit were a job's. */
  #problems: string[] = [];

  override before({ record }: PlacedRecord, state: MetadataState): void {
    if (record.kind === 'MoveJob' && record.reason === TRIED) this.fail(`job ${record.jobId} was only to be checked`);
    const problem = record.kind === 'PartitionChange' ? problemOf(record, state) : null;
    if (problem !== null) this.#problems.push(problem);
  }

  override unit(records: readonly MetadataRecord[]): void {
    const [problem] = this.#problems;
    this.#problems = [];
    if (problem !== undefined && isOfJob(records)) this.fail(problem);
  }
}

function problemOf(change: PartitionChangeRecord, { topics, partitions, configs }: MetadataState): string | null {
  const topic = topics.byId(change.topicId);
  if (topic === undefined) return null;
  const row = topic.rowOf(change.partition);
  const name = `${topic.name}-${change.partition}`;
  const [replicas, isr] = [partitions.replicasOf(row), partitions.isrOf(row)];
  const [newReplicas, newIsr] = [change.replicas ?? replicas, change.isr ?? isr];
  if (newIsr.length < Math.min(isr.length, newReplicas.length))
    return `${name} had [${isr.join()}] in sync, and is left with [${newIsr.join()}] of [${newReplicas.join()}]`;
  const factorBefore = replicas.length - partitions.addingOf(row).length;
  const factor = newReplicas.length - (change.removingReplicas ?? partitions.removingOf(row)).length;
  const setting = 'min.insync.replicas';
  const needed = Number(configs.valueOf('TOPIC', topic.name, setting) ?? configs.valueOf('BROKER', '', setting) ?? 1);
  return factor < Math.min(factorBefore, needed) ? `${name} goes to ${factor} replicas, and needs ${needed}` : null;
}

export class NoThrottleLeft extends RecordOracle {
  readonly id = 'M34';
  readonly invariant = 'while no job runs, the throttles are exactly those that operators have set';
  /** The last change of each throttle by an operator. */
  readonly #wanted = new Map<string, ConfigRecord>();
  /** The rates and list entries that the job has added to each throttle, and that are still there. */
  readonly #ofJob = new Map<string, readonly string[]>();

  override before({ record }: PlacedRecord, state: MetadataState): void {
    if (record.kind !== 'RemoveTopic') return;
    const name = state.topics.byId(record.topicId)?.name;
    for (const [key, { resourceType, resourceName }] of this.#wanted)
      if (resourceType === 'TOPIC' && resourceName === name) {
        this.#wanted.delete(key);
        this.#ofJob.delete(key);
      }
  }

  override unit(records: readonly MetadataRecord[], state: MetadataState): void {
    const isJobs = isOfJob(records);
    for (const record of records) {
      if (record.kind !== 'Config' || !THROTTLE.test(record.name)) continue;
      const key = `${record.name} of ${record.resourceType} ${record.resourceName}`;
      if (isJobs) this.#noteJobChange(key, record);
      else this.#noteClientChange(key, record);
    }
    if (!isJobs || runningJob(state) !== null) return;
    for (const [key, { resourceType, resourceName, name, value }] of this.#wanted) {
      const found = state.configs.valueOf(resourceType, resourceName, name);
      if (found !== value) this.fail(`the job has ended, and ${key} is ${found} instead of ${value}`);
    }
  }

  #noteJobChange(key: string, record: ConfigRecord): void {
    const wanted = this.#wanted.get(key) ?? { ...record, value: null };
    this.#wanted.set(key, wanted);
    this.#ofJob.set(
      key,
      entriesOf(record).filter((entry) => !entriesOf(wanted).includes(entry)),
    );
  }

  /** A client that appends to a list writes the job's entries again. They remain the job's. */
  #noteClientChange(key: string, record: ConfigRecord): void {
    const ofJob = this.#ofJob.get(key) ?? [];
    if (ofJob.length > 0 && record.resourceType === 'TOPIC')
      this.countCheck('M34: a client changes a list that has entries of a job');
    else if (ofJob.length > 0) this.countCheck('M34: a client changes a rate that a job has set');
    const entries = entriesOf(record);
    const own = entries.filter((entry) => !ofJob.includes(entry));
    this.#wanted.set(key, own.length === entries.length ? record : { ...record, value: own.join() || null });
    this.#ofJob.set(
      key,
      ofJob.filter((entry) => entries.includes(entry)),
    );
  }
}

function entriesOf({ value }: ConfigRecord): readonly string[] {
  return value?.split(',') ?? [];
}
