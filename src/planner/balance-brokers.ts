/**
 * Decides which brokers have the replicas. The goals have an order: each topic is spread evenly, then the bytes written
 * per second, then the bytes of large partitions, then the number of small ones.
 *
 * Invariants:
 * 1. No move for a later goal harms an earlier one. So the rounds end, and a second plan finds nothing to do.
 * 2. Without `movesAny`, the plan gets no further copies, and no further partition changes.
 */
import { balanceNewReplicas, balanceReplicas } from './balance-replicas.ts';
import type { Draft, Measure, Steps } from './draft.ts';
import { type Exchange, exchangeUntilEven, MIN_BYTES_YIELD, MIN_WRITES_YIELD, netWeight } from './exchange.ts';
import { fairShares } from './fair-shares.ts';
import { Gauge } from './gauge.ts';
import { Replicas } from './holdings.ts';
import { spreadNewReplicas, spreadTopics } from './spread-topics.ts';
import { runIfWorthwhile } from './worthwhile.ts';

/** A move for one goal may allow one for another. This limits the time; hardly any plan needs half as many. */
const MAX_ROUNDS = 12;
/**
 * A new broker must get its share of each topic, but with a rack for leaders it may be too heavy then. The rounds undo
 * each other, at the cost of further copies. They end if so many have passed, and their moves do not get fewer.
 */
const ROUNDS_TO_SETTLE = 3;

/** null: there is no such load. */
type Gauges = Readonly<Record<Measure, Gauge | null>>;

export function* balanceBrokers(draft: Draft, movesAny: boolean): Steps {
  if (draft.edits > 0) yield* spreadNewReplicas(draft);
  if (movesAny) yield* spreadTopics(draft);
  const gauges: Gauges = {
    writes: draft.isBusy ? yield* gaugeOf(draft, 'writes') : null,
    large: yield* gaugeOf(draft, 'large'),
    small: yield* gaugeOf(draft, 'small'),
  };
  const present = Object.values(gauges).filter((gauge) => gauge !== null);
  yield* runIfWorthwhile(draft, present, (margin) => balanceInRounds(draft, gauges, movesAny, margin));
}

function* gaugeOf(draft: Draft, measure: Measure): Steps<Gauge | null> {
  const loads = draft.loads[measure];
  if (loads.total === 0) return null;
  return new Gauge(loads, yield* fairShares(draft, measure), (index) => draft.weightIn(measure, index));
}

function* balanceInRounds(draft: Draft, gauges: Gauges, movesAny: boolean, margin: number): Steps {
  const { writes, large } = gauges;
  const allows = (index: number, from: number, to: number): boolean =>
    draft.keepsLeaderRack(index, from, to) &&
    draft.topicReplicas.staysEven(index, from, to) &&
    (writes?.staysEven(from, to, (1 + margin) * writes.weightOf(index)) ?? true);
  const keepsWrites = (exchange: Exchange): boolean =>
    writes?.staysEven(exchange.from, exchange.to, (1 + margin) * netWeight(writes, exchange)) ?? true;

  let lastMoves = Number.POSITIVE_INFINITY;
  for (let round = 0; round < (movesAny ? MAX_ROUNDS : 1); round++) {
    const { edits } = draft;
    // Moves for sizes come first, because they take a part of everything. That leaves little to do for the writes.
    for (const sizeClass of ['large', 'small'] as const) {
      const gauge = gauges[sizeClass];
      if (gauge === null) continue;
      if (round === 0) yield* balanceNewReplicas(draft, sizeClass, allows);
      if (movesAny) yield* balanceReplicas(draft, sizeClass, gauge, allows);
    }
    if (writes !== null) yield* exchangeReplicas(draft, writes, MIN_WRITES_YIELD + margin, movesAny, () => true);
    if (large !== null) yield* exchangeReplicas(draft, large, MIN_BYTES_YIELD + margin, movesAny, keepsWrites);
    if (draft.edits === edits) return;
    yield* movesAny ? spreadTopics(draft) : spreadNewReplicas(draft);
    const moves = draft.edits - edits;
    const isStuck = round >= ROUNDS_TO_SETTLE && moves >= Math.max(lastMoves, draft.targets.length);
    if (isStuck && !draft.ranks.isEmpty) return;
    lastMoves = moves;
  }
}

/** It first tries exchanges that need no further copy. */
function* exchangeReplicas(
  draft: Draft,
  gauge: Gauge,
  minYield: number,
  movesAny: boolean,
  isHarmless: (exchange: Exchange) => boolean,
): Steps {
  const replicas = new Replicas(draft);
  const revisesChoices = ({ index, from, to, returned }: Exchange): boolean =>
    replicas.revisesChoice(index, from, to) && (returned === null || replicas.revisesChoice(returned, to, from));
  const addsNoCopy = ({ index, from, to, returned }: Exchange): boolean =>
    replicas.addedCopies(index, from, to) + (returned === null ? 0 : replicas.addedCopies(returned, to, from)) <= 0;
  for (const rule of movesAny ? [addsNoCopy, () => true] : [revisesChoices]) {
    const allows = (exchange: Exchange): boolean => rule(exchange) && isHarmless(exchange);
    yield* exchangeUntilEven({ layout: draft.layout, holdings: replicas, gauge, minYield, allows });
  }
}
