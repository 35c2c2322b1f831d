/**
 * Chooses the preferred leaders. The goals have an order: each topic is spread evenly, then the bytes per second that
 * producers send, then the number of all partitions. No change for a later goal harms an earlier one.
 */
import { type Draft, eachPartition, type Steps } from './draft.ts';
import { type Exchange, exchangeUntilEven, MIN_WRITES_YIELD } from './exchange.ts';
import { Leaders } from './leaders.ts';
import { spreadLeaders } from './spread-leaders.ts';
import { runIfWorthwhile } from './worthwhile.ts';

/** These limit the time. Hardly any plan needs half as many. */
const MAX_PASSES = 16;
const MAX_ROUNDS = 12;

type MayChange = (index: number) => boolean;

/** It starts with the partitions that lose their preferred leader anyway, and changes others only if `changesAny`. */
export function* balanceLeaders(draft: Draft, changesAny: boolean): Steps {
  const { layout } = draft;
  const leaders = yield* Leaders.of(draft);
  const hasNewLeader: MayChange = (index) =>
    draft.isTouched(index) && leaders.leaderOf(index) !== layout.brokerAt(layout.startOf(index));
  const tiers: readonly MayChange[] = changesAny
    ? [hasNewLeader, (index) => draft.isTouched(index), () => true]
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
    if (draft.edits === edits) return;
  }
}

function* balanceTotals(draft: Draft, leaders: Leaders, mayChange: MayChange, margin: number): Steps {
  const { layout, isBusy } = draft;
  const { counts, totals, writes } = leaders;
  const ledBy = (broker: number): number => totals.loads.of(broker);
  for (let [pass, changes] = [0, 1]; pass < MAX_PASSES && changes > 0; pass++) {
    changes = 0;
    const visit = (index: number): void => {
      if (!mayChange(index) || !leaders.isMovable(index)) return;
      const leader = leaders.leaderOf(index);
      if (ledBy(leader) - ledBy(totals.loads.order[0] as number) < 2) return;
      let best = leader;
      for (let slot = layout.startOf(index) + 1; slot < layout.endOf(index); slot++) {
        const broker = draft.brokerAt(slot);
        if (!draft.isTarget(broker) || ledBy(broker) >= ledBy(best) || ledBy(leader) - ledBy(broker) < 2) continue;
        const keepsWrites = !isBusy || writes.staysEven(leader, broker, (1 + margin) * writes.weightOf(index));
        if (keepsWrites && counts.staysEven(index, leader, broker)) best = broker;
      }
      if (best === leader) return;
      leaders.move(index, leader, best);
      changes++;
    };
    yield* eachPartition(layout, visit, () => totals.loads.width < 2);
  }
}
