/**
 * Chooses the preferred leaders. The goals have an order: each topic is spread evenly, then the bytes per second that
 * producers send, then the number of all partitions. No change for a later goal harms an earlier one. No leadership
 * goes to a rack that its topic prefers less.
 */
import { type Draft, eachPartition, type Steps } from './draft.ts';
import { type Exchange, exchangeUntilEven, MIN_WRITES_YIELD } from './exchange.ts';
import { Leaders } from './leaders.ts';
import { relayBusyLeaders } from './relay.ts';
import { spreadLeaders } from './spread-leaders.ts';
import { runIfWorthwhile } from './worthwhile.ts';

/** These limit the time. Hardly any plan needs half as many. */
const MAX_PASSES = 16;
const MAX_ROUNDS = 12;

type MayChange = (index: number) => boolean;

/** All other tiers have only touched partitions. */
const ANY: MayChange = () => true;

/** It starts with the partitions that lose their preferred leader anyway, and changes others only if `changesAny`. */
export function* balanceLeaders(draft: Draft, changesAny: boolean): Steps {
  const { layout } = draft;
  const leaders = yield* Leaders.of(draft);
  const hasNewLeader: MayChange = (index) =>
    draft.isTouched(index) && leaders.leaderOf(index) !== layout.brokerAt(layout.startOf(index));
  const tiers: readonly MayChange[] = changesAny
    ? [hasNewLeader, (index) => draft.isTouched(index), ANY]
    : [hasNewLeader];
  yield* spreadLeaders(draft, leaders, tiers);
  yield* runIfWorthwhile(draft, [leaders.totals, leaders.writes], (margin) =>
    balanceInRounds(draft, leaders, tiers, margin),
  );
}

function* balanceInRounds(draft: Draft, leaders: Leaders, tiers: readonly MayChange[], margin: number): Steps {
  const task = { layout: draft.layout, holdings: leaders, gauge: leaders.writes, minYield: MIN_WRITES_YIELD + margin };
  for (let round = 0; round < MAX_ROUNDS; round++) {
    for (const mayChange of tiers) yield* balanceTotals(draft, leaders, mayChange, margin);
    const { edits } = draft;
    for (const mayChange of draft.isBusy ? tiers : []) {
      const allows = ({ index, returned }: Exchange): boolean =>
        mayChange(index) && (returned === null || mayChange(returned));
      yield* exchangeUntilEven({ ...task, allows });
    }
    if (draft.edits === edits && draft.isBusy && tiers.includes(ANY))
      yield* relayBusyLeaders(draft.layout, leaders, task.minYield);
    if (draft.edits === edits) return;
  }
}

function* balanceTotals(draft: Draft, leaders: Leaders, mayChange: MayChange, margin: number): Steps {
  const isEven = (): boolean => leaders.totals.loads.width < 2;
  const visit = (index: number): void => handToLighter(draft, leaders, index, margin);
  const visitTouched = (index: number): void => {
    if (mayChange(index)) visit(index);
  };
  for (let pass = 0; pass < MAX_PASSES; pass++) {
    const { edits } = draft;
    yield* mayChange === ANY ? eachPartition(draft.layout, visit, isEven) : draft.eachTouched(visitTouched, isEven);
    if (draft.edits === edits) return;
  }
}

/** Makes the follower that leads the fewest partitions the leader, if it leads at least two fewer. */
function handToLighter(draft: Draft, leaders: Leaders, index: number, margin: number): void {
  const { layout } = draft;
  const { loads } = leaders.totals;
  const start = layout.startOf(index);
  const leader = draft.brokerAt(start);
  if (!draft.isTarget(leader)) return;
  let limit = loads.of(leader) - 2;
  if (limit < loads.of(loads.order[0] as number)) return;
  let best = leader;
  for (let slot = start + 1, end = layout.endOf(index); slot < end; slot++) {
    const broker = draft.brokerAt(slot);
    if (loads.of(broker) > limit || !leaders.mayLead(index, broker) || draft.isFixed(index)) continue;
    const { counts, writes } = leaders;
    const keepsWrites = !draft.isBusy || writes.staysEven(leader, broker, (1 + margin) * writes.weightOf(index));
    if (!keepsWrites || !counts.staysEven(index, leader, broker)) continue;
    best = broker;
    limit = loads.of(broker) - 1;
  }
  if (best !== leader) leaders.move(index, leader, best);
}
