/** The transactional producers. Java and librdkafka have the same ones. */

export const LIBRARIES = ['java', 'librdkafka'] as const;
export type Library = (typeof LIBRARIES)[number];

/** `busy` has only transactions. In `mixed`, messages with acks=1 bury them. `idle` has nothing but rare ones. */
type Topic = 'busy' | 'mixed' | 'idle';

/** It commits and aborts in turn. So if a marker is missing, the next one decides the wrong way. */
export interface Writer {
  readonly library: Library;
  /** Also its transactional id. */
  readonly name: string;
  /** Each transaction has one message for each of their partitions, and an offset. */
  readonly topics: readonly Topic[];
  /** A transaction stays open until the wall time is a multiple of this. */
  readonly tickMs: number;
  /**
   * The time between two transactions. If there is any, each has a transactional id of its own, like the runs of a
   * batch job. So if a marker is missing, no later one comes, and the transaction hangs.
   */
  readonly restMs: number;
}

/** All transactions in `mixed` end together, so most of the time its logs end with nothing but plain messages. */
const LONG_MS = 5_000;

/** Names that differ by one in their last letter get different coordinators. */
export const WRITERS: readonly Writer[] = LIBRARIES.flatMap((library): Writer[] => [
  { library, name: `${library}-short`, topics: ['busy'], tickMs: 900, restMs: 0 },
  ...[1, 2, 3].map(
    (number): Writer => ({
      library,
      name: `${library}-long-${number}`,
      topics: ['busy', 'mixed'],
      tickMs: LONG_MS,
      restMs: 0,
    }),
  ),
  { library, name: `${library}-rare-mixed`, topics: ['mixed'], tickMs: LONG_MS, restMs: LONG_MS },
  { library, name: `${library}-rare-idle`, topics: ['idle'], tickMs: 7_000, restMs: 7_000 },
]);
