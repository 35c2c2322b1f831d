/** Reads lists of brokers in the formats of Kafka's tools. */

import { firstDuplicate } from '../../base/collections/first-duplicate.ts';
import { usageError } from '../../base/common-errors.ts';

/** Reads `1:2,2:3`: the replicas of each partition. */
export function parseReplicaLists(text: string): readonly (readonly number[])[] {
  const wrong = (id: string): string =>
    `'${text}' is not a replica assignment: '${id}' is not a broker id; write 1:2,2:3,…`;
  const lists = text.split(',').map((list) => brokerIds(list.split(':'), wrong));
  const count = lists[0]?.length;
  for (const [partition, replicas] of lists.entries()) {
    const twice = firstDuplicate(replicas);
    if (twice !== undefined) {
      const what = 'Partition replica lists may not contain duplicate entries';
      throw usageError(`${what}: broker ${twice} in partition ${partition}`);
    }
    if (replicas.length !== count) {
      const what = `Partition ${partition} has ${replicas.length} replicas, partition 0 has ${count}`;
      throw usageError(`${what}: give each the same number`);
    }
  }
  return lists;
}

/** Reads `1,2,3`. */
export function parseBrokerList(text: string): readonly number[] {
  const ids = brokerIds(text.split(','), (id) => `--broker-list '${text}': '${id}' is not a broker id; write 1,2,…`);
  const twice = firstDuplicate(ids);
  if (twice !== undefined) throw usageError(`--broker-list '${text}' has broker ${twice} twice`);
  return ids;
}

function brokerIds(texts: readonly string[], message: (text: string) => string): readonly number[] {
  const wrong = texts.find((text) => !/^\s*\d{1,10}\s*$/.test(text));
  if (wrong !== undefined) throw usageError(message(wrong));
  return texts.map(Number);
}
