/**
 * Converts the log of a Kafka controller to the beginning of Quorate's, record by record. Nodes that are adopted one by
 * one then agree like any voters: the one with the newest log is elected, and records that the majority lacks are
 * truncated.
 *
 * Invariants:
 * 1. The base snapshot holds only records that are known to be committed: those of Kafka's newest snapshot, or those
 *    that a stand-in has applied. Everything else stays in the log, where it can be truncated.
 * 2. A record is converted to the same bytes on every node, wherever that node's snapshot ends.
 */
import { must } from '../../base/assert.ts';
import { QuorateError } from '../../base/error.ts';
import { type Epoch, epoch, type OffsetAndEpoch, offset } from '../../base/ids.ts';
import type { Uuid } from '../../base/uuid.ts';
import { type NodeConfig, QUORATE } from '../../config/config.ts';
import { firstRecords } from '../../directories/format-node.ts';
import { baseSnapshotId } from '../../engine/storage/base-snapshot.ts';
import type { DiskReader } from '../../engine/storage/disk.ts';
import type { FormatRequest } from '../../engine/storage/format.ts';
import { QUORUM_STATE } from '../../engine/storage/layout.ts';
import type { TailRecord } from '../../engine/storage/log/log-tail.ts';
import { METADATA_VERSION } from '../../metadata/features.ts';
import { DEFAULT_METADATA_VERSION } from '../../metadata/metadata-versions.ts';
import type { MetadataRecord } from '../../metadata/records.ts';
import { snapshotContent } from '../../metadata/snapshot-content.ts';
import { votersOf } from '../../net/kafka/log/checked-batch.ts';
import { idForBroker } from '../../net/kafka/log/control-records.ts';
import type { FollowedBatch } from '../../net/kafka/log/read-batches.ts';
import { SUPPORTED_KRAFT_VERSIONS, type Voter } from '../../raft/membership/voters.ts';
import { logBatches } from '../follower/kafka-log.ts';
import type { ReplayedLog } from '../follower/kafka-replayer.ts';
import type { RecordTranslator } from '../follower/record-translator.ts';
import type { KafkaBootstrap } from './kafka-bootstrap.ts';
import { type KafkaMetadata, readCommittedKafkaMetadata, rejectUnusable } from './kafka-metadata.ts';

/** Number of elections of the other controllers that a node may have missed. */
export const MISSED_ELECTIONS = 1000;

/** What adoption needs from the configuration of a node. */
export type AdoptedNode = Pick<
  NodeConfig,
  'nodeId' | 'controllers' | 'bootstrapServers' | 'endpoints' | 'kafkaListenerName'
>;

interface AdoptionOptions {
  readonly directoryId: Uuid;
  readonly wallMs: number;
  /** What Kafka's first leader would write, for a node that has no metadata yet. Default: nothing is known. */
  readonly bootstrap?: KafkaBootstrap | null;
  /** Committed records at the beginning of the log. Default: those of the newest snapshot. */
  readonly base?: ReplayedLog;
}

/** What to format the directory of Quorate's controller with. `found`: the metadata on the same disk. */
export function adoptionRequest(
  disk: DiskReader,
  found: KafkaMetadata,
  node: AdoptedNode,
  { directoryId, wallMs, bootstrap = null, base }: AdoptionOptions,
): FormatRequest {
  const metadataVersion =
    found.state.features.metadataVersion || (bootstrap?.levels?.get(METADATA_VERSION) ?? DEFAULT_METADATA_VERSION);
  const request = {
    properties: { clusterId: found.clusterId, nodeId: node.nodeId, directoryId },
    bootstrapRecords: bootstrapRecordsOf(found, metadataVersion, bootstrap),
    metadataVersion,
    wallMs,
    lastEpoch: lastEpochOf(disk, found),
  };
  const knowsNoVoters = found.voters === null && node.controllers.length === 1 && node.bootstrapServers.length > 0;
  if ((knowsNoVoters && found.end.offset === 0) || isFetchedFromQuorate(disk, found))
    return { ...request, voters: null };
  const committed = base ?? readCommittedKafkaMetadata(disk);
  const { end, state, lastAppendMs, voters } = committed;
  const first = voters ?? firstVotersInLog(disk, end.offset);
  return {
    ...request,
    voters: (first === null ? node.controllers : convertVoters(first, node))
      .map(({ id, endpoints }) => unrecordedVoter(id, id === node.nodeId ? node.endpoints : endpoints))
      .sort((a, b) => a.id - b.id),
    base: {
      id: shifted(end),
      state,
      lastContainedLogTimestampMs: lastAppendMs,
      tail: convertTail(disk, committed, node),
    },
  };
}

/** Quorate's first leader writes these if no leader of Kafka has written any. */
function bootstrapRecordsOf(
  { end, state }: KafkaMetadata,
  level: number,
  bootstrap: KafkaBootstrap | null,
): readonly MetadataRecord[] {
  if (end.offset === 0 && state.features.metadataVersion > 0) return [...snapshotContent(state)].flat();
  return [...firstRecords(level, bootstrap?.levels ?? new Map()), ...(bootstrap?.users ?? [])];
}

/**
 * Whether Kafka ran on this node after the others had migrated to Quorate, and replaced its log by a copy of theirs.
 * Such a copy must not be converted: shifted once more, it would be newer than the log that it was taken from.
 */
export function isFetchedFromQuorate(disk: DiskReader, { nodeId, voters }: KafkaMetadata): boolean {
  if (voters === null || voters.some(({ id }) => id === nodeId)) return false;
  if (!voters.some(({ id }) => id === idForBroker(nodeId, nodeId)))
    return voters.some(({ endpoints }) => endpoints.some(({ name }) => name === QUORATE));
  // Only a leader of Kafka names this node by its real id: the others have been handed back since.
  return !votersOfLastLeader(disk).includes(nodeId);
}

/** The ids by which the last leader in the log has named the voters; empty: none has. It reads the whole log. */
export function votersOfLastLeader(disk: DiskReader): readonly number[] {
  let ids: readonly number[] = [];
  for (const batch of logBatches(disk)) {
    const change = batch.control ? batch.records.find((record) => record.name === 'LeaderChangeMessage') : undefined;
    if (change !== undefined) ids = change.fields.voters.map(({ voterId }) => voterId);
  }
  return ids;
}

/** Shifts a position above all that brokers know, by the same distance on each node. */
function shifted(position: OffsetAndEpoch): OffsetAndEpoch {
  return baseSnapshotId(position);
}

/** The node votes from this epoch on. It is above all in which the node may have voted for a Kafka controller. */
export function lastEpochOf(disk: DiskReader, { end }: KafkaMetadata): Epoch {
  return epoch(shifted({ offset: end.offset, epoch: newestEpochOf(disk, end) }).epoch + MISSED_ELECTIONS);
}

/** Reads Kafka's quorum-state file. Both of its formats have the epoch under the same key. */
function newestEpochOf(disk: DiskReader, end: OffsetAndEpoch): Epoch {
  const size = disk.size(QUORUM_STATE);
  if (size === null && end.offset === 0) return epoch(0);
  const text = size === null ? '' : new TextDecoder().decode(disk.readSync(QUORUM_STATE, 0, size));
  const found = /"leaderEpoch":(\d+)/.exec(text)?.[1];
  if (found !== undefined) return epoch(Math.max(Number(found), end.epoch));
  throw new QuorateError(
    'CORRUPT',
    `${QUORUM_STATE} is missing or damaged, so the epoch of the controller's last vote is not known`,
  );
}

/** A quorum that moved its voters from the configuration into the log began with the same ones. */
function firstVotersInLog(disk: DiskReader, from: number): readonly Voter[] | null {
  for (const batch of logBatches(disk, from)) {
    const voters = batch.control ? votersOf(batch.records) : null;
    if (voters !== null) return voters;
  }
  return null;
}

function convertVoters(voters: readonly Voter[], { nodeId, kafkaListenerName }: AdoptedNode): Voter[] {
  const names = [...new Set([QUORATE, kafkaListenerName])];
  return voters
    .map(({ id, endpoints }) => {
      const address = endpoints.find(({ name }) => name === kafkaListenerName) ?? endpoints[0];
      const realId = id === idForBroker(nodeId, nodeId) ? nodeId : id;
      return unrecordedVoter(realId, address === undefined ? [] : names.map((name) => ({ ...address, name })));
    })
    .sort((a, b) => a.id - b.id);
}

/** The first leader records the directory id of each voter. */
function unrecordedVoter(id: number, endpoints: Voter['endpoints']): Voter {
  return { id, directoryId: null, endpoints, kraftVersion: SUPPORTED_KRAFT_VERSIONS };
}

/**
 * Converts the records after `base`. The translation needs the state before each record, so the records are applied to
 * that of `base`, and rolled back at the end. Throws CORRUPT if one of them leaves the state incomplete.
 */
function* convertTail(disk: DiskReader, base: ReplayedLog, node: AdoptedNode): Generator<TailRecord> {
  const { state, translator } = base;
  const stableOffset = state.appliedEndOffset;
  state.enableUndo();
  try {
    for (const batch of logBatches(disk, base.end.offset)) {
      const first = shifted({ offset: offset(batch.baseOffset), epoch: epoch(batch.epoch) });
      for (const index of batch.records.keys()) {
        const { metadataVersion } = state.features;
        const wasOpen = state.openTransactionOffset !== null;
        const record = convertRecord(batch, index, translator, node);
        yield {
          offset: first.offset + index,
          epoch: first.epoch,
          appendTimeMs: batch.appendTimeMs,
          metadataVersion,
          transactional: wasOpen || state.openTransactionOffset !== null,
          record,
        };
      }
    }
    // Quorate's first leader aborts a transaction that is still open.
    state.rollbackTo(state.openTransactionOffset ?? state.appliedEndOffset);
    rejectUnusable(translator);
  } finally {
    state.rollbackTo(stableOffset);
    state.disableUndo();
  }
}

function convertRecord(
  batch: FollowedBatch,
  index: number,
  translator: RecordTranslator,
  node: AdoptedNode,
): TailRecord['record'] {
  const place = { offset: batch.baseOffset + index, isInSnapshot: false };
  if (!batch.control) return translator.apply(must(batch.records[index], 'the batch has this record'), place);
  const record = must(batch.records[index], 'the batch has this record');
  if (record.name === 'Unreadable') return translator.apply(record, place);
  const voters = votersOf([record]);
  // Kafka's other control records mean nothing here, but an empty record must take their offset.
  return voters === null ? { kind: 'NoOp' } : { kind: 'Voters', voters: convertVoters(voters, node), removed: [] };
}
