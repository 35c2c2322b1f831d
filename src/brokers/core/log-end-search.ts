/**
 * Finds where the logs of one broker's replicas end. Kafka has a request for the last offset of a log, but none for its
 * last leader epoch. So a binary search asks the replica which epochs it has reached.
 *
 * Invariants:
 * 1. The last epoch of a log is at least `low` and at most `high`. The search ends when they meet.
 * 2. A partition gets a log end only if every response about it was valid. A guess could elect a replica that lacks
 *    messages.
 * 3. All partitions share their queries, and each query of the binary search halves every open search.
 * 4. An epoch without messages does not count. A broker that starts may act on metadata from before its registration,
 *    and begin an epoch as the leader at the end of a log that has lost its tail. One last query finds that out.
 */
import { ERROR_NUMBERS } from '../../base/error.ts';
import type { LogEndFailure, LogEndResult, RequestedPartition } from '../../controller/partitions/log-end-reports.ts';
import { errorNameOf } from './error-name.ts';

/** The response of a replica that has not reached an epoch. */
export const OFFSET_OUT_OF_RANGE = 1;
const INCONSISTENT_TOPIC_ID = 103;
/** The last epoch of an empty log. */
const NO_EPOCH = -1;
/** The errors of a broker whose metadata is not yet the controller's. */
const OTHER_METADATA: ReadonlySet<number> = new Set([
  ERROR_NUMBERS.UNKNOWN_TOPIC_OR_PARTITION,
  ERROR_NUMBERS.NOT_LEADER_OR_FOLLOWER,
  ERROR_NUMBERS.FENCED_LEADER_EPOCH,
  ERROR_NUMBERS.UNKNOWN_LEADER_EPOCH,
  ERROR_NUMBERS.UNKNOWN_TOPIC_ID,
  INCONSISTENT_TOPIC_ID,
]);

export interface ProbedPartition extends RequestedPartition {
  readonly epoch: number;
}

export type LogEndQuery =
  /** Where does each log end? */
  | { readonly kind: 'offsets'; readonly partitions: readonly RequestedPartition[] }
  /** Has each log reached `epoch`? No error means yes, and OFFSET_OUT_OF_RANGE no. */
  | { readonly kind: 'epochs'; readonly partitions: readonly ProbedPartition[] };

/** What the broker says about one partition of a query. */
export interface PartitionResponse {
  readonly topic: string;
  readonly partition: number;
  readonly errorCode: number;
  /** Only in the response to `offsets`. */
  readonly offset?: number;
  /** Only in the response to `epochs`: the last epoch up to the one that was asked for, and where that ends. */
  readonly divergingEpoch?: { readonly epoch: number; readonly endOffset: number };
  readonly logStartOffset?: number;
}

/** Yields the next query, takes the broker's responses in any order, and returns one result for each partition. */
export type LogEndSearch = Generator<LogEndQuery, readonly LogEndResult[], readonly PartitionResponse[]>;

interface Search {
  readonly requested: RequestedPartition;
  readonly offset: number;
  readonly low: number;
  readonly high: number;
}

export function* searchLogEnds(partitions: readonly RequestedPartition[]): LogEndSearch {
  const offsets = byPartition(yield { kind: 'offsets', partitions });
  let searches = partitions.map((requested) => startSearch(requested, offsets.get(keyOf(requested))));
  while (searches.some(isOpen)) {
    const probed = searches.filter(isOpen).map((search) => ({ ...search.requested, epoch: middleOf(search) }));
    const responses = byPartition(yield { kind: 'epochs', partitions: probed });
    searches = searches.map((one) => (isOpen(one) ? halve(one, responses.get(keyOf(one.requested))) : one));
  }
  if (searches.some(hasLaterEpoch)) {
    const probed = searches.filter(hasLaterEpoch).map(({ requested, low }) => ({ ...requested, epoch: low - 1 }));
    const responses = byPartition(yield { kind: 'epochs', partitions: probed });
    searches = searches.map((one) =>
      hasLaterEpoch(one) ? withoutEmptyEpoch(one, responses.get(keyOf(one.requested))) : one,
    );
  }
  return searches.map((search) => ('reason' in search ? search : { offset: search.offset, epoch: search.low }));
}

function startSearch(requested: RequestedPartition, response: PartitionResponse | undefined): Search | LogEndFailure {
  const { errorCode, offset = -1 } = response ?? {};
  if (errorCode !== ERROR_NUMBERS.NONE || offset < 0) return failureOf(errorCode);
  return { requested, offset, low: NO_EPOCH, high: requested.leaderEpoch };
}

function halve(search: Search, response: PartitionResponse | undefined): Search | LogEndFailure {
  if (response?.errorCode === ERROR_NUMBERS.NONE) return { ...search, low: middleOf(search) };
  if (response?.errorCode === OFFSET_OUT_OF_RANGE) return { ...search, high: middleOf(search) - 1 };
  return failureOf(response?.errorCode);
}

/** Invariant 4. `response` is about the epoch before the last. A log has at most one empty epoch, at its end. */
function withoutEmptyEpoch(search: Search, response: PartitionResponse | undefined): Search | LogEndFailure {
  const { errorCode, divergingEpoch: previous, logStartOffset } = response ?? {};
  if (errorCode !== ERROR_NUMBERS.NONE || previous === undefined || previous.endOffset < 0) return failureOf(errorCode);
  if (previous.endOffset < search.offset) return search;
  const epoch = logStartOffset === search.offset ? NO_EPOCH : previous.epoch;
  return { ...search, low: epoch, high: epoch };
}

/** Whether the log has reached an epoch after the first, which could beat a longer log. */
function hasLaterEpoch(search: Search | LogEndFailure): search is Search {
  return !('reason' in search) && search.low > 0;
}

function isOpen(search: Search | LogEndFailure): search is Search {
  return !('reason' in search) && search.low < search.high;
}

/** Above `low`, so that both responses narrow the search (invariant 3). */
function middleOf({ low, high }: Search): number {
  return low + Math.ceil((high - low) / 2);
}

function byPartition(responses: readonly PartitionResponse[]): ReadonlyMap<string, PartitionResponse> {
  return new Map(responses.map((response) => [keyOf(response), response]));
}

function keyOf({ topic, partition }: Pick<RequestedPartition, 'topic' | 'partition'>): string {
  return `${topic}/${partition}`;
}

function failureOf(errorCode: number = ERROR_NUMBERS.NONE): LogEndFailure {
  if (errorCode === ERROR_NUMBERS.TOPIC_AUTHORIZATION_FAILED)
    return { reason: 'the login is not allowed to read this topic', isPermanent: true };
  if (errorCode === ERROR_NUMBERS.NONE) return { reason: 'the broker left it out of its response', isPermanent: false };
  if (OTHER_METADATA.has(errorCode))
    return { reason: 'the broker has not loaded this metadata yet', isPermanent: false };
  return { reason: `the broker responds ${errorNameOf(errorCode)}`, isPermanent: false };
}
