/**
 * The records of new partitions. Replicas are placed or assigned. Those that may lead are in the ISR, and all epochs
 * are 0. The first member of the ISR leads, unless it is demoted or sidelined and another is not.
 */

import { SHORT_LIVED } from '../../base/bytes.ts';
import type { Uuid } from '../../base/uuid.ts';
import { isDemoted } from '../../metadata/demotions.ts';
import { DIRECTORY_MIGRATING, DIRECTORY_UNASSIGNED } from '../../metadata/partitions/directory-table.ts';
import { whyOffline } from '../../metadata/partitions/replica-availability.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import { MAX_BULK_REPLICAS, NO_LEADER, type PartitionsRecord } from '../../metadata/records.ts';
import type { BatchBuilder } from '../batch-builder.ts';
import type { ControllerContext } from '../context.ts';
import { partitionBytes } from '../kafka-size.ts';
import type { Steps } from '../outcome.ts';

/** Writes the replicas of the n-th new partition to `out` at `at`. Called once for each partition, in order. */
export type ReplicaSource = (index: number, out: Int32Array, at: number) => void;

/** Consecutive new partitions of one topic. */
export interface PartitionRun {
  readonly topicId: Uuid;
  readonly firstPartition: number;
  readonly count: number;
  readonly replicationFactor: number;
  readonly replicasOf: ReplicaSource;
}

/** Adds the partitions to the builder, with one bulk record for each batch that they fill. */
export function* newPartitionSteps(builder: BatchBuilder, replicas: NewReplicas, run: PartitionRun): Steps {
  for (let done = 0; done < run.count;) {
    const max = Math.floor(MAX_BULK_REPLICAS / run.replicationFactor);
    const maxCount = Math.min(builder.capacityFor(partitionBytes(run.replicationFactor)), run.count - done, max);
    if (maxCount === 0 || builder.isFull) {
      yield builder.take();
      continue;
    }
    builder.add(partitionsRecord(replicas, run, done, maxCount));
    done += maxCount;
  }
}

interface NewReplica {
  readonly mayLead: boolean;
  readonly isDemoted: boolean;
  readonly directory: Uuid;
}

/** The initial state of new replicas on each broker. Looked up once per unit. */
export class NewReplicas {
  readonly #state: ReadonlyState;
  readonly #sidelined: readonly number[];
  readonly #byBroker = new Map<number, NewReplica>();

  constructor({ state, sickness }: Pick<ControllerContext, 'state' | 'sickness'>) {
    this.#state = state;
    this.#sidelined = sickness.sidelinedIds;
  }

  of(brokerId: number): NewReplica {
    let replica = this.#byBroker.get(brokerId);
    if (replica === undefined) {
      const directory = this.#directoryOn(brokerId);
      replica = {
        mayLead: whyOffline(this.#state.brokers.get(brokerId), directory) === null,
        isDemoted: isDemoted(this.#state, brokerId) || this.#sidelined.includes(brokerId),
        directory,
      };
      this.#byBroker.set(brokerId, replica);
    }
    return replica;
  }

  get hasDemotedBrokers(): boolean {
    return this.#state.demotedBrokers.size + this.#sidelined.length > 0;
  }

  /** If the broker has only one directory, it is that one. If it has several, the broker chooses. */
  #directoryOn(brokerId: number): Uuid {
    const broker = this.#state.brokers.get(brokerId);
    if (broker === undefined || broker.logDirs.length > 1) return DIRECTORY_UNASSIGNED;
    return broker.logDirs[0] ?? DIRECTORY_MIGRATING;
  }
}

function partitionsRecord(newReplicas: NewReplicas, run: PartitionRun, from: number, count: number): PartitionsRecord {
  const width = run.replicationFactor;
  const replicas = SHORT_LIVED.int32(count * width);
  const directories = new Uint16Array(count * width);
  const directoryIds: Uuid[] = [];
  const numbers = new Map<Uuid, number>();
  const isrCounts = new Uint8Array(count);
  const isrBrokers = SHORT_LIVED.int32(count * width);
  let members = 0;
  for (let n = 0; n < count; n++) {
    const at = n * width;
    run.replicasOf(from + n, replicas, at);
    const membersBefore = members;
    for (let k = at; k < at + width; k++) {
      const broker = replicas[k] as number;
      const { mayLead, directory } = newReplicas.of(broker);
      if (mayLead) isrBrokers[members++] = broker;
      let number = numbers.get(directory);
      if (number === undefined) {
        number = directoryIds.push(directory) - 1;
        numbers.set(directory, number);
      }
      directories[k] = number;
    }
    isrCounts[n] = members - membersBefore;
  }
  return {
    kind: 'Partitions',
    topicId: run.topicId,
    firstPartition: run.firstPartition + from,
    count,
    replicationFactor: width,
    replicas,
    directories,
    directoryIds,
    isr: members === replicas.length ? null : { counts: isrCounts, brokers: isrBrokers.slice(0, members) },
    leaders: newReplicas.hasDemotedBrokers ? leadersOf(newReplicas, isrCounts, isrBrokers) : null,
    leaderEpochs: null,
    partitionEpochs: null,
    recovering: null,
  };
}

function leadersOf(newReplicas: NewReplicas, isrCounts: Uint8Array, isrBrokers: Int32Array): Int32Array {
  let next = 0;
  return Int32Array.from(isrCounts, (size) => {
    const isr = isrBrokers.subarray(next, next + size);
    next += size;
    return isr.find((brokerId) => !newReplicas.of(brokerId).isDemoted) ?? isr[0] ?? NO_LEADER;
  });
}
