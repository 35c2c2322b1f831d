/** The parts of reports and replies with which the active controller learns whether producers are idempotent. */
import { absentAs, bool, repeated, string, uint64, wrappedList } from '../../fields.ts';
import { message } from '../../message.ts';

/** The order to read the newest batches of some logs. Replies repeat it until the result has arrived. */
export interface ReadLogsOrder {
  readonly orderId: number;
  /** The node reads its logs of these topics. Left out: it reads all its logs. */
  readonly topics?: readonly string[] | undefined;
}

/** What the newest batches of a node's logs show. */
export interface LogReading {
  /** The topics with a batch that has no producer id. */
  readonly plainTopics: readonly string[];
  /** False: a log could not be read, so the other topics may have such a batch too. */
  readonly isComplete: boolean;
}

/** The result of a {@link ReadLogsOrder}. */
export interface ReadLogsResult extends LogReading {
  readonly orderId: number;
}

/** Permits an isolated node to send its broker's clients away before the session has ended. */
export interface EarlyCutOff {
  readonly afterMs: number;
  /** The patterns of `quorate.early.failover.topics`. The node's logs of all other topics must be idempotent. */
  readonly topics: readonly string[];
}

/** An order or a result names at most this many topics, so that it fits into one message. */
export const MAX_READ_TOPICS = 10_000;

export const readLogsOrder = message<ReadLogsOrder>({
  orderId: [1, uint64],
  topics: [2, absentAs(undefined, wrappedList(string))],
});

export const readLogsResult = message<ReadLogsResult>({
  orderId: [1, uint64],
  plainTopics: [2, repeated(string)],
  isComplete: [3, bool],
});

export const earlyCutOff = message<EarlyCutOff>({ afterMs: [1, uint64], topics: [2, repeated(string)] });
