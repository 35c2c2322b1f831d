/**
 * Chooses the broker's copy of the metadata from which a restore starts. Pure.
 *
 * Invariants:
 * 1. No copy is newer than the chosen one. Brokers get only committed records, so it has all that the others have,
 *    unless the controllers have forgotten some of them (`areTwoHistories`).
 * 2. The choice does not depend on the order of the copies, so all voters choose the same one.
 * 3. Each broker that the chosen copy knows has a copy among these, or is reported as missing.
 */
import { stateError, usageError } from '../../../base/common-errors.ts';
import { QuorateError } from '../../../base/error.ts';
import { compareOffsetAndEpoch, type OffsetAndEpoch } from '../../../base/ids.ts';
import { missingSecrets } from '../../../metadata/security/record-secrets.ts';
import type { KafkaMetadata } from '../../../migration/kafka-files/kafka-metadata.ts';

export type CopiedMetadata = Pick<KafkaMetadata, 'clusterId' | 'nodeId' | 'end' | 'lastAppendMs' | 'state'>;

/** The summary of one copy. */
export interface BrokerCopy {
  readonly dir: string;
  readonly brokerId: number;
  readonly end: OffsetAndEpoch;
  readonly lastAppendMs: number;
  readonly topics: number;
  /** Number of secrets that the broker was not allowed to read. */
  readonly missingSecrets: number;
}

export interface CopyChoice<Metadata extends CopiedMetadata> {
  /** Newest first. */
  readonly all: readonly BrokerCopy[];
  readonly newest: BrokerCopy;
  /** The content of the newest copy. */
  readonly metadata: Metadata;
  /** Registered brokers whose copy is not among these. */
  readonly missingBrokers: readonly number[];
}

/**
 * Throws if the copies belong to several clusters, or none has metadata. It keeps only the newest copy so far, so with
 * a generator at most two are in memory.
 */
export function chooseCopy<Metadata extends CopiedMetadata>(
  copies: Iterable<readonly [dir: string, metadata: Metadata]>,
): CopyChoice<Metadata> {
  const all: BrokerCopy[] = [];
  let best: Pick<CopyChoice<Metadata>, 'newest' | 'metadata'> | null = null;
  for (const [dir, metadata] of copies) {
    if (best !== null && best.metadata.clusterId !== metadata.clusterId) {
      const what = `${dir} belongs to cluster ${metadata.clusterId}, but ${best.newest.dir} to ${best.metadata.clusterId}`;
      throw new QuorateError('INCONSISTENT_CLUSTER_ID', `${what}: give the directories of one cluster only`);
    }
    const copy = summarize(dir, metadata);
    all.push(copy);
    if (best === null || newestFirst(copy, best.newest) < 0) best = { newest: copy, metadata };
  }
  if (best === null) throw usageError('give the directory of at least one broker');
  const { features, brokers } = best.metadata.state;
  if (features.metadataVersion === 0)
    throw stateError('none of these brokers has ever received metadata: give other directories, or restore a backup');
  const registered = brokers.all().map(({ brokerId }) => brokerId);
  const missingBrokers = registered.filter((id) => !all.some(({ brokerId }) => brokerId === id)).sort((a, b) => a - b);
  return { ...best, all: all.sort(newestFirst), missingBrokers };
}

/** The batch with a copy's record at this offset; null: its log no longer has that record. */
export type BatchAt = (
  copy: BrokerCopy,
  offset: number,
) => { readonly epoch: number; readonly appendTimeMs: number } | null;

/** Whether the newer copy is known to lack the last record of the older one. */
export function areTwoHistories(a: BrokerCopy, b: BrokerCopy, batchAt: BatchAt): boolean {
  const [newer, older] = newestFirst(a, b) < 0 ? [a, b] : [b, a];
  const { offset, epoch } = older.end;
  if (offset === 0) return false;
  if (newer.end.offset < offset) return true;
  const inNewer = batchAt(newer, offset - 1);
  if (inNewer === null) return false;
  if (inNewer.epoch !== epoch) return true;
  // Voters that were set back can use an epoch twice. The bytes of one batch differ from broker to broker, because of
  // secrets and controller ids, but its time does not.
  const inOlder = batchAt(older, offset - 1);
  return inOlder !== null && inOlder.appendTimeMs !== inNewer.appendTimeMs;
}

function summarize(dir: string, { nodeId, end, lastAppendMs, state }: CopiedMetadata): BrokerCopy {
  const secrets = missingSecrets(state).length;
  return { dir, brokerId: nodeId, end, lastAppendMs, topics: state.topics.size, missingSecrets: secrets };
}

/** Invariants 1 and 2. */
function newestFirst(a: BrokerCopy, b: BrokerCopy): number {
  return compareOffsetAndEpoch(b.end, a.end) || a.missingSecrets - b.missingSecrets || a.brokerId - b.brokerId;
}
