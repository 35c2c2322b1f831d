import { isReservedDirectoryId } from '../../../src/base/uuid.ts';
import { expandRecord } from '../../../src/metadata/expand-record.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import { isDecommissioned } from '../../../src/metadata/moves/move-tables.ts';
import {
  DIRECTORY_LOST,
  DIRECTORY_MIGRATING,
  DIRECTORY_UNASSIGNED,
} from '../../../src/metadata/partitions/directory-table.ts';
import type { MetadataRecord, PartitionRecord } from '../../../src/metadata/records.ts';
import { allPartitions, type PlacedRecord, RecordOracle } from './oracle.ts';

/** In the simulator, the controller chooses all replicas. */
export class Placement extends RecordOracle {
  readonly id = 'M15';
  readonly invariant =
    'new replicas are on distinct registered brokers, as many as of other partitions, fenced ones only in need, spread over racks; the active ones are the ISR';

  override before({ record }: PlacedRecord, state: MetadataState): void {
    if (record.kind !== 'Partition') return;
    this.countCheck('M15: a partition is placed');
    const { replicas, isr, leader, topicId, partition } = record;
    const name = `${state.topics.byId(topicId)?.name}-${partition}`;
    const unknown = replicas.filter((broker) => state.brokers.get(broker) === undefined);
    if (unknown.length > 0) this.fail(`${name}: [${unknown.join(', ')}] are not registered`);
    if (new Set(replicas).size < replicas.length)
      this.fail(`${name}: a broker has two replicas of [${replicas.join(', ')}]`);
    const active = replicas.filter((broker) => isActive(broker, state));
    if (active.length === 0) this.fail(`${name}: none of [${replicas.join(', ')}] is active`);
    if (isr.length !== active.length || active.some((broker) => !isr.includes(broker))) {
      this.fail(`${name}: the ISR is [${isr.join(', ')}], but [${active.join(', ')}] are active`);
    }
    if (!isr.includes(leader)) this.fail(`${name}: the leader ${leader} is not in the ISR`);
    this.#checkSpread(name, record, state);
    this.#checkNumber(name, record, state);
  }

  #checkSpread(name: string, { replicas }: PartitionRecord, state: MetadataState): void {
    const decommissioned = replicas.find((broker) => isDecommissioned(state, broker));
    if (decommissioned !== undefined) this.fail(`${name}: ${decommissioned} is decommissioned`);
    const active = state.brokers
      .all()
      .filter(({ brokerId: id }) => isActive(id, state) && !isDecommissioned(state, id));
    // As in KRaft, an even spread over racks comes first. If all active brokers of a rack are used already, a fenced
    // one may be chosen.
    for (const fenced of replicas.filter((broker) => !isActive(broker, state))) {
      const rack = state.brokers.get(fenced)?.rack;
      const better = active.find((broker) => broker.rack === rack && !replicas.includes(broker.brokerId));
      if (better !== undefined) {
        this.fail(`${name}: ${fenced} is fenced, though ${better.brokerId} of the same rack is active`);
      }
    }
    const racksOf = (ids: readonly number[]): number => new Set(ids.map((id) => state.brokers.get(id)?.rack)).size;
    const racks = Math.min(replicas.length, racksOf(active.map((broker) => broker.brokerId)));
    if (racksOf(replicas) < racks) this.fail(`${name}: [${replicas.join(', ')}] are on fewer than ${racks} racks`);
  }

  /**
   * Checks the number of a new partition. It must be the next one. Also M14: no partition is lost, and there are no
   * gaps.
   */
  #checkNumber(name: string, { topicId, partition, replicas }: PartitionRecord, state: MetadataState): void {
    const topic = state.topics.byId(topicId);
    // All partitions of a bulk record are checked before any is applied.
    if (partition < (topic?.partitionCount ?? 0)) this.fail(`${name}: it exists already`);
    if (topic === undefined || topic.partitionCount === 0) return;
    // Without the replicas that a reassignment is removing.
    const row = topic.rowOf(0);
    const first = state.partitions.replicasOf(row).length - state.partitions.removingOf(row).length;
    if (replicas.length !== first)
      this.fail(`${name}: it has ${replicas.length} replicas, the first partition ${first}`);
  }
}

/** Uses the registration itself, not what the state derives from it. */
function isActive(brokerId: number, state: MetadataState): boolean {
  const broker = state.brokers.get(brokerId);
  return broker !== undefined && !broker.fenced && !broker.inControlledShutdown;
}

/** M12: checked at each record that contains directories of replicas. */
export class ReplicaDirectories extends RecordOracle {
  readonly id = 'M12';
  readonly invariant = "each replica is in one directory, and never in another broker's";

  override before({ record }: PlacedRecord, state: MetadataState): void {
    if (record.kind !== 'Partition' && record.kind !== 'PartitionChange') return;
    const { directories } = record;
    const topic = state.topics.byId(record.topicId);
    if (directories === null || topic === undefined) return;
    const name = `${topic.name}-${record.partition}`;
    const replicas = record.replicas ?? state.partitions.replicasOf(topic.rowOf(record.partition));
    if (directories.length !== replicas.length)
      this.fail(`${name} has ${replicas.length} replicas in ${directories.length} directories`);
    for (const [at, directory] of directories.entries()) {
      if (isReservedDirectoryId(directory)) continue;
      this.countCheck('M12: a replica is in a directory');
      const owner = state.brokers.all().find(({ logDirs }) => logDirs.includes(directory))?.brokerId ?? null;
      if (owner !== null && owner !== replicas[at])
        this.fail(`${name}: the replica of ${replicas[at]} is in a directory of broker ${owner}`);
    }
  }
}

/**
 * Whether a replica in this directory can be used, according to the broker's registration. Without directories there,
 * all count as online.
 */
export function isOnline(directory: string, logDirs: readonly string[]): boolean {
  if (directory === DIRECTORY_UNASSIGNED || directory === DIRECTORY_MIGRATING) return true;
  return directory !== DIRECTORY_LOST && (logDirs.length === 0 || logDirs.includes(directory));
}

/**
 * M11 for directories. As in KRaft, a leader may add a replica to the ISR whose directory was just lost, but that must
 *     never lead.
 */
export class LostDirectories extends RecordOracle {
  readonly id = 'M11';
  readonly invariant =
    'with the loss of a directory its replicas, and no others, leave leaderships and ISRs; none of them is elected';

  override after({ record }: PlacedRecord, state: MetadataState): void {
    if (record.kind !== 'PartitionChange' || record.leader === null || record.leader < 0) return;
    const topic = state.topics.byId(record.topicId);
    if (topic === undefined) return;
    const row = topic.rowOf(record.partition);
    // A later change in the same transaction has its own record.
    if (state.partitions.leaderOf(row) !== record.leader || hasDirectory(record.leader, row, state)) return;
    this.fail(`${topic.name}-${record.partition} is led by ${record.leader}, whose directory is lost`);
  }

  override unit(records: readonly MetadataRecord[], state: MetadataState): void {
    for (const record of records) {
      if (record.kind !== 'BrokerRegistrationChange' || record.logDirs === null) continue;
      this.countCheck('M11: a directory is lost');
      this.#checkGone(record.brokerId, state);
      if (record.fenced === null && record.inControlledShutdown === null)
        this.#checkUntouched(record.brokerId, records, state);
    }
  }

  #checkGone(broker: number, state: MetadataState): void {
    for (const { topic, partition, row } of allPartitions(state)) {
      const { partitions } = state;
      if (hasDirectory(broker, row, state)) continue;
      const name = `${topic.name}-${partition}`;
      const isr = partitions.isrOf(row);
      const leader = partitions.leaderOf(row);
      if (leader === broker) this.fail(`${name} is still led by ${broker}, whose directory is lost`);
      // The last member of the ISR stays, without leading, because no other replica knows what was committed.
      if (isr.includes(broker) && (isr.length > 1 || leader >= 0))
        this.fail(`${broker} is still in the ISR [${isr.join()}] of ${name}, whose directory is lost`);
    }
  }

  #checkUntouched(broker: number, records: readonly MetadataRecord[], state: MetadataState): void {
    for (const record of records.flatMap((bulk) => [...expandRecord(bulk)])) {
      if (record.kind !== 'PartitionChange') continue;
      const topic = state.topics.byId(record.topicId);
      if (topic === undefined || !hasDirectory(broker, topic.rowOf(record.partition), state)) continue;
      this.fail(`${topic.name}-${record.partition} changes with directories of ${broker} that it is not in`);
    }
  }
}

/** Whether the broker's replica is in a directory that is not lost. True if it has no replica. */
function hasDirectory(broker: number, row: number, { partitions, brokers }: MetadataState): boolean {
  const place = partitions.replicasOf(row).indexOf(broker);
  return place < 0 || isOnline(partitions.directoryAt(row, place), brokers.get(broker)?.logDirs ?? []);
}
