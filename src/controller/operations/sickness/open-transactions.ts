/**
 * Decides whether a partition may be left without a leader where Kafka's controllers would have left it one.
 *
 * From Kafka 4.3 on, a transaction coordinator takes such a partition for deleted, and never sends it the marker that
 * ends a transaction (KAFKA-20734). The producer's next marker then commits or aborts those messages too.
 *
 * Invariants:
 * 1. Earlier brokers wait for the next leader, and a cluster without the coordinators' topic has no transactions.
 * 2. A topic has transactions if any node has seen one in it lately.
 * 3. It has none only if all of the given nodes that can read their logs have done so, and there is at least one.
 */
import { METADATA_VERSION } from '../../../metadata/features.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import { TRANSACTIONS_TOPIC } from '../kept/coordinator-readers.ts';
import type { NodeReports } from './node-reports.ts';

/** Kafka 4.3 is the first release that supports this metadata.version. */
const FIRST_SKIPPING_LEVEL = 30;

/** `unread`: a node has yet to report. */
export type Transactions = 'none' | 'possible' | 'unread';

/** Invariant 1. */
export function maySkipMarkers({ brokers, topics }: ReadonlyState): boolean {
  if (topics.byName(TRANSACTIONS_TOPIC) === undefined) return false;
  return brokers
    .all()
    .flatMap(({ features }) => features)
    .some(({ name, maxVersion }) => name === METADATA_VERSION && maxVersion >= FIRST_SKIPPING_LEVEL);
}

/** Valid for one unit. */
export class OpenTransactions {
  readonly #reports: NodeReports;
  readonly #matters: boolean;

  constructor(state: ReadonlyState, reports: NodeReports) {
    this.#reports = reports;
    this.#matters = maySkipMarkers(state);
  }

  /** The transactions that would break if a partition of the topic had no leader. */
  of(topic: string, nodeIds: readonly number[]): Transactions {
    if (!this.#matters) return 'none';
    if (this.#reports.hasTransactions(topic)) return 'possible'; // invariant 2
    const readers = nodeIds.filter((nodeId) => this.#reports.canFindTransactions(nodeId));
    if (readers.length === 0) return 'possible'; // invariant 3
    return readers.every((nodeId) => this.#reports.hasReadAll(nodeId)) ? 'none' : 'unread';
  }
}
