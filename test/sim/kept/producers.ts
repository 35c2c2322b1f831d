/** The load on the topic: plain messages, DeleteRecords, and one transaction after the other with its coordinator. */
import { between, chance, pick } from '../world/random-streams.ts';
import type { KeptWorld } from './kept-world.ts';
import type { Entry, Transaction } from './log.ts';
import type { ModelTopic, Partition } from './partition.ts';

const PRODUCER_ID = 7;
/** The producer notices by then that its topic is gone. */
const LINGER_MS = 1_000;

/** Each step takes one turn of the load. */
type Turns = Generator<void, void, void>;

export function* produce(world: KeptWorld, topic: ModelTopic, coordinator: Partition): Turns {
  const { random } = world;
  const transactions = transact(world, topic, coordinator);
  for (;;) {
    const partition = pick(random, topic.partitions);
    if (chance(random, 0.5)) partition.append({ transaction: null, end: 'OPEN' });
    if (chance(random, 0.04)) partition.deleteRecords();
    transactions.next();
    yield;
  }
}

function* transact(world: KeptWorld, topic: ModelTopic, coordinator: Partition): Turns {
  const { random, timeline, plan } = world;
  for (let count = 0; timeline.nowMs < (topic.deletedMs ?? Number.POSITIVE_INFINITY) + LINGER_MS; count++) {
    const producer = { producerId: PRODUCER_ID, producerEpoch: plan.hasEpochPerTransaction ? count : 0 };
    const startedMs = Math.floor(timeline.nowMs);
    const hasTopic = world.metadata.state.topics.byName(topic.name) !== undefined;
    const transaction: Transaction = { ...producer, startedMs, hasTopic, end: 'OPEN', completedMs: null };
    const write = (partition: Partition, isGone: () => boolean): Turns =>
      writeUntilAcknowledged(partition, { transaction, end: transaction.end }, isGone);
    const isDeleted = (): boolean => topic.deletedMs !== null;
    yield* write(coordinator, () => false);
    const written = topic.partitions.filter(() => chance(random, 0.7));
    for (const partition of written) yield* write(partition, isDeleted);
    for (let turns = between(random, 0, 3); turns > 0; turns--) yield;
    // The producer dies, and its transaction stays open.
    if (isDeleted() && chance(random, 0.3)) return;
    transaction.end = chance(random, 0.6) ? 'COMMIT' : 'ABORT';
    yield* write(coordinator, () => false);
    // A coordinator skips the markers of a topic that is gone.
    for (const partition of written) yield* write(partition, isDeleted);
    transaction.completedMs = timeline.nowMs;
  }
}

/** It writes again to each new leader. */
function* writeUntilAcknowledged(partition: Partition, fields: Omit<Entry, 'epoch'>, isGone: () => boolean): Turns {
  let entry: Entry | null = null;
  while (!partition.isAcknowledged(entry) && !isGone()) {
    if (entry?.epoch !== partition.record.leaderEpoch) entry = partition.append(fields);
    yield;
  }
}
