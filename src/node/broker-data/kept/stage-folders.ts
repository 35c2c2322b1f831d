/**
 * Makes replicas' folders from kept logs. The broker opens them when the topic is created, as if it had stopped cleanly
 * with them: it reads no segment, so its other topics do not wait. The calls block.
 *
 * Invariants:
 * 1. No kept file is changed, so that a restore can be tried again.
 * 2. The broker appends to a new segment, never to a kept one.
 * 3. The first segment begins at the start of the log, because the broker takes that for the start.
 * 4. No two live topics share a segment, because a broker may truncate it.
 */

import {
  closeSync,
  copyFileSync,
  existsSync,
  fsyncSync,
  linkSync,
  mkdirSync,
  openSync,
  readFileSync,
  readSync,
  statfsSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { must } from '../../../base/assert.ts';
import { stateError } from '../../../base/common-errors.ts';
import { spareBytesOf } from '../../../base/disk-reserve.ts';
import { removeTree } from '../../../base/remove-tree.ts';
import { bytesText } from '../../../base/text/amount-text.ts';
import { withDigitsOf } from '../../../base/text/digits.ts';
import type { Uuid } from '../../../base/uuid.ts';
import { markerBatch, readDataBatch } from '../../../net/kafka/log/data-batch.ts';
import { abortedEntry, isAbortedIndex, type ProducerState } from '../../../net/kafka/log/producer-state.ts';
import type { StagedLog, StageOrder } from '../../../schema/commands/reports/kept-reports.ts';
import { folderOf } from '../logs/log-queries.ts';
import { openToRead, type Segment, segmentsIn, unlessMissing } from '../logs/segments.ts';
import type { LinkedLog, Manifest } from './kept-files.ts';
import { epochsBetween, epochsText } from './leader-epochs.ts';
import { foldersIn, LEADER_EPOCHS, PARTITION_METADATA } from './link-folders.ts';
import { flush } from './manifests.ts';
import { batchesForwards, batchesFrom, type ReadLog, readKeptLog } from './read-kept-log.ts';
import { type Indexes, indexesOf, SegmentIndexes } from './segment-indexes.ts';

const COPY_BYTES = 1024 * 1024;
const TOPIC_NAME = /^[\w.-]+$/;

export interface StageTerms {
  readonly dirs: readonly string[];
  /** A copy must not use this part of a disk. */
  readonly reservePercent: number;
}

/** If it throws, the order to settle removes what it has made. */
export function stageFolders(terms: StageTerms, { topic, logs }: Manifest, order: StageOrder): void {
  if (!TOPIC_NAME.test(order.newName)) throw stateError(`'${order.newName}' is not the name of a topic`);
  const linked = new Map(logs.map((log) => [`${log.partition} ${log.directoryId}`, log]));
  const live = liveSegments(logs);
  const usedDirs = new Set<string>();
  for (const wanted of order.logs) {
    const log = linked.get(`${wanted.partition} ${wanted.directoryId}`);
    const read = log && readKeptLog(topic.topicId, log);
    if (log === undefined || read?.summary.endOffset !== wanted.endOffset)
      throw stateError(`the kept files of partition ${wanted.partition} are gone or have changed`);
    const name = folderOf({ topic: order.newName, partition: wanted.partition });
    const taken = terms.dirs.map((dir) => join(dir, name)).find(existsSync);
    if (taken !== undefined) throw stateError(`${taken} exists, because the broker has not deleted it yet`);
    if (read.segments.some(({ path }) => live.has(fileIdOf(path))))
      throw stateError('another topic was restored from the same files; delete that one first'); // invariant 4
    const folder = new StagedFolder(join(log.dir, name), order.newTopicId, log, terms.reservePercent);
    folder.fill(read, wanted, topic.deletedMs);
    usedDirs.add(log.dir);
  }
  for (const dir of usedDirs) flush(dir);
}

/** The ids of the files that the broker uses under the name of one of these logs' segments. */
function liveSegments(logs: readonly LinkedLog[]): ReadonlySet<string> {
  const filesOf = new Map(logs.map(({ dir, partition, files }) => [`${partition} ${dir}`, new Set(files)]));
  const ids = new Set<string>();
  for (const { dir, partition, kind, path } of [...new Set(logs.map((log) => log.dir))].flatMap(foldersIn)) {
    const files = kind === 'current' ? filesOf.get(`${partition} ${dir}`) : undefined;
    if (files === undefined) continue;
    // The broker may rename or remove any of them meanwhile.
    for (const segment of unlessMissing(() => segmentsIn(path)) ?? [])
      if (files.has(segment.path.slice(path.length + 1))) unlessMissing(() => ids.add(fileIdOf(segment.path)));
  }
  return ids;
}

function fileIdOf(path: string): string {
  const { dev, ino } = statSync(path, { bigint: true });
  return `${dev} ${ino}`;
}

class StagedFolder {
  readonly #path: string;
  /** The broker looks for its files under names with the digits of its locale. */
  readonly #sampleName: string;
  readonly #reservePercent: number;

  constructor(path: string, topicId: Uuid, { files }: LinkedLog, reservePercent: number) {
    this.#path = path;
    this.#sampleName = files[0] ?? '';
    this.#reservePercent = reservePercent;
    mkdirSync(path);
    try {
      this.#write(join(path, PARTITION_METADATA), `version: 0\ntopic_id: ${topicId}`);
    } catch (thrown) {
      removeTree(path);
      throw thrown;
    }
  }

  fill({ summary, segments, epochs, producers }: ReadLog, wanted: StagedLog, deletedMs: number): void {
    const { startOffset, endOffset, markerEpoch } = wanted;
    const markers = wanted.isInSync ? endTransactions(producers, wanted, deletedMs) : { batches: [], aborted: [] };
    const nextOffset = endOffset + markers.batches.length;
    for (const ending of ['index', 'timeindex', 'log']) this.#write(this.#pathOf(nextOffset, ending), ''); // invariant 2
    this.#write(this.#pathOf(nextOffset, 'snapshot'), producers.encode());
    if (markers.batches.length > 0) this.#writeMarkers(endOffset, markers);
    for (const [at, segment] of segments.entries()) {
      const segmentEnd = segments[at + 1]?.baseOffset;
      if ((segmentEnd ?? endOffset) <= Math.max(startOffset, segment.baseOffset)) continue;
      this.#copySideFiles(segment, startOffset, summary.isDamaged === true);
      this.#addSegment(segment, startOffset, summary.isDamaged ? undefined : segmentEnd);
    }
    const markerStart = markers.batches.length > 0 ? [{ epoch: markerEpoch, startOffset: endOffset }] : [];
    const starts = [...epochsBetween(epochs, batchesFrom(segments, startOffset), wanted), ...markerStart];
    this.#write(join(this.#path, LEADER_EPOCHS), epochsText(starts));
    flush(this.#path);
  }

  #writeMarkers(baseOffset: number, { batches, aborted }: Markers): void {
    const indexes = new SegmentIndexes(baseOffset);
    for (const batch of batches) indexes.add(must(readDataBatch(batch), 'a marker is a batch'));
    this.#write(this.#pathOf(baseOffset, 'log'), Buffer.concat(batches));
    this.#writeIndexes(baseOffset, indexes.finish());
    if (aborted.length > 0) this.#write(this.#pathOf(baseOffset, 'txnindex'), Buffer.concat(aborted));
  }

  /** The broker rewrites these in a recovery, and may still have them in a folder that it has set aside. */
  #copySideFiles({ path, baseOffset }: Segment, startOffset: number, isDamaged: boolean): void {
    for (const ending of baseOffset >= startOffset ? ['txnindex', 'snapshot'] : ['txnindex']) {
      const [from, to] = [path.replace(/log$/, ending), this.#pathOf(Math.max(startOffset, baseOffset), ending)];
      if (!existsSync(from)) continue;
      if (isDamaged && ending === 'txnindex' && !isAbortedIndex(readFileSync(from)))
        throw stateError(`${from} is damaged, and a broker would not start with it`);
      copyFileSync(from, to);
      flush(to);
    }
  }

  /** `segmentEnd` undefined: the file may go on after its last whole batch. */
  #addSegment(segment: Segment, startOffset: number, segmentEnd: number | undefined): void {
    const baseOffset = Math.max(startOffset, segment.baseOffset); // invariant 3
    const target = this.#pathOf(baseOffset, 'log');
    const kept = baseOffset === segment.baseOffset && segmentEnd !== undefined ? indexesOf(segment, segmentEnd) : null;
    const indexes = new SegmentIndexes(baseOffset);
    let skippedBytes = 0;
    for (const { batch } of kept === null ? batchesForwards(segment) : []) {
      if (batch.endOffset <= baseOffset) skippedBytes += batch.size;
      else indexes.add(batch);
    }
    this.#writeIndexes(baseOffset, kept ?? indexes.finish());
    const { size } = statSync(segment.path);
    // An old segment can have batches of a format that is not read here.
    const length = segmentEnd === undefined ? indexes.bytes : size - skippedBytes;
    if (length === size) linkSync(segment.path, target);
    else this.#copyPart(segment, skippedBytes, length, target); // invariant 1
  }

  #copyPart({ path }: Segment, position: number, length: number, target: string): void {
    const { bavail, blocks, bsize } = statfsSync(this.#path);
    if (spareBytesOf({ totalBytes: blocks * bsize, freeBytes: bavail * bsize }, this.#reservePercent) < length)
      throw stateError(`it lacks ${bytesText(length)} to copy the part of a segment that was not deleted`);
    const [from, to] = [openToRead(path), openSync(target, 'wx')];
    try {
      const chunk = Buffer.allocUnsafe(COPY_BYTES);
      for (let done = 0; done < length;) {
        const count = readSync(from, chunk, 0, Math.min(chunk.length, length - done), position + done);
        if (count === 0) throw stateError(`${path} has become shorter`);
        writeFileSync(to, chunk.subarray(0, count));
        done += count;
      }
      fsyncSync(to);
    } finally {
      closeSync(from);
      closeSync(to);
    }
  }

  #writeIndexes(baseOffset: number, indexes: Indexes): void {
    for (const [ending, bytes] of Object.entries(indexes)) this.#write(this.#pathOf(baseOffset, ending), bytes);
  }

  #pathOf(baseOffset: number, ending: string): string {
    return join(this.#path, `${withDigitsOf(this.#sampleName, String(baseOffset).padStart(20, '0'))}.${ending}`);
  }

  #write(path: string, content: Uint8Array | string): void {
    writeFileSync(path, content, { flag: 'wx', flush: content.length > 0 });
  }
}

interface Markers {
  readonly batches: readonly Uint8Array[];
  /** The entries of the index of aborted transactions. */
  readonly aborted: readonly Uint8Array[];
}

/** All replicas with the same log get the same bytes. */
function endTransactions(producers: ProducerState, wanted: StagedLog, timestamp: number): Markers {
  const [batches, aborted]: [Uint8Array[], Uint8Array[]] = [[], []];
  const { open } = producers;
  for (const [at, producer] of open.entries()) {
    const { producerId, epoch: producerEpoch } = producer;
    const offset = wanted.endOffset + at;
    const isCommit = wanted.committedProducerIds.includes(producerId);
    const marker = { offset, leaderEpoch: wanted.markerEpoch, timestamp, producerId, producerEpoch };
    const batch = markerBatch({ ...marker, isCommit });
    batches.push(batch);
    producers.add(must(readDataBatch(batch), 'a marker is a batch'));
    if (!isCommit) aborted.push(abortedEntry(producer, offset, open[at + 1]?.transactionOffset ?? offset + 1));
  }
  return { batches, aborted };
}
