/**
 * One epoch of a Kafka leader. It sends records before they are committed, even before its own flush. In a static
 * quorum it counts a fetch by the replica id alone.
 */
import { ERROR_NUMBERS } from '../../../../src/base/error.ts';
import { type Uuid, ZERO_UUID } from '../../../../src/base/uuid.ts';
import type { SingleRecord } from '../../../../src/metadata/records.ts';
import type { BatchWriter } from '../../../../src/net/kafka/log/batch.ts';
import { addRecord, recordEncoder } from '../../../../src/net/kafka/log/records.ts';
import type { RequestBody, ResponseFields } from '../../../../src/net/kafka/wire/apis.ts';
import { chance, heavyTail } from '../../world/random-streams.ts';
import { addVoters, type Batch, bytesOf, lastVoters, newBatch, sizeOf, type Voters } from './batches.ts';
import { activation, METADATA_VERSIONS, topicCreation } from './controller.ts';
import type { Image } from './image.ts';
import type { MetadataLog } from './metadata-log.ts';
import type { KafkaNode } from './node.ts';

type FetchedPartition = RequestBody<'Fetch'>['topics'][number]['partitions'][number];
type SnapshotPartition = RequestBody<'FetchSnapshot'>['topics'][number]['partitions'][number];
export type FetchResult = Partial<ResponseFields<'Fetch'>['responses'][number]['partitions'][number]>;
export type SnapshotResult = Partial<ResponseFields<'FetchSnapshot'>['topics'][number]['partitions'][number]>;

export interface Leadership {
  readonly node: KafkaNode;
  readonly log: MetadataLog;
  readonly epoch: number;
  readonly voters: Voters;
  /** Applies the log up to the high watermark, and returns the result. */
  readonly commit: (highWatermark: number) => Image;
}

/** Whether the replica is this voter. One without a directory id has any. */
export function isVoter(voter: Voters[number], id: number, directoryId: Uuid): boolean {
  return voter.voterId === id && [ZERO_UUID, directoryId].includes(voter.voterDirectoryId);
}

export class Leader {
  readonly #of: Leadership;
  readonly #epochStart: number;
  readonly #flushedEnds = new Map<number, number>();
  readonly #fetchedMs = new Map<number, number>();
  readonly #electedMs: number;
  readonly #heldFetches = new Set<() => void>();
  /** Batches that wait to be appended. */
  readonly #queue: SingleRecord[][] = [];
  #highWatermark = -1;
  #isOver = false;

  constructor(leadership: Leadership) {
    this.#of = leadership;
    this.#epochStart = leadership.log.end.endOffset;
    this.#electedMs = leadership.node.nowMs();
  }

  get highWatermark(): number {
    return this.#highWatermark;
  }

  /** The other voters, the most complete one first. */
  get successors(): Voters {
    const { voters, node } = this.#of;
    const others = voters.filter(({ voterId }) => voterId !== node.id);
    return others.sort((a, b) => this.endOf(b.voterId) - this.endOf(a.voterId));
  }

  endOf(voterId: number): number {
    return this.#flushedEnds.get(voterId) ?? -1;
  }

  begin(granting: readonly number[]): void {
    const { node, log, voters } = this.#of;
    const named = (ids: readonly number[]) => ids.map((voterId) => ({ voterId }));
    const isOnlyFormatted = log.snapshot?.id.endOffset === 0 && lastVoters(log.batchesFrom(0)) === null;
    this.#append(true, (writer) => {
      const [all, grantingVoters] = [named(voters.map(({ voterId }) => voterId)), named(granting)];
      writer.addControl('LeaderChangeMessage', { version: 0, leaderId: node.id, voters: all, grantingVoters });
      if (isOnlyFormatted) addVoters(writer, voters);
    });
  }

  end(): void {
    this.#isOver = true;
    this.#wakeFetches();
  }

  /** Whether a majority has fetched since then. */
  hasQuorum(sinceMs: number): boolean {
    const heard = this.successors.filter(({ voterId }) => (this.#fetchedMs.get(voterId) ?? this.#electedMs) >= sinceMs);
    return 2 * (heard.length + 1) > this.#of.voters.length;
  }

  /** In a dynamic quorum, the same voters are sometimes written again, as after a voter's update. */
  createTopic(name: string): void {
    const { node, log, voters } = this.#of;
    if (this.#highWatermark < 0) return;
    this.#write(topicCreation(name, node.release, node.random));
    if (log.voters !== null && chance(node.random, 0.1))
      this.#append(true, (writer) => writer.addControl('VotersRecord', { version: 0, voters }));
  }

  fetch(request: RequestBody<'Fetch'>, partition: FetchedPartition, respond: (result: FetchResult) => void): void {
    const { node, log } = this.#of;
    const { fetchOffset, lastFetchedEpoch } = partition;
    const known = log.endOfEpoch(lastFetchedEpoch);
    if (log.snapshot !== null && this.#needsSnapshot(partition)) {
      respond({ highWatermark: this.#highWatermark, snapshotId: log.snapshot.id });
      return;
    }
    if (fetchOffset > 0 && (known.epoch !== lastFetchedEpoch || known.endOffset < fetchOffset)) {
      respond({ highWatermark: this.#highWatermark, divergingEpoch: known });
      return;
    }
    const { replicaId } = request.replicaState;
    if (this.#noteFetch(replicaId, partition.replicaDirectoryId)) this.#noteFlushed(replicaId, fetchOffset);
    const send = (): void => {
      if (!this.#heldFetches.delete(send)) return;
      if (this.#isOver) respond({ errorCode: ERROR_NUMBERS.NOT_LEADER_OR_FOLLOWER });
      else respond({ highWatermark: this.#highWatermark, records: this.#read(fetchOffset, request.maxBytes) });
    };
    this.#heldFetches.add(send);
    const hasNews = fetchOffset < log.end.endOffset || partition.highWatermark < this.#highWatermark;
    if (hasNews || request.maxWaitMs === 0) send();
    else node.after(request.maxWaitMs, send);
  }

  fetchSnapshot({ replicaId, maxBytes }: RequestBody<'FetchSnapshot'>, partition: SnapshotPartition): SnapshotResult {
    const { snapshotId, position, replicaDirectoryId } = partition;
    const found = this.#of.log.snapshots.find(({ id }) => id.endOffset === snapshotId.endOffset && id.endOffset > 0);
    if (found?.id.epoch !== snapshotId.epoch) return { errorCode: ERROR_NUMBERS.SNAPSHOT_NOT_FOUND };
    const bytes = bytesOf(found.batches);
    if (position < 0 || position >= bytes.length) return { errorCode: ERROR_NUMBERS.POSITION_OUT_OF_RANGE };
    this.#noteFetch(replicaId, replicaDirectoryId);
    return { size: bytes.length, position, unalignedRecords: bytes.subarray(position, position + maxBytes) };
  }

  #needsSnapshot({ fetchOffset, lastFetchedEpoch }: FetchedPartition): boolean {
    const { snapshot, snapshots, startOffset } = this.#of.log;
    if (fetchOffset === 0) return (snapshot?.id.endOffset ?? 0) > 0;
    const oldestEpoch = snapshots[0]?.id.epoch ?? 0;
    if (fetchOffset < startOffset || lastFetchedEpoch < oldestEpoch) return true;
    return fetchOffset === startOffset && lastFetchedEpoch !== oldestEpoch;
  }

  /** At least one batch, if there is one. */
  #read(start: number, maxBytes: number): Uint8Array {
    const batches: Batch[] = [];
    for (const batch of this.#of.log.batchesFrom(start)) {
      if (batches.length > 0 && sizeOf([...batches, batch]) > maxBytes) break;
      batches.push(batch);
    }
    return bytesOf(batches);
  }

  /** Returns whether the replica counts as a voter. */
  #noteFetch(replicaId: number, directoryId: Uuid): boolean {
    const { voters, node } = this.#of;
    const counts = replicaId !== node.id && voters.some((voter) => isVoter(voter, replicaId, directoryId));
    if (counts) this.#fetchedMs.set(replicaId, node.nowMs());
    return counts;
  }

  #noteFlushed(voterId: number, endOffset: number): void {
    const { node, log, voters, commit } = this.#of;
    this.#flushedEnds.set(voterId, endOffset);
    const ends = voters.map((voter) => this.endOf(voter.voterId)).sort((a, b) => b - a);
    const [before, reached] = [this.#highWatermark, ends[voters.length >> 1] ?? -1];
    if (reached <= Math.max(before, this.#epochStart)) return;
    this.#highWatermark = reached;
    node.events.committed(log.batchesFrom(before).filter((batch) => batch.endOffset <= reached));
    const image = commit(reached);
    if (node.release === '4.4.0') this.#wakeFetches();
    if (before < 0) this.#write(activation(image, node.release));
  }

  #write(batches: readonly SingleRecord[][]): void {
    const isIdle = this.#queue.length === 0;
    this.#queue.push(...batches);
    if (isIdle) this.#drain();
  }

  /** The batches of a transaction follow each other with a pause, so that a leader can be lost between them. */
  #drain(): void {
    const { node } = this.#of;
    const records = this.#queue[0];
    if (records === undefined || this.#isOver) return;
    const encode = recordEncoder(METADATA_VERSIONS[node.release]);
    this.#append(false, (writer) => {
      for (const record of records) addRecord(writer, record, encode);
    });
    node.after(heavyTail(node.random, 5, 200), () => {
      this.#queue.shift();
      this.#drain();
    });
  }

  #append(control: boolean, fill: (writer: BatchWriter) => void): void {
    const { node, log, epoch } = this.#of;
    log.append(
      newBatch({ baseOffset: log.end.endOffset, epoch, appendTimeMs: Math.floor(node.nowMs()), control }, fill),
    );
    this.#wakeFetches();
    node.after(heavyTail(node.random, node.flushMs, 100), () => {
      if (this.#isOver) return;
      log.flush();
      this.#noteFlushed(node.id, log.end.endOffset);
    });
  }

  #wakeFetches(): void {
    for (const send of [...this.#heldFetches]) send();
  }
}
