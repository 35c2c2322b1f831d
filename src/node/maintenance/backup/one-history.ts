/**
 * Keeps a restore from choosing between two histories by itself. Controllers that have forgotten records begin a second
 * one. Its copy soon looks like the newest, although it lacks those records.
 */
import { stateError, usageError } from '../../../base/common-errors.ts';
import { inDirectory } from '../../../directories/format-node.ts';
import { logBatches } from '../../../migration/follower/kafka-log.ts';
import { logDiskOf } from '../../../migration/kafka-files/kafka-metadata.ts';
import { type BrokerCopies, readBrokerCopies } from './broker-copies.ts';
import { areTwoHistories, type BatchAt, type BrokerCopy } from './choose-copy.ts';
import { listText } from './saved-file.ts';

export interface OneHistory extends BrokerCopies {
  /** The copies of other histories, which the operator has given up. They are not among `all`. */
  readonly dropped: readonly BrokerCopy[];
}

/** `historyOf`: the broker whose history is kept. Throws STORAGE_STATE if two histories remain. */
export function readOneHistory(dirs: readonly string[], historyOf: number | undefined): OneHistory {
  const given = readBrokerCopies(dirs);
  const named = given.all.find(({ brokerId }) => brokerId === historyOf);
  if (historyOf !== undefined && named === undefined)
    throw usageError(`--history-of ${historyOf} needs the copy of that broker: add it to --from-brokers`);
  const dropped = named === undefined ? [] : given.all.filter((copy) => areTwoHistories(copy, named, batchAt));
  const remaining = given.all.flatMap((copy) => (dropped.includes(copy) ? [] : copy.dir));
  const kept = dropped.length === 0 ? given : readBrokerCopies(remaining);
  const rival = kept.all.find((copy) => areTwoHistories(copy, kept.newest, batchAt));
  if (rival !== undefined) throw stateError(refusalText(readBrokerCopies([rival.dir]), kept));
  const missingBrokers = kept.missingBrokers.filter((id) => !dropped.some(({ brokerId }) => brokerId === id));
  return { ...kept, missingBrokers, dropped };
}

function batchAt({ dir }: BrokerCopy, offset: number): ReturnType<BatchAt> {
  return inDirectory(dir, (disk) => {
    for (const batch of logBatches(logDiskOf(disk), offset)) return batch.baseOffset <= offset ? batch : null;
    return null;
  });
}

function refusalText(older: BrokerCopies, newer: BrokerCopies): string {
  // Within one epoch, the history that the controllers have lost can be the longer one.
  const isReversed =
    older.newest.end.epoch === newer.newest.end.epoch && older.newest.lastAppendMs > newer.newest.lastAppendMs;
  const [earlier, later] = isReversed ? [newer, older] : [older, newer];
  const [first, second] = [earlier.newest.brokerId, later.newest.brokerId];
  return [
    `brokers ${first} and ${second} have two histories of the metadata, and only one can be restored`,
    ...ownTopics(earlier, later),
    ...ownTopics(later, earlier),
    `On every voter, add --history-of ${first} for the records that the controllers have lost, or --history-of ${second} for their changes since`,
  ].join('. ');
}

function ownTopics(own: BrokerCopies, other: BrokerCopies): readonly string[] {
  const topics = [...own.metadata.state.topics.all()];
  const names = topics.flatMap(({ id, name }) => (other.metadata.state.topics.byId(id) ? [] : `topic ${name}`));
  return names.length === 0 ? [] : [`Only broker ${own.newest.brokerId} knows ${listText(names)}`];
}
