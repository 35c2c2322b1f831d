import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SeededRandom } from '../../../src/base/random.ts';
import { chooseBrokers } from '../../../src/controller/topics/placement-brokers.ts';
import {
  layoutOf,
  StripedReplicaPlacer,
  type UsableBroker,
} from '../../../src/controller/topics/striped-replica-placer.ts';

const clusters = fc
  .array(
    fc.record({
      rack: fc.constantFrom(null, 'a', 'b', 'c'),
      state: fc.constantFrom('well', 'full', 'full', 'fenced'),
    }),
    { maxLength: 9 },
  )
  .chain((others) => {
    const states = [{ rack: 'a', state: 'well' }, ...others];
    const usable = states.map(({ rack, state }, brokerId) => ({ brokerId, rack, fenced: state === 'fenced' }));
    const full = new Map(states.flatMap(({ state }, brokerId) => (state === 'full' ? [[brokerId, brokerId]] : [])));
    return fc.integer({ min: 1, max: usable.length }).map((factor) => ({ usable, full, factor }));
  });

/** How many replicas of a placed partition are in each of its racks. */
function spreadOf(brokers: readonly UsableBroker[], factor: number): number[] {
  const replicas = new Int32Array(factor);
  new StripedReplicaPlacer(layoutOf(brokers), new SeededRandom(1)).place(factor, replicas, 0);
  const racks = [...replicas].map((id) => brokers.find(({ brokerId }) => brokerId === id)?.rack);
  return [...new Set(racks)].map((rack) => racks.filter((other) => other === rack).length).sort();
}

test('the chosen brokers spread a partition over racks as well as all brokers do', async () => {
  await fc.assert(
    fc.property(clusters, ({ usable, full, factor }) => {
      const chosen = chooseBrokers(usable, full, factor);
      expect(chosen.length).toBeGreaterThanOrEqual(factor);
      expect(spreadOf(chosen, factor)).toEqual(spreadOf(usable, factor));
    }),
  );
});

test('a nearly full broker is chosen only if the partition would be worse without it', async () => {
  await fc.assert(
    fc.property(clusters, ({ usable, full, factor }) => {
      const chosen = chooseBrokers(usable, full, factor);
      for (const broker of chosen.filter(({ brokerId }) => full.has(brokerId))) {
        const rest = chosen.filter((other) => other !== broker);
        if (rest.length >= factor) expect(spreadOf(rest, factor)).not.toEqual(spreadOf(chosen, factor));
      }
    }),
  );
});

test('if one more broker is needed, it is the nearly full one with the most space, and not a fenced one', () => {
  const usable = [1, 2, 3, 4].map((brokerId) => ({ brokerId, rack: null, fenced: brokerId === 2 }));
  const full = new Map([
    [3, 10],
    [4, 20],
  ]);
  expect(chooseBrokers(usable, full, 2).map(({ brokerId }) => brokerId)).toEqual([1, 4]);
});
