/** Chooses the names of groups and transactions, so that they get a certain coordinator. */

/** The preferred leader of each partition of the coordinators' topics. */
export type Coordinators = Readonly<Record<'groups' | 'transactions', readonly number[]>>;

/** A name that Kafka maps to this partition, by the hash of Java's strings. */
export function idAt(prefix: string, partition: number, partitions: number): string {
  for (let suffix = 0; ; suffix++) {
    const id = `${prefix}-${suffix}`;
    const hash = [...id].reduce((sum, letter) => (Math.imul(31, sum) + letter.charCodeAt(0)) | 0, 0);
    if (Math.abs(hash) % partitions === partition) return id;
  }
}

/** Consecutive turns get different brokers. */
export function idInTurn(prefix: string, turn: number, leaders: readonly number[]): string {
  const brokers = [...new Set(leaders)].sort((a, b) => a - b);
  const partition = leaders.findIndex((leader) => leader === brokers[turn % brokers.length]);
  return idAt(`${prefix}-${turn}`, partition, leaders.length);
}
