/** How a Kafka process copies the log of its leader, and applies what is committed. */
import { ERROR_NUMBERS } from '../../../../src/base/error.ts';
import { ONE_UUID } from '../../../../src/base/uuid.ts';
import type { RequestFields, ResponseBody } from '../../../../src/net/kafka/wire/apis.ts';
import { die } from '../../kafka/broker-death.ts';
import { chance } from '../../world/random-streams.ts';
import { type Position, sizeOf, validBatches } from './batches.ts';
import { Image } from './image.ts';
import type { MetadataLog } from './metadata-log.ts';
import { CLUSTER_ID, FETCH_WAIT_MS, type KafkaNode, LOG_TOPIC } from './node.ts';

type FetchedPartition = ResponseBody<'Fetch'>['responses'][number]['partitions'][number];
type SnapshotPiece = ResponseBody<'FetchSnapshot'>['topics'][number]['partitions'][number];

export class Fetcher {
  readonly #node: KafkaNode;
  readonly #log: MetadataLog;
  #image: Image;
  #highWatermark = -1;
  #receiving: { readonly id: Position; bytes: Uint8Array } | null = null;

  constructor(node: KafkaNode, log: MetadataLog) {
    this.#node = node;
    this.#log = log;
    this.#image = new Image(log.snapshot?.id, log.snapshot?.batches);
  }

  get image(): Image {
    return this.#image;
  }

  fetchRequest(currentLeaderEpoch: number): RequestFields<'Fetch'> {
    const { id, directoryId, maxBytes } = this.#node;
    const { endOffset, epoch } = this.#log.end;
    const position = { fetchOffset: endOffset, lastFetchedEpoch: epoch, highWatermark: this.#highWatermark };
    const partition = { partition: 0, currentLeaderEpoch, partitionMaxBytes: 0, replicaDirectoryId: directoryId };
    return {
      ...{ clusterId: CLUSTER_ID, replicaState: { replicaId: id }, maxWaitMs: FETCH_WAIT_MS, minBytes: 0, maxBytes },
      topics: [{ topicId: ONE_UUID, partitions: [{ ...partition, ...position }] }],
    };
  }

  /** null: it does not receive a snapshot. */
  snapshotRequest(currentLeaderEpoch: number): RequestFields<'FetchSnapshot'> | null {
    if (this.#receiving === null) return null;
    const { id, directoryId, maxBytes } = this.#node;
    const piece = { snapshotId: this.#receiving.id, position: this.#receiving.bytes.length };
    const partitions = [{ partition: 0, currentLeaderEpoch, replicaDirectoryId: directoryId, ...piece }];
    return { clusterId: CLUSTER_ID, replicaId: id, maxBytes, topics: [{ name: LOG_TOPIC, partitions }] };
  }

  dropSnapshot(): void {
    this.#receiving = null;
  }

  take({ divergingEpoch, snapshotId, records, highWatermark }: FetchedPartition, leaderEpoch: number): void {
    if (divergingEpoch.epoch >= 0) this.#truncate(divergingEpoch);
    else if (snapshotId.epoch >= 0) this.#receiving = { id: snapshotId, bytes: new Uint8Array() };
    else {
      const batches = validBatches(records ?? new Uint8Array());
      if (sizeOf(batches) !== (records?.length ?? 0)) die('a fetched batch is damaged');
      for (const batch of batches) {
        if (batch.epoch > leaderEpoch) die(`records of epoch ${batch.epoch} from the leader of ${leaderEpoch}`);
        this.#log.append(batch);
      }
      if (highWatermark >= 0) this.commit(Math.min(highWatermark, this.#log.end.endOffset));
    }
  }

  takePiece({ errorCode, snapshotId, position, size, unalignedRecords }: SnapshotPiece): void {
    const receiving = this.#receiving;
    if (errorCode !== ERROR_NUMBERS.NONE || receiving === null) {
      this.#receiving = null;
      return;
    }
    const { id } = receiving;
    if (snapshotId.endOffset !== id.endOffset || snapshotId.epoch !== id.epoch) die('a piece of another snapshot');
    if (position !== receiving.bytes.length) die(`a piece from byte ${position} on, not ${receiving.bytes.length}`);
    receiving.bytes = Buffer.concat([receiving.bytes, unalignedRecords]);
    if (receiving.bytes.length === size) this.#install(id, receiving.bytes);
  }

  commit(highWatermark: number): Image {
    const { events, random, snapshotChance } = this.#node;
    const [log, image] = [this.#log, this.#image];
    if (highWatermark < this.#highWatermark)
      die(`Non-monotonic update of high watermark from ${this.#highWatermark} to ${highWatermark}`);
    this.#highWatermark = highWatermark;
    if (highWatermark <= image.end.endOffset) return image;
    const known = image.topics.length;
    for (const batch of log.batchesFrom(image.end.endOffset)) if (batch.endOffset <= highWatermark) image.apply(batch);
    events.applied(image.topics.slice(known), image.end);
    if (image.isInTransaction || image.isEmpty || !chance(random, snapshotChance)) return image;
    log.flush();
    log.addSnapshot({ id: image.end, batches: image.snapshot() }, chance(random, 0.6) ? 'trim' : 'keep');
    return image;
  }

  #truncate(diverging: Position): void {
    const own = this.#log.endOfEpoch(diverging.epoch);
    const isSame = own.epoch === diverging.epoch || diverging.epoch === 0;
    const endOffset = isSame ? Math.min(own.endOffset, diverging.endOffset) : own.endOffset;
    if (endOffset < Math.max(this.#highWatermark, this.#image.end.endOffset))
      die(`The leader requested truncation to offset ${endOffset}, which is below the high watermark`);
    this.#node.events.count('kafka.truncation');
    this.#log.truncate(endOffset);
  }

  #install(id: Position, bytes: Uint8Array): void {
    const { end } = this.#log;
    if (id.epoch < end.epoch || (id.epoch === end.epoch && id.endOffset <= end.endOffset))
      die(`Full log truncation expected but didn't happen: ${id.endOffset}, the log ends at ${end.endOffset}`);
    const batches = validBatches(bytes);
    if (sizeOf(batches) !== bytes.length) die('a fetched snapshot is damaged');
    const image = new Image(id, batches);
    const lost = this.#image.topics.find((name) => !image.topics.includes(name));
    if (lost !== undefined) die(`its state goes back: the snapshot at ${id.endOffset} lacks the topic ${lost}`);
    this.#log.addSnapshot({ id, batches }, 'replace');
    this.#receiving = null;
    this.#image = image;
    this.#node.events.count('kafka.snapshotInstalled');
    this.#node.events.applied(image.topics, id);
    this.commit(id.endOffset);
  }
}
