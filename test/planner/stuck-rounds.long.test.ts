import { expect, test } from 'vitest';
import { Layout } from '../../src/planner/layout.ts';
import { type PlanBroker, planAtOnce } from '../../src/planner/plan-moves.ts';

test('ends the rounds that undo each other if many brokers have a rack for leaders', () => {
  const [oldBrokers, partitions] = [297, 70_000];
  const layout = new Layout();
  const before = Array.from({ length: partitions }, (_, index) => {
    const topic = Math.floor(index / 100);
    const replicas = [0, 1, 2].map((n) => (7 * topic + (index % 100) + n) % oldBrokers);
    layout.add({ replicas, bytes: 2 ** 20 * (1 + ((((index * 7919) % 97) ** 2) >> 4)) }, topic);
    return replicas;
  });
  const brokers = Array.from(
    { length: oldBrokers + 3 },
    (_, brokerId): PlanBroker => ({ brokerId, rack: `r${brokerId % 3}`, role: 'target' }),
  );
  const racks = ['r0'];
  const plan = planAtOnce(layout, brokers, { balance: true, leaderRacksOf: () => racks });
  const copies = plan.changed.flatMap((index) => plan.replicasOf(index).filter((id) => !before[index]?.includes(id)));
  // All twelve rounds make 16,000.
  expect(copies.length).toBeLessThan(10_000);
});
