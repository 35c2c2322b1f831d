/** Orders the replicas of each partition. The first is the preferred leader. Another order copies nothing. */
import { type Draft, eachPartition, type Steps } from './draft.ts';

/** Limits the time. Hardly any plan needs half as many. */
const MAX_PASSES = 16;

/** Replicas that stay keep their position; new ones fill the free positions. */
export function restoreOrder(draft: Draft, index: number): void {
  const [before, after] = [draft.formerReplicasOf(index), draft.replicasOf(index)];
  const fresh = after.filter((broker) => !before.includes(broker));
  const ordered = before.map((broker) => (after.includes(broker) ? broker : fresh.shift()));
  draft.reorder(index, [...ordered.filter((broker) => broker !== undefined), ...fresh]);
}

/**
 * Gives each broker its share of preferred leaders. It starts with the partitions that lose their preferred leader
 * anyway, and changes others only if `changesAny`.
 */
export function* balanceLeaders(draft: Draft, changesAny: boolean): Steps {
  const { layout } = draft;
  const counts = new Int32Array(draft.brokers.length);
  const leaderOf = (index: number): number => draft.brokerAt(layout.startOf(index));
  const ledBy = (broker: number): number => counts[broker] as number;
  yield* eachPartition(layout, (index) => {
    counts[leaderOf(index)] = ledBy(leaderOf(index)) + 1;
  });

  function* repeatPasses(mayChange: (index: number) => boolean): Steps {
    for (let [pass, changes] = [0, 1]; pass < MAX_PASSES && changes > 0; pass++) {
      changes = 0;
      yield* eachPartition(layout, (index) => {
        const leader = leaderOf(index);
        if (draft.isFixed(index) || !draft.isTarget(leader) || !mayChange(index)) return;
        let best = leader;
        for (let slot = layout.startOf(index) + 1; slot < layout.endOf(index); slot++) {
          const broker = draft.brokerAt(slot);
          if (draft.isTarget(broker) && ledBy(broker) < ledBy(best)) best = broker;
        }
        if (ledBy(leader) - ledBy(best) < 2) return;
        draft.reorder(index, [best, ...draft.replicasOf(index).filter((broker) => broker !== best)]);
        counts[leader] = ledBy(leader) - 1;
        counts[best] = ledBy(best) + 1;
        changes++;
      });
    }
  }

  yield* repeatPasses((index) => leaderOf(index) !== layout.brokerAt(layout.startOf(index)));
  if (!changesAny) return;
  yield* repeatPasses((index) => draft.isTouched(index));
  yield* repeatPasses(() => true);
}
