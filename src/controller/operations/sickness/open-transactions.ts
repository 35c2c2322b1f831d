/**
 * Decides whether a partition may be left without a leader where Kafka's controllers would have left it one.
 *
 * From Kafka 4.3 on, a transaction coordinator takes such a partition for deleted, and never sends it the marker that
 * ends a transaction (KAFKA-20734). The producer's next marker then commits or aborts those messages too.
 *
 * Invariants:
 * 1. Earlier brokers wait for the next leader, and a cluster without the coordinators' topic has no transactions.
 * 2. Otherwise any topic may have one. No reading of logs can show that it has none, because one can begin at any time.
 */
import { METADATA_VERSION } from '../../../metadata/features.ts';
import { TRANSACTIONS_TOPIC } from '../../../metadata/partitions/transaction-log.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';

/** Kafka 4.3 is the first release that supports this metadata.version. */
const FIRST_SKIPPING_LEVEL = 30;

/** Invariant 1. */
export function maySkipMarkers({ brokers, topics }: ReadonlyState): boolean {
  if (topics.byName(TRANSACTIONS_TOPIC) === undefined) return false;
  return brokers
    .all()
    .flatMap(({ features }) => features)
    .some(({ name, maxVersion }) => name === METADATA_VERSION && maxVersion >= FIRST_SKIPPING_LEVEL);
}
