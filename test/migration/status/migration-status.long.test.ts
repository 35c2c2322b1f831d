import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { failure } from '../../../src/base/error.ts';
import type { MigrationStatus } from '../../../src/migration/status/migration-description.ts';
import { partitionChange, registerRecord, registrationChange } from '../../fixtures/records.ts';
import { MadeUpMigration } from './made-up-migration.ts';

/** For each node: 'ok', or the codes of its objections. */
function stops({ nodes }: MigrationStatus): readonly string[] {
  return nodes.map(({ okToStop, objections }) => (okToStop ? 'ok' : objections.map(({ code }) => code).join()));
}

function codes({ verdict }: MigrationStatus): readonly string[] | undefined {
  return verdict?.obstacles.map(({ code }) => code);
}

describe('whether a node may be stopped', () => {
  it("names followers first and Kafka's leader last, whose stop is the take-over", async () => {
    const steps = await Promise.all(
      ['KKK', 'KSK', 'KSS'].map((programs) => new MadeUpMigration(programs, 1, true).inspect()),
    );
    expect(steps.map(({ phase, nextId, isSettled }) => [phase, nextId, isSettled])).toEqual([
      ['not-started', 2, true],
      ['moving', 3, true],
      ['moving', 1, true],
    ]);
    expect(steps.map(({ nodes }) => nodes.filter((node) => node.startsTakeOver).map(({ id }) => id))).toEqual([
      [],
      [],
      [1],
    ]);
    expect(steps.flatMap(stops)).toEqual(Array(9).fill('ok'));
  });

  it('promises no take-over while the stand-ins are no majority', async () => {
    const { nodes } = await new MadeUpMigration('KS-', 1).inspect();
    expect(nodes[0]).toMatchObject({ okToStop: false, startsTakeOver: false });
  });

  it('does not count a voter that has just ended, although the leader has heard it a moment ago', async () => {
    expect(stops(await new MadeUpMigration('K-K', 1).inspect())).toEqual(['no-majority', 'ok', 'no-majority']);
    expect(stops(await new MadeUpMigration('K?K', 1).inspect())).toEqual(['no-majority', 'ok', 'no-majority']);
  });

  it.each([
    ['has not fetched since the check began', { lastFetchTimestamp: 10_000 }],
    ['lacks one committed record', { logEndOffset: 99 }],
    ['has never fetched', { lastFetchTimestamp: -1, logEndOffset: -1 }],
  ])('does not count a stand-in that %s', async (_what, progress) => {
    const migration = new MadeUpMigration('KSK', 1);
    migration.progress.set(2, progress);
    const status = await migration.inspect();
    expect(stops(status)).toEqual(['no-majority', 'ok', 'no-majority']);
    expect([codes(status), status.pending]).toEqual([['voters-behind'], ['node 2 has not caught up']]);
  });

  it('waits for the next fetch of a voter', async () => {
    const migration = new MadeUpMigration('KSK', 1);
    migration.progress.set(2, { lastFetchTimestamp: 10_000 });
    migration.onDescribe = (count) => void (count === 8 && migration.progress.clear());
    expect(stops(await migration.inspect())).toEqual(['ok', 'ok', 'ok']);
  });

  it('does not count the broker of a restarted node that Kafka has not fenced yet', async () => {
    const migration = new MadeUpMigration('KSK', 1, true);
    migration.deadBrokers.add(2);
    const status = await migration.inspect();
    expect(stops(status)).toEqual(['under-min-isr-partitions', 'ok', 'under-min-isr-partitions']);
    expect(status.pending).toEqual(['the broker of node 2 is silent']);
  });

  it('does not count a node whose broker is shutting down', async () => {
    const migration = new MadeUpMigration('KKK', 1, true).apply(
      registrationChange({ brokerId: 2, inControlledShutdown: true }),
    );
    migration.minimum = 1;
    expect(stops(await migration.inspect())).toEqual(['no-majority', 'ok', 'no-majority']);
  });

  it("uses the min.insync.replicas in the brokers' files", async () => {
    const migration = new MadeUpMigration('KSK', 1, true).apply(partitionChange({ isr: [1, 3] }));
    const status = await migration.inspect();
    expect(status.nodes[2]?.objections).toEqual([
      {
        code: 'under-min-isr-partitions',
        message: '1 partition would refuse writes with acks=all (orders)',
        isLasting: false,
      },
    ]);
    expect(status.pending).toEqual(['replicas of 1 partition are not in sync']);
    migration.minimum = 1;
    expect(stops(await migration.inspect())).toEqual(['ok', 'ok', 'ok']);
    migration.minimum = 'the brokers require authentication';
    expect(stops(await migration.inspect())).toEqual(Array(3).fill('min-isr-unknown'));
  });

  it('does not allow a stop that takes a partition offline', async () => {
    const migration = new MadeUpMigration('KKK', 1, true).apply(partitionChange({ isr: [1] }));
    expect(stops(await migration.inspect())[0]).toBe('offline-partitions');
  });

  it('allows no stop if the leader changes during the check', async () => {
    const migration = new MadeUpMigration('KKK', 1);
    migration.onDescribe = (count) => {
      migration.epoch = count === 0 ? 5 : 6;
    };
    expect(stops(await migration.inspect())).toEqual(Array(3).fill('no-leader'));
  });

  it('keeps the last Kafka node while a stand-in would not take over, but lets stand-ins go back', async () => {
    const status = await new MadeUpMigration('KBS', 1).inspect();
    expect([codes(status), stops(status)]).toEqual([['stand-in-blocked'], ['cannot-move', 'ok', 'ok']]);
  });

  it("lets Kafka's leader stop if a node has begun the take-over too early", async () => {
    const status = await new MadeUpMigration('KQS', 1).inspect();
    expect([status.phase, stops(status)]).toEqual(['moving', ['ok', 'ok', 'no-majority']]);
  });

  it('leaves a majority of running voters with all committed records, whatever runs where', async () => {
    const node = fc.record({ program: fc.constantFrom(...'KKSS-?'), isBehind: fc.boolean() });
    await fc.assert(
      fc.asyncProperty(fc.array(node, { maxLength: 4 }), async (followers) => {
        const nodes = [{ program: 'K', isBehind: false }, ...followers];
        const migration = new MadeUpMigration(nodes.map(({ program }) => program).join(''), 1);
        for (const [index, { isBehind }] of nodes.entries())
          if (isBehind) migration.progress.set(index + 1, { logEndOffset: 99 });
        const isLeft = (stopped: number): boolean =>
          2 * nodes.filter((each, index) => index !== stopped && /[KS]/.test(each.program) && !each.isBehind).length >
          nodes.length;
        expect((await migration.inspect()).nodes.map(({ okToStop }) => okToStop)).toEqual(
          nodes.map((_, at) => isLeft(at)),
        );
      }),
    );
  });
});

describe('without a leader', () => {
  it("takes the voters from the node's files", async () => {
    const { phase, nodes, advice } = await Object.assign(new MadeUpMigration('S-K', null), {
      votersFrom: 'files',
    }).inspect();
    expect([phase, nodes.map(({ id, runs }) => `${id} ${runs}`)]).toEqual([
      'moving',
      ['1 stand-in', '2 down', '3 kafka'],
    ]);
    expect(advice.join(' ')).toContain('start node 2 again');
  });

  it('counts no majority if the voters are not known', async () => {
    const { phase, advice } = await Object.assign(new MadeUpMigration('S-K', null), { votersFrom: null }).inspect();
    expect([phase, advice[0]]).toEqual(['moving', expect.stringContaining('only the known addresses')]);
  });
});

describe('the verdict', () => {
  const feature = (name: string, level: number) => ({ kind: 'FeatureLevel', name, level }) as const;
  const CURRENT = [{ name: 'kraft.version', minVersion: 0, maxVersion: 1 }];

  it('says yes, and what it cannot know', async () => {
    const migration = new MadeUpMigration('KKK', 1, true).apply(feature('share.version', 2));
    migration.apply(registerRecord({ brokerId: 7, features: CURRENT }));
    const unchecked = [expect.stringContaining('adopt --rolling --dry-run')];
    expect((await migration.inspect()).verdict).toEqual({
      canMove: true,
      needsStop: false,
      obstacles: [],
      topicsWithoutSpare: [],
      unchecked,
    });
  });

  it("does not let a Kafka node stop while the voters' configs differ", async () => {
    const migration = new MadeUpMigration('KKK', 1, true);
    migration.differences = [{ topic: 'a', name: 'retention.ms', isInLog: false, setOnIds: [2], unsetOnIds: [1, 3] }];
    const { verdict, nodes } = await migration.inspect();
    expect([verdict?.obstacles[0]?.code, nodes.some(({ okToStop }) => okToStop)]).toEqual(['voters-differ', false]);
  });

  it.each<[string, string, (migration: MadeUpMigration) => unknown]>([
    ['old-metadata-version', 'is 14, and at least 17', (migration) => migration.apply(feature('metadata.version', 14))],
    ['unsupported-feature', 'supports at most 2', (migration) => migration.apply(feature('share.version', 3))],
    ['unsupported-feature', 'does not know', (migration) => migration.apply(feature('new.version', 1))],
    ['old-brokers', 'next start: 7', (migration) => migration.apply(registerRecord({ brokerId: 7 }))],
    ['zookeeper-migration', 'ZooKeeper', (migration) => Object.assign(migration, { isMigrating: true })],
    ['missing-right', 'Describe', (migration) => Object.assign(migration, { mayDescribe: false })],
    [
      'missing-right',
      'no fetch',
      (migration) => (migration.failure = failure('CLUSTER_AUTHORIZATION_FAILED', 'no fetch')),
    ],
    ['other-cluster', 'not ours', (migration) => (migration.failure = failure('INCONSISTENT_CLUSTER_ID', 'not ours'))],
    ['unreadable-metadata', 'type 99', (migration) => (migration.failure = failure('CORRUPT', 'type 99'))],
    ['not-following', 'no leader', (migration) => Object.assign(migration, { leaderId: null })],
  ])("names the obstacle %s with '%s', and keeps Kafka's nodes running", async (code, text, change) => {
    const migration = new MadeUpMigration('KKK', 1);
    change(migration);
    const { verdict, nodes } = await migration.inspect();
    expect(verdict).toMatchObject({ canMove: false, obstacles: [{ code, problem: expect.stringContaining(text) }] });
    expect(nodes.filter(({ okToStop }) => okToStop)).toEqual([]);
  });
});
