/** Finds the transaction logs that a broker has read again although it had stayed their coordinator. */

const CHANGE = /(Elected|Resigned) as the txn coordinator for partition (\d+)|Transition from SHUTDOWN to STARTING/g;

/** `log`: the whole log of one node. Only loads from the position `from` on count. */
export function needlessLoadsIn(log: string, from: number): number {
  const coordinated = new Set<string>();
  let count = 0;
  for (const { 1: change, 2: partition, index } of log.matchAll(CHANGE)) {
    if (partition === undefined) coordinated.clear();
    else if (change === 'Resigned') coordinated.delete(partition);
    else if (!coordinated.has(partition)) coordinated.add(partition);
    else if (index >= from) count++;
  }
  return count;
}
