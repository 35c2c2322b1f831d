/**
 * Compares the position of a broker with the log. Brokers get only committed records, so a position that the leader
 * lacks proves two histories. It does not prove which one is this cluster's: the broker may come from another cluster,
 * or the voters may have forgotten records. So the broker is refused and reported, and the quorum goes on.
 *
 * Invariants:
 * 1. A broker gets no records while its position is not in the log. Otherwise it would join two histories.
 * 2. No position changes the role of this node, its epoch or its log.
 * 3. A leader refuses a position of its own epoch at once, and one of an earlier epoch once it has committed a record.
 *    A position of a later epoch waits until a majority has confirmed that there is no later leader.
 * 4. A position before the start of the log proves nothing. That covers all positions from before a restore.
 * 5. A refused position stays refused when the log reaches it with other records. But not for an id that this process
 *    has served, because another node may have named that id before its owner reached the position.
 * 6. A broker is reported only while it keeps asking.
 */
import { BoundedMap } from '../../base/collections/bounded-map.ts';
import type { Epoch, OffsetAndEpoch } from '../../base/ids.ts';
import type { Core } from '../core.ts';
import { beginRead } from '../leadership.ts';
import type { OtherHistory } from './other-history.ts';

export interface BrokerClaim extends Pick<OtherHistory, 'brokerId' | 'brokerKind'> {
  readonly position: OffsetAndEpoch;
  /** It gets records only from the leader, and the leader of this node's epoch has sent none to any such broker. */
  readonly isUnserved: boolean;
  /** The leader that has sent it its last record, if that is known. */
  readonly sentBy?: number | undefined;
}

/** Only an `admitted` broker gets records (invariant 1). One that `waits` is decided when it asks again. */
export type PositionVerdict = 'admitted' | 'waits' | 'refused';

/** A broker that asks each controller in turn comes back within this time. */
export const REPORT_FOR_MS = 15_000;
/** Clients choose the ids. */
const MAX_BROKERS = 1_000;

export class OtherHistories {
  readonly #refused = new BoundedMap<number, { readonly history: OtherHistory; readonly askedMs: number }>(MAX_BROKERS);
  readonly #served = new BoundedMap<number, true>(MAX_BROKERS);
  /** Positions of a later epoch, each with the round that confirms that this node still leads (invariant 3). */
  readonly #doubted = new BoundedMap<string, { readonly epoch: Epoch; readonly round: number }>(MAX_BROKERS);

  /** `nowMs` is only used for the report (invariant 6). */
  check(core: Core, claim: BrokerClaim, nowMs: number): PositionVerdict {
    const { brokerId, brokerKind, position } = claim;
    const verdict = this.#verdictOn(core, claim);
    if (verdict === 'admitted' && core.role.kind === 'leader') this.#served.set(brokerId, true);
    if (verdict !== 'refused') return verdict;
    const history = { brokerId, brokerKind, endOffset: position.offset, epoch: position.epoch };
    if (!isReported(this.#refused.get(brokerId), nowMs)) core.outbox.emit({ kind: 'otherHistory', history });
    this.#refused.set(brokerId, { history, askedMs: nowMs });
    return verdict;
  }

  /** In ascending order of id. */
  reported(nowMs: number): OtherHistory[] {
    const asking = [...this.#refused.values()].filter((refusal) => isReported(refusal, nowMs));
    return asking.map(({ history }) => history).sort((a, b) => a.brokerId - b.brokerId);
  }

  #verdictOn(core: Core, claim: BrokerClaim): PositionVerdict {
    if (core.lostRecords !== null) return 'waits';
    if (this.#wasRefused(claim) || hasRepeatedEpoch(core, claim) || hasLost(core, claim.position)) return 'refused';
    if (!core.log.lacks(claim.position)) return 'admitted';
    return this.#isBeyondEveryLeader(core, claim.position) ? 'refused' : 'waits';
  }

  /** Invariant 5. */
  #wasRefused({ brokerId, position }: BrokerClaim): boolean {
    const before = this.#refused.get(brokerId)?.history;
    return before?.endOffset === position.offset && before.epoch === position.epoch && !this.#served.has(brokerId);
  }

  #isBeyondEveryLeader(core: Core, position: OffsetAndEpoch): boolean {
    const { role, epoch } = core;
    if (role.kind !== 'leader' || role.highWatermark === null) return false;
    const key = `${position.offset} ${position.epoch}`;
    let doubt = this.#doubted.get(key);
    if (doubt?.epoch !== epoch) {
      doubt = { epoch, round: beginRead(core) };
      this.#doubted.set(key, doubt);
    }
    return role.reads.confirmed >= doubt.round;
  }
}

/** Whether this node leads, and it is certain that the quorum has not committed this position (invariant 3). */
export function hasLost({ role, log, epoch }: Core, position: OffsetAndEpoch): boolean {
  if (role.kind !== 'leader' || !log.lacks(position)) return false;
  return position.epoch === epoch || (position.epoch < epoch && role.highWatermark !== null);
}

/** Whether the broker has records of this node's epoch that the leader which this node knows has not sent. */
function hasRepeatedEpoch({ role, epoch, quorumState }: Core, { position, isUnserved, sentBy }: BrokerClaim): boolean {
  const { leaderId } = quorumState;
  if (position.epoch !== epoch || leaderId === null) return false;
  return (role.kind === 'leader' && isUnserved) || (sentBy ?? leaderId) !== leaderId;
}

function isReported(refusal: { readonly askedMs: number } | undefined, nowMs: number): boolean {
  return refusal !== undefined && nowMs - refusal.askedMs < REPORT_FOR_MS;
}
