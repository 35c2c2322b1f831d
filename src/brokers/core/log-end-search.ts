/**
 * Finds where the logs of one broker's replicas start and end. Kafka has a request for the offsets of a log, but none
 * for its last leader epoch. So a binary search asks the replica which epochs it has reached. Further queries go back
 * from there, to find where the earlier epochs end.
 *
 * Invariants:
 * 1. The last epoch of a log is at least `low` and at most `high`. The search ends when they meet.
 * 2. A partition gets a log end only if every response about it was valid. A guess could elect a replica that lacks
 *    messages.
 * 3. All partitions share their queries, and each query of the binary search halves every open search.
 * 4. An epoch without messages does not count. A broker that starts may act on metadata from before its registration,
 *    and begin an epoch as the leader at the end of a log that has lost its tail. Nor does an epoch whose
 *    messages are all deleted.
 */
import { ERROR_NUMBERS } from '../../base/error.ts';
import type {
  LogEnd,
  LogEndFailure,
  LogEndResult,
  ReportedLog,
  RequestedPartition,
} from '../../metadata/partitions/log-end.ts';
import { errorNameOf } from './error-name.ts';

/** The response of a replica that has not reached an epoch. */
export const OFFSET_OUT_OF_RANGE = 1;
const INCONSISTENT_TOPIC_ID = 103;
/** The last epoch of an empty log. */
const NO_EPOCH = -1;
/** How many epochs to go back. Each takes a query. */
export const MAX_EARLIER_EPOCHS = 16;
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
  /** Where does each log start, or end? */
  | { readonly kind: 'starts' | 'ends'; readonly partitions: readonly RequestedPartition[] }
  /** Has each log reached `epoch`? No error means yes, and OFFSET_OUT_OF_RANGE no. */
  | { readonly kind: 'epochs'; readonly partitions: readonly ProbedPartition[] };

/** What the broker says about one partition of a query. */
export interface PartitionResponse {
  readonly topic: string;
  readonly partition: number;
  readonly errorCode: number;
  /** Only in the response to `starts` and `ends`. */
  readonly offset?: number;
  /** Only in the response to `epochs`: the last epoch up to the one that was asked for, and where that ends. */
  readonly divergingEpoch?: { readonly epoch: number; readonly endOffset: number };
}

/** Yields the next query, takes the broker's responses in any order, and returns one result for each partition. */
export type LogEndSearch = Generator<LogEndQuery, readonly LogEndResult[], readonly PartitionResponse[]>;

interface Search {
  readonly requested: RequestedPartition;
  readonly startOffset: number;
  readonly offset: number;
  readonly low: number;
  readonly high: number;
  /** The ends of the epochs after `low`, the latest first. */
  readonly later: readonly LogEnd[];
  /** Where the epoch `low` ends. */
  readonly lowEnd: number;
}

export function* searchLogEnds(partitions: readonly RequestedPartition[]): LogEndSearch {
  const ends = byPartition(yield { kind: 'ends', partitions });
  const starts = byPartition(yield { kind: 'starts', partitions });
  let searches = partitions.map((one) => startSearch(one, starts.get(keyOf(one)), ends.get(keyOf(one))));
  while (searches.some(isOpen)) {
    const probed = searches.filter(isOpen).map((search) => ({ ...search.requested, epoch: middleOf(search) }));
    const responses = byPartition(yield { kind: 'epochs', partitions: probed });
    searches = searches.map((one) => (isOpen(one) ? halve(one, responses.get(keyOf(one.requested))) : one));
  }
  for (let left = MAX_EARLIER_EPOCHS; left > 0 && searches.some(canGoBack); left--) {
    const probed = searches.filter(canGoBack).map(({ requested, low }) => ({ ...requested, epoch: low - 1 }));
    const responses = byPartition(yield { kind: 'epochs', partitions: probed });
    searches = searches.map((one) => (canGoBack(one) ? goBack(one, responses.get(keyOf(one.requested))) : one));
  }
  return searches.map((search) => ('reason' in search ? search : reportOf(search)));
}

function startSearch(
  requested: RequestedPartition,
  start: PartitionResponse | undefined,
  end: PartitionResponse | undefined,
): Search | LogEndFailure {
  const errorCode = end?.errorCode || start?.errorCode;
  const startOffset = start?.offset ?? -1;
  const offset = end?.offset ?? -1;
  if (errorCode !== ERROR_NUMBERS.NONE || startOffset < 0 || offset < 0) return failureOf(errorCode);
  const high = startOffset < offset ? requested.leaderEpoch : NO_EPOCH; // invariant 4
  return { requested, startOffset, offset, low: NO_EPOCH, high, later: [], lowEnd: offset };
}

function halve(search: Search, response: PartitionResponse | undefined): Search | LogEndFailure {
  if (response?.errorCode === ERROR_NUMBERS.NONE) return { ...search, low: middleOf(search) };
  if (response?.errorCode === OFFSET_OUT_OF_RANGE) return { ...search, high: middleOf(search) - 1 };
  return failureOf(response?.errorCode);
}

/** `response` is about the epoch before `low`. */
function goBack(search: Search, response: PartitionResponse | undefined): Search | LogEndFailure {
  const { errorCode, divergingEpoch: previous } = response ?? {};
  if (errorCode !== ERROR_NUMBERS.NONE || previous === undefined || previous.endOffset < 0) return failureOf(errorCode);
  const { low, lowEnd, later } = search;
  if (previous.endOffset >= lowEnd) return { ...search, low: previous.epoch }; // invariant 4
  return {
    ...search,
    low: previous.epoch,
    lowEnd: previous.endOffset,
    later: [...later, { offset: lowEnd, epoch: low }],
  };
}

function canGoBack(search: Search | LogEndFailure): search is Search {
  return !('reason' in search) && search.low > 0 && search.lowEnd > search.startOffset;
}

function reportOf({ startOffset, offset, low, lowEnd, later }: Search): ReportedLog {
  const epochEnds = low > NO_EPOCH && lowEnd > startOffset ? [...later, { offset: lowEnd, epoch: low }] : later;
  return { offset, epoch: epochEnds[0]?.epoch ?? NO_EPOCH, startOffset, epochEnds };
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
    return { reason: 'the principal is not allowed to read this topic', isPermanent: true };
  if (errorCode === ERROR_NUMBERS.NONE) return { reason: 'the broker left it out of its response', isPermanent: false };
  if (OTHER_METADATA.has(errorCode))
    return { reason: 'the broker has not loaded this metadata yet', isPermanent: false };
  return { reason: `the broker responds ${errorNameOf(errorCode)}`, isPermanent: false };
}
