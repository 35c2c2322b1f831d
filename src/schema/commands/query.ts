/** The common fields of all queries and their replies. */
import { absentAs, enumOf, nodeIdOrNone, optional, uint64 } from '../fields.ts';
import { message } from '../message.ts';

/**
 * How current the result of a query must be.
 * - `linearizable`: it shows every change that was acknowledged before the query was sent.
 * - `local`: the controller answers at once from its own state, which may be old. This needs no leader and no quorum.
 */
export type Consistency = 'linearizable' | 'local';

/** The common fields of all queries. */
export interface Query {
  /** Left out: linearizable. */
  readonly consistency?: Consistency;
}

/** The part of a request that sets the consistency. */
export function queryOptionsOf({ consistency }: Query): Query {
  return consistency === undefined ? {} : { consistency };
}

/** The state that the result of a read is based on. */
export interface ReadFrom {
  /** The controller that answers; −1: a shadow. */
  readonly nodeId: number;
  /**
   * The result shows every committed record below this offset, except for those of a transaction that is open there. It
   * shows no later record.
   */
  readonly endOffset: number;
  /**
   * Whole milliseconds since the leader last answered that controller; 0: it is the leader. null: never since it
   * started.
   */
  readonly msSinceLeader: number | null;
}

const readPosition = message<ReadFrom>({
  nodeId: [1, nodeIdOrNone],
  endOffset: [2, uint64],
  msSinceLeader: [3, optional(uint64)],
});

/** The common fields of all replies to queries. */
export interface QueryReply {
  /** Set by followers, and for `local` queries. Left out: the reply shows the active controller's newest state. */
  readonly readFrom?: ReadFrom;
}

/** Left out in linearizable queries. */
export const consistency = absentAs(
  undefined,
  enumOf<Consistency>({ linearizable: 1, local: 2 }, { unset: 'linearizable' }),
);

export const readFrom = absentAs<ReadFrom, undefined>(undefined, readPosition);
