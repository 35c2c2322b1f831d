/** The common fields of all questions and their answers. */
import { absentAs, enumOf, nodeId, optional, uint64 } from '../fields.ts';
import { message } from '../message.ts';
import type { ValueOf } from '../shape.ts';

/**
 * The state that an answer is based on. `linearizable`: it shows every change that was acknowledged before the question was sent.
 * `local`: the controller answers at once from its own state, which may be old; this needs neither a leader nor a quorum.
 */
export type Consistency = 'linearizable' | 'local';

/** The common fields of all questions. */
export interface Query {
  /** Left out: linearizable. */
  readonly consistency?: Consistency;
}

const readPosition = message({
  /** The controller that answers. */
  nodeId: [1, nodeId],
  /** The answer shows every committed record below this offset, except for those of a transaction that is open there, and none after it. */
  endOffset: [2, uint64],
  /** Whole milliseconds since the leader last answered that controller; 0: it is the leader. null: never since it started. */
  msSinceLeader: [3, optional(uint64)],
});
/** The state that an answer is based on. */
export interface ReadFrom extends ValueOf<typeof readPosition> {}

/** The common fields of all answers. */
export interface QueryReply {
  /** Set in answers of followers, and in local ones. Left out: the answer is based on the active controller's newest state. */
  readonly readFrom?: ReadFrom;
}

/** Left out in linearizable questions. */
export const consistency = absentAs(
  undefined,
  enumOf<Consistency>({ linearizable: 1, local: 2 }, { unset: 'linearizable' }),
);

export const readFrom = absentAs<ReadFrom, undefined>(undefined, readPosition);
