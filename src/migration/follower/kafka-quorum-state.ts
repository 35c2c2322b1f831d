/** Reads and writes Kafka's `quorum-state`: version 0 in a static quorum, and version 1 with directory ids. */
import { QuorateError } from '../../base/error.ts';
import { MAX_EPOCH } from '../../base/ids.ts';
import { parseUuid, ZERO_UUID } from '../../base/uuid.ts';
import type { DiskReader } from '../../engine/storage/disk.ts';
import { QUORUM_STATE } from '../../engine/storage/layout.ts';
import type { KafkaQuorumState } from './core/events.ts';

/** The fields of the file. Those that a stand-in does not know are written back as they were. */
export type QuorumStateFields = Readonly<Record<string, unknown>>;

/** For a node on which Kafka has never written the file. Kafka reads this version in both kinds of quorum. */
export const NEW_QUORUM_STATE_FIELDS: QuorumStateFields = { data_version: 1 };

/** null: there is no file. Throws CORRUPT. */
export function readKafkaQuorumState(
  disk: DiskReader,
): { readonly state: KafkaQuorumState; readonly fields: QuorumStateFields } | null {
  const size = disk.size(QUORUM_STATE);
  if (size === null) return null;
  const fields = fieldsOf(new TextDecoder().decode(disk.readSync(QUORUM_STATE, 0, size)));
  const { data_version: version, leaderEpoch, leaderId, votedId, votedDirectoryId } = fields;
  const text = version === 1 ? votedDirectoryId : ZERO_UUID;
  const directoryId = typeof text === 'string' ? parseUuid(text) : null;
  const areNumbers = isInt32From(0, leaderEpoch) && isInt32From(-1, leaderId) && isInt32From(-1, votedId);
  if ((version !== 0 && version !== 1) || !areNumbers || directoryId === null) throw unknownVote('damaged');
  const voted = votedId < 0 ? null : { id: votedId, directoryId: directoryId === ZERO_UUID ? null : directoryId };
  return { state: { epoch: leaderEpoch, leaderId: leaderId < 0 ? null : leaderId, voted }, fields };
}

export function kafkaQuorumStateText({ epoch, leaderId, voted }: KafkaQuorumState, before: QuorumStateFields): string {
  const { data_version: version } = before;
  const directory = version === 1 ? { votedDirectoryId: voted?.directoryId ?? ZERO_UUID } : {};
  return JSON.stringify({
    ...before,
    leaderId: leaderId ?? -1,
    leaderEpoch: epoch,
    votedId: voted?.id ?? -1,
    ...directory,
  });
}

export function unknownVote(why: 'missing' | 'damaged'): QuorateError {
  return new QuorateError('CORRUPT', `${QUORUM_STATE} is ${why}, so the controller's last vote is not known`);
}

function fieldsOf(text: string): QuorumStateFields {
  try {
    return { ...JSON.parse(text) };
  } catch {
    throw unknownVote('damaged');
  }
}

function isInt32From(min: number, value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= min && value <= MAX_EPOCH;
}
