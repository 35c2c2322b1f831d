/** What voters have promised and leaders have committed, with the invariants that must hold at every moment. */
import { ERROR_NUMBERS } from '../../../src/base/error.ts';
import type { DiskReader } from '../../../src/engine/storage/disk.ts';
import type { RequestBody, ResponseBody } from '../../../src/net/kafka/wire/apis.ts';
import { Violation } from '../oracles/oracle.ts';
import { type Batch, isBehind, type Position } from './kafka/batches.ts';
import { readElection, readStoredLog } from './kafka/stored-log.ts';

const INVARIANTS = {
  J1: "all that Kafka ever commits, and all that Quorate acknowledges, is in the log of each of Quorate's later leaders",
  J2: "a fetch under a voter's id names only what that voter has flushed, and no epoch before its last vote",
  J3: 'a voter votes once in an epoch, across both programs, durably, and never for a log behind its own',
  J4: 'nothing is acknowledged to Kafka after the seal',
  J5: "no Kafka process ends, and no broker's state goes back",
  J6: "no epoch of Quorate's is named to Kafka before Quorate has a leader",
  J7: 'after the healing there is one leader, and all controllers and brokers follow it',
  J8: "no command or process of Quorate's fails",
  J9: "Kafka's quorum has one leader in an epoch, and never replaces a committed batch",
} as const;

export function violation(id: keyof typeof INVARIANTS, what: string): Violation {
  return new Violation(id, INVARIANTS[id], what);
}

/** A node that speaks as a voter of Kafka's quorum. */
export interface Speaker {
  readonly id: number;
  readonly isSealed: boolean;
  /** Its files of Kafka's controller, as a power loss would leave them. */
  readonly durable: DiskReader;
}

type FetchedPartition = RequestBody<'Fetch'>['topics'][number]['partitions'][number];
type VotePartition = RequestBody<'Vote'>['topics'][number]['partitions'][number];

export class Ledger {
  /** The topics that were committed, each with the epoch of Quorate's leader; 0: by Kafka. */
  readonly committed: Map<string, number> = new Map();
  /** The topics that any Kafka process has shown as committed. */
  readonly shown: Set<string> = new Set();
  readonly #kafkaBatches = new Map<number, Batch>();
  readonly #kafkaLeaders = new Map<number, number>();
  /** By voter and epoch. */
  readonly #votes = new Map<number, Map<number, number>>();
  /** What each of Quorate's leaders began with, by epoch. */
  readonly #quorateLeaders = new Map<number, ReadonlySet<string>>();
  /** By voter. A fetch that repeats it needs no second look at the disk. */
  readonly #lastFetches = new Map<number, string>();
  #isElected = false;
  /** From then on, Kafka's epochs are ordered with Quorate's. */
  isHandingBack = false;

  /** Whether Quorate has ever elected a leader. */
  get isTakenOver(): boolean {
    return this.#isElected;
  }

  kafkaLeaderOf(epoch: number): number | undefined {
    return this.#kafkaLeaders.get(epoch);
  }

  kafkaLeads(id: number, epoch: number): void {
    const other = this.#kafkaLeaders.get(epoch);
    if (other !== undefined) throw violation('J9', `${other} and ${id} lead epoch ${epoch}`);
    this.#kafkaLeaders.set(epoch, id);
  }

  kafkaCommits(batches: readonly Batch[]): void {
    for (const batch of batches) {
      const before = this.#kafkaBatches.get(batch.baseOffset) ?? batch;
      if (Buffer.compare(before.bytes, batch.bytes) !== 0)
        throw violation('J9', `offset ${batch.baseOffset} is committed in epochs ${before.epoch} and ${batch.epoch}`);
      this.#kafkaBatches.set(batch.baseOffset, batch);
    }
  }

  /** `epoch`: that of Quorate's leader; 0: Kafka has committed the topic. */
  commit(topic: string, epoch: number): void {
    this.committed.set(topic, epoch);
    for (const [later, topics] of this.#quorateLeaders)
      if (later > epoch && !topics.has(topic))
        throw violation('J1', `${topic} is committed, but the leader of epoch ${later} began without it`);
  }

  quorateElects(): void {
    this.#isElected = true;
  }

  quorateLeads(id: number, epoch: number, topics: ReadonlySet<string>): void {
    this.#quorateLeaders.set(epoch, topics);
    for (const [topic, since] of this.committed)
      if (since < epoch && !topics.has(topic)) throw violation('J1', `${id} leads epoch ${epoch} without ${topic}`);
  }

  fetches({ id, isSealed, durable }: Speaker, partition: FetchedPartition): void {
    const { fetchOffset, lastFetchedEpoch, currentLeaderEpoch } = partition;
    const what = `${id} fetches from offset ${fetchOffset} of epoch ${lastFetchedEpoch} in epoch ${currentLeaderEpoch}`;
    if (isSealed) throw violation('J4', what);
    const voted = Math.max(0, ...(this.#votes.get(id)?.keys() ?? []));
    if (currentLeaderEpoch < voted) throw violation('J2', `${what}, but has voted in epoch ${voted}`);
    if (this.#lastFetches.get(id) === what) return;
    this.#lastFetches.set(id, what);
    if (!endsOf(durable).some(({ endOffset, epoch }) => endOffset === fetchOffset && epoch === lastFetchedEpoch))
      throw violation('J2', `${what}, but has not flushed that`);
  }

  campaigns(id: number, epoch: number): void {
    this.#vote(id, epoch, id);
  }

  grants({ id, isSealed, durable }: Speaker, request: VotePartition): void {
    const { replicaId, replicaEpoch, lastOffset, lastOffsetEpoch } = request;
    const what = `${id} votes for ${replicaId} in epoch ${replicaEpoch}`;
    if (isSealed) throw violation('J4', what);
    this.#vote(id, replicaEpoch, replicaId);
    const { leaderEpoch, votedId, leaderId } = readElection(durable);
    if (leaderEpoch < replicaEpoch || (leaderEpoch === replicaEpoch && votedId !== replicaId && leaderId < 0))
      throw violation('J3', `${what}, but has not flushed that`);
    const end = endsOf(durable).at(-1) as Position;
    if (end.epoch < replicaEpoch && isBehind({ endOffset: lastOffset, epoch: lastOffsetEpoch }, end))
      throw violation('J3', `${what}, although its own log reaches offset ${end.endOffset} of epoch ${end.epoch}`);
  }

  /** A controller of Quorate responds to a Kafka process that is in `knownEpoch`. */
  quorateResponds(id: number, knownEpoch: number, response: ResponseBody<'Fetch'> | ResponseBody<'Vote'>): void {
    const partitions = 'responses' in response ? response.responses[0]?.partitions : response.topics[0]?.partitions;
    const [partition] = partitions ?? [];
    if (partition === undefined || partition.errorCode === ERROR_NUMBERS.INVALID_REQUEST) return;
    const { leaderEpoch } = 'currentLeader' in partition ? partition.currentLeader : partition;
    if (leaderEpoch > knownEpoch && !this.#isElected) throw violation('J6', `${id} names epoch ${leaderEpoch}`);
  }

  #vote(id: number, epoch: number, candidate: number): void {
    const votes = this.#votes.get(id) ?? new Map<number, number>();
    const earlier = votes.get(epoch) ?? candidate;
    if (earlier !== candidate) throw violation('J3', `${id} votes for ${earlier} and ${candidate} in epoch ${epoch}`);
    this.#votes.set(id, votes.set(epoch, candidate));
  }
}

/** The positions at which the stored log could end. The last one is its end. */
function endsOf(disk: DiskReader): Position[] {
  const { snapshots, segments } = readStoredLog(disk);
  const batches = segments.flatMap((segment) => segment.batches);
  return [{ endOffset: 0, epoch: 0 }, ...snapshots.map(({ id }) => id), ...batches];
}
