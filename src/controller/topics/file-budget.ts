/**
 * Refuses new replicas for which a broker has no open files left. A Kafka broker keeps each segment open, and ends
 * when it cannot open another. Deleting the topic does not cure that, because it opens the stray folders at its start.
 *
 * Invariants:
 * 1. Only a limit that the node has reported for the present registration of its broker counts.
 * 2. The topics or partitions of a request share what is left. A refused one takes nothing.
 * 3. No sequence of new topics, partitions and reassignments takes a broker above its usable share, also between two
 *    measurements.
 */
import type { Failure } from '../../base/error.ts';
import { counted } from '../../base/text/sentences.ts';
import type { PartitionMove } from '../../metadata/moves/move-records.ts';
import { GOOD_OPEN_FILES_OF_BROKER, type LimitUse } from '../../schema/machine-limits.ts';
import type { ControllerContext } from '../context.ts';
import { isAccepted, refusal } from '../risks.ts';
import type { PartitionRun, ReplicaSource } from './new-partitions.ts';

/** A broker without partitions has about this many jars, sockets and selectors open. */
const FILES_WITHOUT_PARTITIONS = 200;
/** The rest is for new connections, segments and checkpoints. */
const USABLE_SHARE = 0.95;

type NewPartitions = Pick<PartitionRun, 'count' | 'replicationFactor' | 'replicasOf'>;

/** The open files that are left for the new replicas of one request. */
export class FileBudget {
  /** By broker id, with the replicas that this request has added so far. */
  readonly #files = new Map<number, Pick<LimitUse, 'used' | 'limit'>>();

  constructor({ state, machines }: Pick<ControllerContext, 'state' | 'machines'>) {
    if (isAccepted(state, 'open-files')) return;
    for (const broker of state.brokers.all()) {
      const files = machines.filesOf(broker);
      if (files === null) continue;
      // The measurement may be a minute old, and miss the partitions of earlier requests.
      const replicas = state.partitions.assignedTo(broker.brokerId);
      const used = Math.max(files.used + Math.max(0, replicas - files.replicas), FILES_WITHOUT_PARTITIONS + replicas);
      this.#files.set(broker.brokerId, { used, limit: files.limit });
    }
  }

  /** Takes one file for each new replica. Returns the source of exactly those replicas, or why they do not fit. */
  take({ count, replicationFactor: width, replicasOf }: NewPartitions): ReplicaSource | Failure {
    if (this.#files.size === 0) return replicasOf;
    const replicas = new Int32Array(count * width);
    for (let index = 0; index < count; index++) replicasOf(index, replicas, index * width);
    const added = new Map<number, number>();
    for (const brokerId of replicas) added.set(brokerId, (added.get(brokerId) ?? 0) + 1);
    return (
      this.#takeAll(added) ?? ((index, out, at) => out.set(replicas.subarray(index * width, (index + 1) * width), at))
    );
  }

  /** Takes a file on each broker that a reassignment adds. The old replicas stay until the new ones are in sync. */
  takeForReassignment(from: readonly number[], to: readonly number[]): Failure | null {
    if (this.#files.size === 0) return null;
    return this.#takeAll(new Map(to.filter((brokerId) => !from.includes(brokerId)).map((brokerId) => [brokerId, 1])));
  }

  /** Takes a file for each replica that a broker gains in the end, because a job moves only a few at a time. */
  takeForJob(moves: readonly Pick<PartitionMove, 'from' | 'to'>[]): Failure | null {
    if (this.#files.size === 0) return null;
    const added = new Map<number, number>();
    for (const { from, to } of moves) {
      for (const brokerId of to) added.set(brokerId, (added.get(brokerId) ?? 0) + 1);
      for (const brokerId of from) added.set(brokerId, (added.get(brokerId) ?? 0) - 1);
    }
    return this.#takeAll(added);
  }

  /** `added`: the number of new replicas, by broker id. */
  #takeAll(added: ReadonlyMap<number, number>): Failure | null {
    const touched = [...added.keys()]
      .sort((a, b) => a - b)
      .flatMap((brokerId) => {
        const files = this.#files.get(brokerId);
        return files === undefined ? [] : [[brokerId, files] as const];
      });
    for (const [brokerId, files] of touched) {
      const problem = filesProblem(brokerId, files, added.get(brokerId) ?? 0);
      if (problem !== null) return problem;
    }
    for (const [brokerId, { used, limit }] of touched)
      this.#files.set(brokerId, { used: used + (added.get(brokerId) ?? 0), limit });
    return null;
  }
}

function filesProblem(
  brokerId: number,
  { used, limit }: Pick<LimitUse, 'used' | 'limit'>,
  added: number,
): Failure | null {
  const left = Math.max(0, Math.floor(limit * USABLE_SHARE) - used);
  if (added <= left) return null;
  const advised = Math.max(GOOD_OPEN_FILES_OF_BROKER, 2 * (used + added));
  const what = `broker ${brokerId} would get ${counted(added, 'new replica')}, but has open files for only ${left}`;
  const why = `it uses about ${used} of ${limit}, and ends when they run out`;
  const cure = `Ask for fewer partitions on it, or raise its limit (LimitNOFILE or ulimit -n) to ${advised} and restart its node`;
  return refusal('open-files', `${what}: ${why}. ${cure}`);
}
