import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { BatchBuilder } from '../../../src/controller/batch-builder.ts';
import { departureSteps } from '../../../src/controller/brokers/broker-moves.ts';
import { partitionAt } from '../../../src/controller/lookups.ts';
import { AcceptableReplicas } from '../../../src/controller/partitions/acceptable-replicas.ts';
import { buildPartitionChange, type Election, goalOf } from '../../../src/controller/partitions/partition-change.ts';
import { RowElections } from '../../../src/controller/partitions/row-elections.ts';
import { expandRecord } from '../../../src/metadata/expand-record.ts';
import { maskOf } from '../../../src/metadata/partitions/isr-mask.ts';
import type { MetadataRecord, PartitionRecord } from '../../../src/metadata/records.ts';
import { partitionRecord, registrationChange } from '../../fixtures/records.ts';
import { brokerEpochOf, createTopics, named, startBroker, topic } from '../requests.ts';
import { termContext } from '../term-context.ts';
import { activeWorld, type World } from '../world.ts';

const BROKERS = [1, 2, 3, 4, 5, 6];

interface Row {
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly leaderAt: number;
  readonly recovering: boolean;
}

const row = fc.shuffledSubarray(BROKERS, { minLength: 1 }).chain((replicas) =>
  fc.record({
    replicas: fc.constant(replicas),
    isr: fc.subarray(replicas, { minLength: 1 }),
    leaderAt: fc.integer({ min: -1, max: 5 }),
    recovering: fc.boolean(),
  }),
);

/** A world with arbitrary partitions, even illegal ones: both implementations must agree on those too. */
function worldOf(
  rows: readonly Row[],
  inactive: readonly number[],
  demoted: readonly number[],
  uncleanTopic: boolean,
): World {
  const world = activeWorld({ uncleanLeaderElection: false });
  for (const broker of BROKERS) startBroker(world, broker, { logDirs: [named(`directory of ${broker}`)] });
  const apply = (record: MetadataRecord): void => world.state.apply(record, world.endOffset++);
  createTopics(world, [topic('other')]);
  apply({ kind: 'Topic', name: 't', topicId: named('t') });
  if (uncleanTopic) {
    apply({
      kind: 'Config',
      resourceType: 'TOPIC',
      resourceName: 't',
      name: 'unclean.leader.election.enable',
      value: 'true',
    });
  }
  for (const [partition, given] of rows.entries()) {
    const leader = given.leaderAt < 0 ? -1 : (given.isr[given.leaderAt % given.isr.length] ?? -1);
    apply(
      partitionRecord({
        topicId: named('t'),
        partition,
        replicas: given.replicas,
        isr: given.isr,
        leader,
        leaderRecoveryState: given.recovering && given.isr.length === 1 ? 'RECOVERING' : 'RECOVERED',
        leaderEpoch: 3,
        partitionEpoch: 4,
        directories: given.replicas.map((broker) => named(`directory of ${broker}`)),
      }),
    );
    // Growing two topics in turn splits the rows of both into several extents.
    if (partition % 3 === 0) {
      world.run({
        kind: 'CreatePartitions',
        topics: [{ name: 'other', count: partition + 2, assignments: null }],
        validateOnly: false,
      });
    }
  }
  for (const brokerId of inactive) {
    const brokerEpoch = brokerEpochOf(world, brokerId);
    apply(registrationChange({ brokerId, brokerEpoch, fenced: true }));
  }
  for (const brokerId of demoted)
    apply({ kind: 'BrokerDemotion', brokerId, demotion: { by: 'OPERATOR', reason: '', sinceTimestampMs: 0 } });
  return world;
}

function byName(records: readonly MetadataRecord[]): unknown[] {
  return records
    .filter((record) => record.kind === 'PartitionChange')
    .map((record) => ({ ...record, key: `${record.topicId} ${String(record.partition).padStart(4, '0')}` }))
    .sort((a, b) => (a.key < b.key ? -1 : 1));
}

/** Decides each partition separately, by the rules for single partitions. */
function oneByOne(world: World, leaving: number, election: Election, uncleanTopic: boolean): MetadataRecord[] {
  const changes: MetadataRecord[] = [];
  const { state } = world;
  const changed = leaving < 0 ? null : { brokerId: leaving, registration: null };
  const { accepts: isAcceptable, isDemoted, isFenced } = new AcceptableReplicas(state, changed);
  for (const each of state.topics.all()) {
    for (const { firstRow, count } of each.extents) {
      for (let at = firstRow; at < firstRow + count; at++) {
        const partition: PartitionRecord = partitionAt(state, each, at);
        if (leaving >= 0 && !partition.isr.includes(leaving)) continue;
        const unclean = election === 'ONLINE' && uncleanTopic && each.name === 't';
        const goal = {
          ...goalOf(partition, unclean ? 'UNCLEAN' : election),
          isr: partition.isr.filter((id) => id !== leaving),
        };
        const record = buildPartitionChange(partition, goal, {
          elrEnabled: false,
          minIsr: 1,
          isAcceptable,
          isDemoted,
          isFenced,
        });
        if (record !== null) changes.push(record);
      }
    }
  }
  return changes;
}

const scenario = fc.record({
  rows: fc.array(row, { minLength: 1, maxLength: 25 }),
  inactive: fc.subarray(BROKERS.slice(1), { maxLength: 4 }),
  demoted: fc.oneof(fc.constant([]), fc.subarray(BROKERS)),
  uncleanTopic: fc.boolean(),
});

test('bulk elections after a broker leaves make the same changes as single elections', async () => {
  await fc.assert(
    fc.property(scenario, ({ rows, inactive, demoted, uncleanTopic }) => {
      const world = worldOf(rows, inactive, demoted, uncleanTopic);
      const broker = world.state.brokers.get(1);
      if (broker === undefined) throw new Error('broker 1 is registered');
      const context = termContext({ state: world.state, options: world.options });
      const steps = departureSteps(context, { broker, unclean: false, last: { kind: 'NoOp' } });
      const records = [...steps].flat();
      expect(byName(records.flatMap((record) => expandRecord(record)))).toEqual(
        byName(oneByOne(world, 1, 'ONLINE', uncleanTopic)),
      );
      for (const record of records) {
        if (record.kind !== 'PartitionChanges') continue;
        expect(new Set(record.topicIds).size).toBe(record.topicIds.length);
        expect(record.topicCounts.reduce((sum, count) => sum + count, 0)).toBe(record.partitions.length);
      }
    }),
    { numRuns: 200 },
  );
});

test('bulk elections of each kind make the same changes as single elections', async () => {
  await fc.assert(
    fc.property(
      scenario,
      fc.constantFrom<Election>('ONLINE', 'PREFERRED', 'UNCLEAN', 'HAND_OVER'),
      (given, election) => {
        const world = worldOf(given.rows, given.inactive, given.demoted, given.uncleanTopic);
        const context = termContext({ state: world.state, options: world.options });
        const builder = new BatchBuilder(world.options);
        const plan = { changed: null, leaving: -1, unclean: false, election };
        const out = new Int32Array(1000);
        const { found } = world.state.partitions.scanAll(0, 1000, out);
        new RowElections(context, plan, builder).decide(out, found);
        const records = builder.take().flatMap((record) => expandRecord(record));
        expect(byName(records)).toEqual(byName(oneByOne(world, -1, election, given.uncleanTopic)));
      },
    ),
    { numRuns: 200 },
  );
});

test('bulk elections read the ISR mask relative to the replica list', () => {
  expect(maskOf([3, 1, 2], [2, 3])).toBe(0b101);
});
