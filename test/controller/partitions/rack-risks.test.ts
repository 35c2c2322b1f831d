import { expect, test } from 'vitest';
import { RackRisks } from '../../../src/controller/partitions/rack-risks.ts';
import type { RackRisk } from '../../../src/schema/commands/rack-risk.ts';
import { named } from '../requests.ts';
import { type Fields, Scene, times } from './scene.ts';

/** `racks` has one letter for each broker from 1 on, or a dash for one without a rack. */
function inRacks(racks: string, ...partitions: readonly Fields[]): Scene {
  const scene = new Scene({ unregistered: [1, 2, 3, 4] }, ...partitions);
  for (const [at, rack] of [...racks].entries()) scene.register(at + 1, { rack: rack === '-' ? null : rack });
  return scene;
}

function risksOf({ state }: Scene, minIsr = 1): readonly RackRisk[] | undefined {
  const risks = new RackRisks(state, { byBroker: new Map(), highest: minIsr });
  for (let row = 0; row < state.partitions.rowEnd; row++) risks.addRows(row, row + 1);
  return risks.result().rackRisks;
}

test.each(['aaa', 'ab-'])('says nothing about the racks %s', (racks) => {
  expect(risksOf(inRacks(racks, { replicas: [1] }))).toBeUndefined();
});

test.each<[string, Fields, number]>([
  ['abc', {}, 2],
  ['aab', {}, 1],
  ['aabb', { replicas: [1, 2, 3, 4] }, 2],
  ['aab', { addingReplicas: [2] }, 1],
  ['abc', { isr: [1] }, 2],
  ['abc', { replicas: [9] }, 2],
])('finds no risk in the racks %s for %j with a minimum of %i', (racks, fields, minIsr) => {
  expect(risksOf(inRacks(racks, fields, fields), minIsr)).toEqual([]);
});

test.each<[string, Fields, number, RackRisk['remedy'], number, string, 'offline' | 'under']>([
  ['aab', { replicas: [1, 2] }, 1, 'REBALANCE', 0, 'a', 'offline'],
  ['aab', { addingReplicas: [3] }, 1, 'REBALANCE', 0, 'a', 'offline'],
  ['aabc', {}, 2, 'REBALANCE', 0, 'a', 'under'],
  ['ab', { replicas: [2] }, 1, 'MORE_REPLICAS', 2, 'b', 'offline'],
  ['abc', { replicas: [2, 1] }, 2, 'MORE_REPLICAS', 3, 'ab', 'under'],
  ['abc', { replicas: [1, 2], addingReplicas: [2] }, 2, 'MORE_REPLICAS', 3, 'a', 'offline'],
  ['aabb', {}, 2, 'MORE_REPLICAS', 4, 'a', 'under'],
  ['aabbc', { replicas: [1, 3, 5] }, 3, 'MORE_REPLICAS', 5, 'abc', 'under'],
  ['aab', {}, 2, 'MORE_RACKS', 0, 'a', 'under'],
])(
  'in the racks %s, %j with a minimum of %i needs %s',
  (racks, fields, minIsr, remedy, replicationFactor, harmful, harm) => {
    expect(risksOf(inRacks(racks, fields), minIsr)).toEqual([
      {
        remedy,
        replicationFactor,
        racks: [...harmful],
        offlinePartitions: harm === 'offline' ? 1 : 0,
        underMinIsrPartitions: harm === 'under' ? 1 : 0,
        examples: ['t-0'],
      },
    ]);
  },
);

test('does not count on a broker that is decommissioned or cordoned', () => {
  const logDirs = [named('disk')];
  const scenes = [
    inRacks('aabc', {}).apply({ kind: 'BrokerDecommission', brokerId: 4, decommissioned: true }),
    inRacks('aab', {}).register(4, { rack: 'c', logDirs, cordonedLogDirs: logDirs }),
  ];
  for (const scene of scenes) expect(risksOf(scene, 2)).toMatchObject([{ remedy: 'MORE_RACKS' }]);
});

test('lists the least remedy first, and skips deleted topics', () => {
  const scene = inRacks('aab', { replicas: [1] })
    .add('gone', { replicas: [1] })
    .add('u', { replicas: [1, 2] });
  expect(risksOf(scene.remove('gone'))).toMatchObject([
    { remedy: 'REBALANCE', offlinePartitions: 1 },
    { remedy: 'MORE_REPLICAS', offlinePartitions: 1 },
  ]);
});

test('counts all partitions, and names three of each topic and ten in all', () => {
  const scene = inRacks('aaab');
  for (const name of 'wxyz') scene.add(name, ...times(4));
  const examples = 'w-0 w-1 w-2 x-0 x-1 x-2 y-0 y-1 y-2 z-0'.split(' ');
  expect(risksOf(scene)).toMatchObject([{ offlinePartitions: 16, examples }]);
});
