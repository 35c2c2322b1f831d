/** The parts of reports and replies with which the logs of a sick leader and its followers are compared. */
import type { Uuid } from '../../../base/uuid.ts';
import { absentAs, repeated, string, uint32, uint64, uuid } from '../../fields.ts';
import { message } from '../../message.ts';

/** A partition whose log a node must read. */
export interface ComparedLog {
  readonly topic: string;
  readonly partition: number;
  /** The node must ignore the folder of another topic with this name. Left out: the controller runs 0.5 or older. */
  readonly topicId?: Uuid | undefined;
}

/** Where a log ends in the files of a node's broker. */
export interface ComparedLogEnd {
  readonly topic: string;
  readonly partition: number;
  /** The offset after the last batch. */
  readonly endOffset: number;
  /** The leader epoch of that batch. */
  readonly endEpoch: number;
  /** All batches from this offset on have a producer id, so they were sent with acks=all. */
  readonly plainEndOffset: number;
  /** The leader epoch of the batch before that offset. */
  readonly plainEpoch: number;
}

/** The end of a leader's log that the next leader lacks. */
export interface LogTail extends ComparedLog {
  readonly fromOffset: number;
  /** The next leader has no batch of this epoch or a later one, so these belong to the tail even before that offset. */
  readonly fromEpoch?: number | undefined;
}

/** The order to read the ends of some logs. Replies repeat it until the result has arrived. */
export interface ReadEndsOrder {
  readonly orderId: number;
  readonly logs: readonly ComparedLog[];
  /** The broker must have applied the metadata up to and including this offset first. Only release 0.6 sends it. */
  readonly afterOffset?: number | undefined;
}

/** The result of a {@link ReadEndsOrder}. It leaves out the logs that the node could not read. */
export interface ReadEndsResult {
  readonly orderId: number;
  readonly ends: readonly ComparedLogEnd[];
}

/** The order to save tails before the broker truncates them. Replies repeat it until the node confirms it. */
export interface SaveTailsOrder {
  readonly orderId: number;
  readonly tails: readonly LogTail[];
}

const log = { topic: [1, string], partition: [2, uint32] } as const;
const topicId = absentAs(undefined, uuid);

const logEnd = message<ComparedLogEnd>({
  ...log,
  endOffset: [3, uint64],
  endEpoch: [4, uint32],
  plainEndOffset: [5, uint64],
  plainEpoch: [6, uint32],
});

export const readEndsOrder = message<ReadEndsOrder>({
  orderId: [1, uint64],
  logs: [2, repeated(message<ComparedLog>({ ...log, topicId: [3, topicId] }))],
  afterOffset: [3, absentAs(undefined, uint64)],
});

export const readEndsResult = message<ReadEndsResult>({ orderId: [1, uint64], ends: [2, repeated(logEnd)] });

export const saveTailsOrder = message<SaveTailsOrder>({
  orderId: [1, uint64],
  tails: [
    2,
    repeated(
      message<LogTail>({
        ...log,
        fromOffset: [3, uint64],
        topicId: [4, topicId],
        fromEpoch: [5, absentAs(undefined, uint32)],
      }),
    ),
  ],
});
