/**
 * Keeps a restore from choosing between two histories by itself. The second one may be that of another cluster, or of
 * controllers that have forgotten records. Either can look like the newest.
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

function refusalText(one: BrokerCopies, other: BrokerCopies): string {
  const [first, second] = [one.newest.brokerId, other.newest.brokerId];
  return [
    `brokers ${first} and ${second} have two histories of the metadata, and only one can be restored`,
    ...ownTopics(one, other),
    ...ownTopics(other, one),
    'If one of them comes from another cluster, leave its copy out. The controllers may then need no restore',
    `Otherwise choose the history that has your topics, and give --history-of ${first} or --history-of ${second} on every voter`,
  ].join('. ');
}

function ownTopics(own: BrokerCopies, other: BrokerCopies): readonly string[] {
  const topics = [...own.metadata.state.topics.all()];
  const names = topics.flatMap(({ id, name }) => (other.metadata.state.topics.byId(id) ? [] : `topic ${name}`));
  return names.length === 0 ? [] : [`Only broker ${own.newest.brokerId} knows ${listText(names)}`];
}
