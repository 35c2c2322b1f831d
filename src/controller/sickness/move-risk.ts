/**
 * Decides whether a leadership may be taken from a broker whose process still exists.
 *
 * Such a leader has acknowledged messages with acks=1 that no follower has, and goes on until it reads the change. It
 * truncates them afterwards. The return of the leadership loses some more. Idempotent producers must use acks=all, and
 * so do the brokers for their own topics, so these lose nothing.
 *
 * Invariants:
 * 1. A move is safe only if the new leader's node has seen that the topic's producers are idempotent.
 * 2. Any other move needs a lasting fault, under which the partition takes no write with acks=all.
 * 3. A topic that the operator has called lossless keeps its leaders.
 * 4. The brokers' own topics stay while the fault may pass. A coordinator that wakes up responds from its old state
 *    until it has read the change, and that fails transactions.
 */
import { LOSSLESS_TOPICS, matchesTopic } from '../../base/lossless-topics.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import { itemsOf } from '../configs/config-types.ts';
import { isTopicOfBrokers } from '../topics/policies.ts';
import type { NodeReports } from './node-reports.ts';
import type { Mandate } from './symptoms.ts';

/** FORCED: the leadership moves, and messages with acks=1 may be lost. */
export type MoveVerdict = 'SAFE' | 'FORCED' | 'STAYS';

export interface Move {
  readonly topic: string;
  readonly successor: number;
  readonly mandate: Mandate;
  /** Whether the present leader cannot work while the fault lasts. */
  readonly isStuck: boolean;
}

/** Valid for one unit. */
export class MoveRisk {
  readonly #reports: NodeReports;
  readonly #lossless: readonly string[];

  constructor({ configs }: ReadonlyState, reports: NodeReports) {
    this.#reports = reports;
    this.#lossless = itemsOf(configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, LOSSLESS_TOPICS) ?? '');
  }

  verdictOf({ topic, successor, mandate, isStuck }: Move): MoveVerdict {
    if (mandate === 'NOTHING') return 'STAYS';
    if (this.#lossless.some((pattern) => matchesTopic(pattern, topic))) return 'STAYS'; // invariant 3
    if (isTopicOfBrokers(topic)) return mandate === 'FORCED_MOVES' ? 'SAFE' : 'STAYS'; // invariant 4
    if (this.#reports.isIdempotent(successor, topic)) return 'SAFE'; // invariant 1
    return mandate === 'FORCED_MOVES' && isStuck ? 'FORCED' : 'STAYS'; // invariant 2
  }
}
