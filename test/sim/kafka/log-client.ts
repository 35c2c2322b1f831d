/**
 * Follows the metadata log like a Kafka broker, with the errors that end a broker. The rules were observed at brokers
 * of 3.9 and 4.4. This class only handles frames. The caller sends `nextRequest` to a controller and passes the answer
 * to `handleResponse`.
 *
 * The log and the snapshot survive `restart`, like the files on a broker's disk.
 */
import { ERROR_NUMBERS } from '../../../src/base/error.ts';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import { type DecodedKafkaBatch, readBatches } from '../../../src/net/kafka/log/read-batches.ts';
import type { ResponseBody } from '../../../src/net/kafka/wire/apis.ts';
import { decodeResponse, encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import type { KafkaRecord } from '../../../src/net/kafka/wire/records.ts';
import { WireError } from '../../../src/net/kafka/wire/wire-error.ts';
import { die } from './broker-death.ts';
import { KafkaImage } from './kafka-image.ts';

export interface LogClientOptions {
  readonly brokerId: number;
  readonly clusterId: string;
  /** 17 for release 3.9, 18 for release 4.4. */
  readonly fetchVersion: 17 | 18;
  /** Maximum size of an answer. */
  readonly maxBytes: number;
}

interface SnapshotId {
  readonly endOffset: number;
  readonly epoch: number;
}

interface Receiving {
  readonly id: SnapshotId;
  readonly parts: Uint8Array[];
  length: number;
}

type FetchResponse = ResponseBody<'Fetch'>;
type FetchedPartition = FetchResponse['responses'][number]['partitions'][number];

const LOG_TOPIC = '__cluster_metadata';
const MAX_WAIT_MS = 500;
const SNAPSHOT_VERSION = 1;
/** Errors of a partition which mean that another controller leads, or that the epoch has changed. */
const ELSEWHERE: readonly number[] = [
  ERROR_NUMBERS.NOT_LEADER_OR_FOLLOWER,
  ERROR_NUMBERS.FENCED_LEADER_EPOCH,
  ERROR_NUMBERS.UNKNOWN_LEADER_EPOCH,
];

export class LogClient {
  readonly options: LogClientOptions;
  /** The records after the snapshot, or all records without one. */
  #log: DecodedKafkaBatch[] = [];
  #snapshot: { readonly id: SnapshotId; readonly batches: readonly DecodedKafkaBatch[] } | null = null;
  #receiving: Receiving | null = null;
  #image = new KafkaImage();
  /** The voters in the log. */
  #voters = new Set<number>();
  #epoch = 0;
  #leaderId: number | null = null;
  #highWatermark = -1;
  #correlationId = 0;
  /** Errors that a broker would log as unexpected before it repeats the request. */
  readonly errors: string[] = [];
  readonly counts: { snapshots: number; pieces: number; batches: number } = { snapshots: 0, pieces: 0, batches: 0 };

  constructor(options: LogClientOptions) {
    this.options = options;
  }

  get release(): '3.9.2' | '4.4.0' {
    return this.options.fetchVersion === 17 ? '3.9.2' : '4.4.0';
  }

  get image(): KafkaImage {
    return this.#image;
  }

  /** The controller to ask; null: any. */
  get leaderId(): number | null {
    return this.#leaderId;
  }

  /** The end of its log. */
  get logEnd(): number {
    return this.#log.at(-1)?.endOffset ?? this.#snapshot?.id.endOffset ?? 0;
  }

  /** The epoch of its last record. */
  get lastEpoch(): number {
    return this.#log.at(-1)?.epoch ?? this.#snapshot?.id.epoch ?? 0;
  }

  /** It is receiving a snapshot. */
  get isReceiving(): boolean {
    return this.#receiving !== null;
  }

  /** The snapshot that it is receiving; null: none. */
  get receivingId(): SnapshotId | null {
    return this.#receiving?.id ?? null;
  }

  /** A restarted broker with this one's files as they were at `endOffset`; null: its log never ended there. */
  copyUpTo(endOffset: number): LogClient | null {
    const copy = new LogClient(this.options);
    copy.#snapshot = this.#snapshot;
    copy.#log = this.#log.filter((batch) => batch.endOffset <= endOffset);
    if (copy.logEnd !== endOffset) return null;
    copy.restart();
    return copy;
  }

  /** The offsets at which its snapshot and its batches end. */
  get batchEnds(): readonly number[] {
    return [this.#snapshot?.id.endOffset ?? 0, ...this.#log.map(({ endOffset }) => endOffset)];
  }

  /** The next request to the leader. */
  nextRequest(): Uint8Array {
    this.#correlationId++;
    return this.#receiving === null ? this.#fetch() : this.#fetchSnapshot(this.#receiving);
  }

  /** The answer to the last request. Throws BrokerDeath for conditions that end a real broker. */
  handleResponse(frame: Uint8Array): void {
    try {
      if (this.#receiving === null) this.#fetched(this.#read('Fetch', this.options.fetchVersion, frame));
      else this.#piece(this.#read('FetchSnapshot', SNAPSHOT_VERSION, frame), this.#receiving);
    } catch (thrown) {
      // A record of an unknown type or version.
      if (thrown instanceof WireError) die(thrown.message);
      throw thrown;
    }
  }

  /** No answer came, or the connection ended. It must find the leader again. */
  disconnected(): void {
    this.#leaderId = null;
  }

  /** Restarts the process. The files on disk remain, but an incomplete snapshot does not. */
  restart(): void {
    this.#receiving = null;
    this.#leaderId = null;
    this.#highWatermark = -1;
    this.#image = new KafkaImage();
    for (const batch of this.#snapshot?.batches ?? []) this.#load(batch);
    for (const batch of this.#log) this.#load(batch);
  }

  #fetch(): Uint8Array {
    const { brokerId, clusterId, fetchVersion, maxBytes } = this.options;
    return encodeRequest('Fetch', fetchVersion, this.#correlationId, `raft-client-${brokerId}`, {
      clusterId,
      replicaState: { replicaId: brokerId, replicaEpoch: -1 },
      maxWaitMs: MAX_WAIT_MS,
      minBytes: 0,
      maxBytes,
      topics: [
        {
          topicId: ONE_UUID,
          partitions: [
            {
              partition: 0,
              currentLeaderEpoch: this.#epoch,
              fetchOffset: this.logEnd,
              lastFetchedEpoch: this.lastEpoch,
              partitionMaxBytes: 0,
              highWatermark: this.#highWatermark,
            },
          ],
        },
      ],
    });
  }

  #fetchSnapshot({ id, length }: Receiving): Uint8Array {
    const { brokerId, clusterId, maxBytes } = this.options;
    return encodeRequest('FetchSnapshot', SNAPSHOT_VERSION, this.#correlationId, `raft-client-${brokerId}`, {
      clusterId,
      replicaId: brokerId,
      maxBytes,
      topics: [
        {
          name: LOG_TOPIC,
          partitions: [{ partition: 0, currentLeaderEpoch: this.#epoch, snapshotId: id, position: length }],
        },
      ],
    });
  }

  #read<A extends 'Fetch' | 'FetchSnapshot'>(api: A, version: number, frame: Uint8Array): ResponseBody<A> {
    const { correlationId, body } = decodeResponse(api, version, frame);
    if (correlationId !== this.#correlationId) die(`an answer to request ${correlationId}, not ${this.#correlationId}`);
    return body;
  }

  #fetched({ errorCode, responses, nodeEndpoints }: FetchResponse): void {
    if (this.#isRefused(errorCode)) return;
    const [partition, ...others] = responses.flatMap(({ partitions }) => partitions);
    if (partition === undefined || others.length > 0) die(`an answer about ${responses.length} topics`);
    if (partition.errorCode === ERROR_NUMBERS.INVALID_REQUEST) die('Received unexpected invalid request error');
    this.#hearOfLeader(partition.currentLeader, nodeEndpoints);
    if (partition.errorCode !== ERROR_NUMBERS.NONE) {
      if (!ELSEWHERE.includes(partition.errorCode)) this.errors.push(`Fetch: error ${partition.errorCode}`);
      return;
    }
    const { divergingEpoch, snapshotId } = partition;
    if (divergingEpoch.epoch >= 0) {
      if (divergingEpoch.endOffset < this.#highWatermark)
        die(`The leader requested truncation to offset ${divergingEpoch.endOffset}, which is below the high watermark`);
      die('a controller here never lets a broker cut its log: all that it has is stable');
    }
    if (snapshotId.endOffset >= 0 || snapshotId.epoch >= 0) this.#receiving = { id: snapshotId, parts: [], length: 0 };
    else this.#append(partition);
  }

  /** Handles an error that applies to the whole answer. */
  #isRefused(errorCode: number): boolean {
    if (errorCode === ERROR_NUMBERS.CLUSTER_AUTHORIZATION_FAILED) die('Received cluster authorization error');
    if (errorCode !== ERROR_NUMBERS.NONE) this.errors.push(`error ${errorCode}`);
    return errorCode !== ERROR_NUMBERS.NONE;
  }

  #hearOfLeader(
    { leaderId, leaderEpoch }: FetchedPartition['currentLeader'],
    endpoints: readonly { readonly nodeId: number }[],
  ): void {
    if (leaderEpoch < this.#epoch) return;
    const isKnown = this.#voters.has(leaderId) || endpoints.some(({ nodeId }) => nodeId === leaderId);
    if (leaderId >= 0 && !isKnown) die(`Unknown leader endpoints: ${leaderId} leads epoch ${leaderEpoch}`);
    if (leaderEpoch > this.#epoch) this.#leaderId = null;
    if (leaderId >= 0 && this.#leaderId !== null && leaderId !== this.#leaderId)
      die(`epoch ${leaderEpoch} has two leaders, ${this.#leaderId} and ${leaderId}`);
    this.#epoch = leaderEpoch;
    if (leaderId >= 0) this.#leaderId = leaderId;
  }

  #append({ records, highWatermark }: FetchedPartition): void {
    for (const batch of readBatches(records ?? new Uint8Array())) {
      if (batch.baseOffset !== this.logEnd) die(`records from ${batch.baseOffset} on, where ${this.logEnd} is next`);
      if (batch.epoch > this.#epoch) die(`records of epoch ${batch.epoch} in answer to a question of ${this.#epoch}`);
      if (batch.epoch < this.lastEpoch) die(`records of epoch ${batch.epoch} after those of ${this.lastEpoch}`);
      this.#log.push(batch);
      this.counts.batches++;
      this.#load(batch);
    }
    this.#raise(highWatermark);
  }

  /** -1: the leader does not know it yet. */
  #raise(highWatermark: number): void {
    if (highWatermark < 0) return;
    const known = Math.min(highWatermark, this.logEnd);
    if (known < this.#highWatermark)
      die(`Non-monotonic update of high watermark from ${this.#highWatermark} to ${known}`);
    this.#highWatermark = known;
    // A broker applies only records below the high watermark. Our controllers send only stable records, so none may be
    // held back.
    if (known < this.logEnd) die(`the high watermark ${known} keeps back records up to ${this.logEnd}`);
  }

  #piece({ errorCode, topics, nodeEndpoints }: ResponseBody<'FetchSnapshot'>, receiving: Receiving): void {
    if (this.#isRefused(errorCode)) return;
    const [partition] = topics.flatMap(({ partitions }) => partitions);
    if (partition === undefined) die('a piece of nothing');
    this.#hearOfLeader(partition.currentLeader, nodeEndpoints);
    if (partition.errorCode !== ERROR_NUMBERS.NONE) {
      // The next request is a Fetch again.
      this.#receiving = null;
      return;
    }
    const { id, parts, length } = receiving;
    const { snapshotId, position, size, unalignedRecords } = partition;
    if (snapshotId.endOffset !== id.endOffset || snapshotId.epoch !== id.epoch) die('a piece of another snapshot');
    if (position !== length) die(`a piece from byte ${position} on, where ${length} is next`);
    parts.push(unalignedRecords.slice());
    receiving.length += unalignedRecords.length;
    this.counts.pieces++;
    if (receiving.length === size) this.#install(receiving);
  }

  #install({ id, parts, length }: Receiving): void {
    this.#receiving = null;
    if (id.endOffset <= this.logEnd)
      die(`Full log truncation expected but didn't happen: ${id.endOffset}, the log ends at ${this.logEnd}`);
    const bytes = new Uint8Array(length);
    let at = 0;
    for (const part of parts) {
      bytes.set(part, at);
      at += part.length;
    }
    this.#snapshot = { id, batches: readBatches(bytes) };
    this.#log = [];
    this.#image = new KafkaImage();
    for (const batch of this.#snapshot.batches) this.#load(batch);
    if (this.#image.isInTransaction) die('a snapshot ends within a transaction');
    this.counts.snapshots++;
    this.#raise(id.endOffset);
  }

  #load(batch: DecodedKafkaBatch): void {
    if (!batch.control) {
      for (const record of batch.records) {
        if (this.release === '3.9.2') crashOnUnknownRecord(record);
        this.#image.apply(record);
      }
      return;
    }
    for (const record of batch.records) {
      if (record.name === 'VotersRecord') this.#voters = new Set(record.fields.voters.map(({ voterId }) => voterId));
    }
  }
}

/** The newest versions of records that 3.9 can read, if 4.4 has later ones. */
const READ_BY_3_9: Partial<Record<KafkaRecord['name'], number>> = {
  RegisterBrokerRecord: 3,
  BrokerRegistrationChangeRecord: 2,
};
const NEWEST_LEVEL_OF_3_9 = 21;

/** A broker of 3.9 ends when it receives a newer version of a record. */
function crashOnUnknownRecord(record: KafkaRecord & { readonly version: number }): void {
  const newest = READ_BY_3_9[record.name] ?? record.version;
  if (record.version > newest) die(`Unsupported version ${record.version} of ${record.name}`);
  const isLevel = record.name === 'FeatureLevelRecord' && record.fields.name === 'metadata.version';
  if (isLevel && record.fields.featureLevel > NEWEST_LEVEL_OF_3_9)
    die(`No MetadataVersion with feature level ${record.fields.featureLevel}`);
}
