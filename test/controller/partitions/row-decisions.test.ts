/** Examples for `row-elections.ts`. With ELR, it decides by value, and otherwise in columns. */
import { describe, expect, test } from 'vitest';
import { BatchBuilder } from '../../../src/controller/batch-builder.ts';
import { AcceptableReplicas } from '../../../src/controller/partitions/acceptable-replicas.ts';
import { epochRenewal } from '../../../src/controller/partitions/epoch-renewal.ts';
import { RowElections, type RowElectionsPlan } from '../../../src/controller/partitions/row-elections.ts';
import { expandRecord } from '../../../src/metadata/expand-record.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import { type Fields, type Given, Scene, UNCLEAN } from './scene.ts';

type Plan = Partial<RowElectionsPlan>;

function decide(scene: Scene, plan: Plan, rows: readonly number[] = [0]): readonly MetadataRecord[] {
  const builder = new BatchBuilder(scene.context.options);
  const whole = { changed: null, leaving: -1, unclean: false, election: 'ONLINE', ...plan } as const;
  new RowElections(scene.context, whole, builder).decide(Int32Array.from(rows), rows.length);
  return builder.take();
}

const leaves = (brokerId: number): Plan => ({ leaving: brokerId, changed: { brokerId, registration: null } });

describe.each([false, true])('with ELR %s', (hasElr) => {
  test.each<[string, Given, Fields, Plan, Fields]>([
    ['broker 0 leaves like any other', {}, { replicas: [1, 0] }, leaves(0), { isr: [1] }],
    ['a leader that is not preferred stays', {}, { leader: 2 }, leaves(3), { leader: 2, leaderEpoch: 0 }],
    ['a fenced leader stays when a follower leaves', { fenced: [1] }, {}, leaves(3), { leader: 1, isr: [1, 2] }],
    ['a demoted leader stays when a follower leaves', { demoted: [1] }, {}, leaves(3), { leader: 1 }],
    [
      'a demoted leader hands over to the first replica',
      { demoted: [2] },
      { leader: 2 },
      { election: 'HAND_OVER' },
      { leader: 1 },
    ],
    [
      'a leader stays if all are demoted',
      { demoted: [1, 2, 3] },
      { leader: 2 },
      { election: 'HAND_OVER' },
      { leader: 2 },
    ],
    [
      'a leader gets a new epoch if the plan says so',
      {},
      {},
      { ...leaves(3), renewsEpoch: (_name, _row, isrSize) => isrSize === 2 },
      { leader: 1, leaderEpoch: 1 },
    ],
  ])('%s', (_, given, fields, plan, after) => {
    const scene = new Scene({ hasElr, ...given }, fields);
    expect(scene.apply(...decide(scene, plan)).partition()).toMatchObject(after);
  });

  test('an unclean election prefers a longer log to the first replica', () => {
    const scene = new Scene({ hasElr, options: UNCLEAN }, { leader: 3, isr: [3] }).report({ 1: 5, 2: 6 });
    expect(scene.apply(...decide(scene, leaves(3))).partition().leader).toBe(2);
  });

  test('a second unclean election does not write the recovery state again', () => {
    const scene = new Scene(
      { hasElr, isNative: true, options: UNCLEAN },
      { isr: [1], leaderRecoveryState: 'RECOVERING' },
    );
    expect(decide(scene, leaves(1)).flatMap((record) => expandRecord(record))).toMatchObject([
      { leader: 2, leaderRecoveryState: null },
    ]);
  });
});

test('an unclean election does not take a replica of the partition that was decided before', () => {
  const scene = new Scene({ options: UNCLEAN }, {}, { replicas: [1] });
  expect(scene.apply(...decide(scene, leaves(1), [0, 1])).partition('t', 1)).toMatchObject({ leader: -1, isr: [1] });
});

test.each([[[0, 2, 1, 3]], [[1, 0, 2, 3]], [[3, 2, 1, 0]], [[0, 2, 3, 1]]])(
  'the rows %j of two topics become one bulk record',
  (rows) => {
    const records = decide(new Scene({}, {}, {}).add('u', {}, {}), leaves(1), rows);
    expect(records).toMatchObject([{ kind: 'PartitionChanges', partitions: Int32Array.of(0, 1, 0, 1) }]);
  },
);

test.each<[boolean, Given, string, number]>([
  [true, {}, 't', 2],
  [false, {}, 't', 1],
  [false, {}, '__consumer_offsets', 2],
  [false, { fenced: [0] }, 't', 2],
  [false, { isNative: true }, 't', 2],
])(
  'only a Kafka leader that takes writes of clients gets a new epoch (%s for %j, %s, %i in sync)',
  (renews, given, name, isrSize) => {
    const scene = new Scene({ ...given, options: { minInsyncReplicas: 2 } })
      .register(0)
      .add(name, { replicas: [0, 1, 2] });
    expect(epochRenewal(scene.context)(name, 0, isrSize)).toBe(renews);
  },
);

test('the preferred replica is acceptable only if it is in sync, active and not demoted', () => {
  const { state } = new Scene(
    { fenced: [2], demoted: [3] },
    {},
    { leader: 3, isr: [3] },
    { replicas: [2, 1] },
    { replicas: [3, 1] },
  );
  const acceptable = new AcceptableReplicas(state, null);
  expect([0, 1, 2, 3].filter((row) => acceptable.acceptsPreferred(row))).toEqual([0]);
});
