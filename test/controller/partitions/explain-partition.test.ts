import { describe, expect, test } from 'vitest';
import { knownDefaults, RowMinimums } from '../../../src/controller/configs/known-minimums.ts';
import { explainPartition } from '../../../src/controller/partitions/explain-partition.ts';
import { TRANSACTIONS_TOPIC } from '../../../src/metadata/partitions/transaction-log.ts';
import type { PartitionExplanation } from '../../../src/schema/commands/explanations.ts';
import { DIRECTORY_REPAIR } from '../../../src/schema/directory-repair.ts';
import {
  CRASHED,
  type Fields,
  type Given,
  LEADERLESS,
  type LogEnds,
  NO_LOGIN,
  RESTORED,
  Scene,
  UNCLEAN,
} from './scene.ts';

function explained(scene: Scene, name = 't', isActive = true): PartitionExplanation {
  const minimums = new RowMinimums(scene.state, knownDefaults(scene.context));
  return explainPartition({ ...scene.context, isActive }, minimums, scene.topic(name), scene.topic(name).rowOf(0));
}

describe('a partition with a leader', () => {
  test.each<[Fields, number, string, string]>([
    [{}, 3, 'healthy', 'all of its 3 replicas are in sync'],
    [{ replicas: [1] }, 1, 'healthy', 'its only replica is in sync'],
    [{ isr: [1, 2] }, 2, 'under-replicated', '1 of its 3 replicas is not in sync'],
    [{ isr: [1] }, 1, 'under-replicated', '2 of its 3 replicas are not in sync'],
    [{ isr: [1] }, 2, 'under-min-isr', '1 replica in sync, and min.insync.replicas is 2'],
    [{}, 4, 'under-min-isr', '3 replicas in sync, and min.insync.replicas is 4'],
  ])('with %j and a minimum of %i is %s', (fields, minInsyncReplicas, state, summary) => {
    const scene = new Scene({ isNative: true, options: { minInsyncReplicas } }, fields);
    expect(explained(scene)).toMatchObject({ state, summary: expect.stringContaining(summary) });
  });

  test.each<[Given, RegExp, string]>([
    [{}, /^Broker 3 has yet to catch up\.$/, 'Broker 3 will join the ISR once caught up.'],
    [
      { fenced: [3] },
      /^Broker 3 is fenced \(.+\)\.$/,
      'Bring broker 3 back, or reassign the partition to other brokers.',
    ],
    [
      { unregistered: [3] },
      /^Broker 3 is not registered\.$/,
      'Bring broker 3 back, or reassign the partition to other brokers.',
    ],
    [
      { failedDisk: [3] },
      /^Broker 3 has lost the log directory of this replica\.$/,
      `For broker 3: ${DIRECTORY_REPAIR}.`,
    ],
    [{ sick: [3] }, /^Broker 3 is sick[^.]*\.$/, 'Check its disk.'],
  ])('has one reason and one remedy for a replica that is out of sync with %j', (given, reason, remedy) => {
    expect(explained(new Scene(given, { isr: [1, 2] }))).toMatchObject({
      reason: expect.stringMatching(reason),
      remedy,
    });
  });

  test('needs more replicas if all of them are too few', () => {
    expect(explained(new Scene({ isNative: true, options: { minInsyncReplicas: 4 } }, {}))).toMatchObject({
      reason: 'It has 3 replicas in all.',
      remedy: 'Give it more replicas, or lower min.insync.replicas.',
    });
  });

  test('has a warning only if the sick broker is its leader', () => {
    expect(explained(new Scene({ sick: [1] }, {})).summary).toContain('its leader is sick');
    expect(explained(new Scene({ sick: [2] }, {})).summary).not.toContain('sick');
    expect(explained(new Scene({ sick: [4] }, {}))).toMatchObject({ reason: null, remedy: null });
  });
});

describe('an offline partition', () => {
  test.each<[Given, Fields, RegExp, RegExp]>([
    [{ fenced: [1] }, {}, /have been sick too/, /To let broker 2 or 3 lead now, run: quorate brokers demote 1$/],
    [{ fenced: [1] }, { isr: [1] }, /no other replica is in sync/, /If that cannot happen, elect a replica/],
    [{ fenced: [1] }, LEADERLESS, /^Only broker 1 is known.* is fenced/, /loses nothing, as soon as broker 1 serves/],
    [{}, LEADERLESS, /Broker 1 serves, and is about to lead/, /loses nothing/],
    [{ failedDisk: [1] }, LEADERLESS, /has lost the log directory/, /^Repair the disk of broker 1 /],
    [
      { failedDisk: [2], fenced: [3] },
      { ...CRASHED, elr: [2, 3] },
      /brokers 2 and 3 are known/,
      /as soon as broker 2 or 3 serves/,
    ],
    [{ fenced: [1] }, CRASHED, /^No replica is known.* Broker 1 is fenced/, /broker 1, which led last, serves again/],
    [{ fenced: [1] }, { ...LEADERLESS, leaderRecoveryState: 'RECOVERING' }, /^No replica is known/, /which led last/],
    [
      {},
      { ...CRASHED, lastKnownElr: [] },
      /^No replica is known to have every committed record\.$/,
      /no leader by itself/,
    ],
    [{ hasElr: true }, CRASHED, /waits for brokers 1, 2 and 3\./, /after 15 s, or after at most 60 s/],
    [{ isNative: true }, RESTORED, /cannot report their logs/, /^Start all brokers/],
  ])('says what it waits for with %j and %j', (given, fields, reason, remedy) => {
    expect(explained(new Scene(given, fields))).toMatchObject({
      state: 'offline',
      reason: expect.stringMatching(reason),
      remedy: expect.stringMatching(remedy),
    });
  });

  test.each<[LogEnds, string]>([
    [{ 1: 5, 2: 7, 3: 5 }, 'Nothing: broker 2 is about to lead.'],
    [{ 1: 5, 2: 7, 3: 0 }, 'may have been moved to a broker that is not listed'],
    [{ 1: 5 }, 'The election waits for brokers 2 and 3.'],
  ])('says what follows from the log ends %j after a restore', (ends, text) => {
    const { reason, remedy } = explained(new Scene({}, RESTORED).report(ends));
    expect(`${reason} ${remedy}`).toContain(text);
  });

  test.each<[boolean, Given, Fields, LogEnds]>([
    [true, {}, LEADERLESS, {}],
    [false, {}, {}, {}],
    [false, { fenced: [1] }, LEADERLESS, {}],
    [true, { fenced: [1], options: UNCLEAN }, LEADERLESS, {}],
    [false, { fenced: [1, 2, 3], options: UNCLEAN }, LEADERLESS, {}],
    [true, { hasElr: true }, CRASHED, { 1: 5, 2: 5, 3: 5 }],
    [true, {}, RESTORED, { 1: 5, 2: 5, 3: 5 }],
    [false, {}, RESTORED, { 1: 5 }],
  ])(
    'of the transaction log blames other topics only if it could have a leader (%s for %j, %j)',
    (waits, given, fields, ends) => {
      const scene = new Scene(given, LEADERLESS).add(TRANSACTIONS_TOPIC, fields).report(ends, TRANSACTIONS_TOPIC);
      const { reason, remedy } = explained(scene, TRANSACTIONS_TOPIC);
      expect(/waits for 1 partition of other topics.* after 15 s/.test(`${reason} ${remedy}`)).toBe(waits);
    },
  );
});

describe('a replica', () => {
  test.each<[string, string, Given, Fields]>([
    ['leader', 'Leads.', {}, { leader: 3 }],
    ['leader', 'Leads, but is fenced.', { fenced: [3] }, { leader: 3 }],
    ['in-sync', 'Has every committed record.', {}, { addingReplicas: [2] }],
    ['in-sync', 'Has every committed record. It is being added.', {}, { addingReplicas: [3] }],
    [
      'in-sync',
      'Has every committed record. It is removed once the new replicas are in sync.',
      {},
      { removingReplicas: [3] },
    ],
    [
      'in-sync',
      'Has every committed record. Its broker is demoted, and leads only if no other can.',
      { demoted: [3] },
      {},
    ],
    [
      'in-sync',
      'Has every committed record. Its broker is sidelined, and leads only if no other can.',
      { sidelined: [3] },
      {},
    ],
    ['eligible', 'Out of the ISR, yet has every committed record.', {}, { isr: [1], elr: [3] }],
    [
      'last-known-leader',
      'Was the leader when the last in-sync replica was lost.',
      {},
      { ...CRASHED, lastKnownElr: [3] },
    ],
    ['out-of-sync', 'Serves, and has yet to catch up with the leader.', {}, { isr: [1] }],
    ['out-of-sync', 'Serves, but may lack committed records.', {}, LEADERLESS],
    ['out-of-sync', 'Out of sync, and is shutting down.', { stopping: [3] }, { isr: [1] }],
    ['out-of-sync', 'Was in sync in the restored metadata.', {}, { ...RESTORED, lastKnownElr: [3] }],
    ['out-of-sync', 'Listed in case the partition was moved to it.', {}, { ...RESTORED, removingReplicas: [3] }],
    ['out-of-sync', 'Was out of sync in the restored metadata. It is fenced.', { fenced: [3] }, RESTORED],
  ])('is described as %s with "%s"', (standing, words, given, fields) => {
    const { replicas } = explained(new Scene({ isNative: true, ...given }, fields));
    expect(replicas[2]).toStrictEqual({ brokerId: 3, standing, words, isAvailable: !given.fenced && !given.stopping });
  });

  test.each<[string | undefined, Given, Fields, LogEnds]>([
    ['the controller is asking for it.', { fenced: [1] }, LEADERLESS, {}],
    ['the controller is asking for it.', { fenced: [1] }, { isr: [1] }, {}],
    ['there is no login.', {}, RESTORED, { 3: NO_LOGIN }],
    [undefined, {}, RESTORED, { 3: 5 }],
    [undefined, { fenced: [3] }, RESTORED, {}],
    [undefined, { fenced: [1] }, { isr: [1, 2] }, {}],
    [undefined, {}, { isr: [1] }, {}],
  ])('says why its log end is missing only if it is asked for it (%s for %j, %j)', (why, given, fields, ends) => {
    const { replicas } = explained(new Scene(given, fields).report(ends));
    expect(replicas[2]?.words.split('Its log end is not known: ')[1]).toBe(why);
  });

  test('has a log end only on the active controller', () => {
    expect(explained(new Scene({}, RESTORED).report({ 1: 5 })).replicas[0]?.logEnd?.offset).toBe(5);
    expect(explained(new Scene({}, RESTORED), 't', false).replicas[0]?.words).toContain('only the active controller');
  });
});

describe('the forecast', () => {
  test.each<[Given, Fields, number | null, string]>([
    [{}, {}, null, 'the preferred leader, leads.'],
    [{ fenced: [1] }, {}, null, 'the preferred leader, is fenced.'],
    [{ stopping: [1] }, { leader: 2 }, null, 'is shutting down.'],
    [{ demoted: [1] }, { leader: 2 }, null, 'is demoted.'],
    [{}, { leader: 2, isr: [2] }, null, 'is not in sync.'],
    [{}, { leader: 2 }, 1, 'would lead in place of broker 2.'],
    [{}, LEADERLESS, 1, 'Broker 1 would lead. Nothing is lost'],
  ])('of a preferred election with %j and %j is the leader %s', (given, fields, leader, words) => {
    expect(explained(new Scene(given, fields)).preferredElection).toEqual({
      leader,
      mayLoseRecords: false,
      words: expect.stringContaining(words),
    });
  });

  test.each<[Given, Fields, LogEnds, number | null, boolean, RegExp]>([
    [{}, {}, {}, null, false, /broker 1 leads/],
    [{ fenced: [1] }, {}, {}, 2, false, /It has every committed record/],
    [{ fenced: [1, 2, 3] }, LEADERLESS, {}, null, false, /no replica is on an unfenced broker/],
    [{ fenced: [1] }, LEADERLESS, {}, 2, true, /many\. Broker 3 could be designated instead/],
    [{ fenced: [1, 3] }, LEADERLESS, {}, 2, true, /do not know how many\.$/],
    [{ fenced: [1] }, LEADERLESS, { 2: 5, 3: 7 }, 3, true, /ends at offset 7/],
    [{}, { ...LEADERLESS, leaderRecoveryState: 'RECOVERING' }, {}, 1, true, /would be lost/],
  ])(
    'of an unclean election with %j, %j and %j is the leader %s',
    (given, fields, ends, leader, mayLoseRecords, words) => {
      expect(explained(new Scene(given, fields).report(ends)).uncleanElection).toEqual({
        leader,
        mayLoseRecords,
        words: expect.stringMatching(words),
      });
    },
  );
});

function throttled(scene: Scene): Scene {
  return scene.apply(
    {
      kind: 'Config',
      resourceType: 'TOPIC',
      resourceName: 't',
      name: 'leader.replication.throttled.replicas',
      value: '*',
    },
    {
      kind: 'Config',
      resourceType: 'BROKER',
      resourceName: '',
      name: 'leader.replication.throttled.rate',
      value: '1024',
    },
  );
}

describe('a throttle', () => {
  test.each<[boolean, Given, Fields]>([
    [true, {}, { isr: [1, 2] }],
    [false, {}, {}],
    [false, { fenced: [3] }, { isr: [1, 2] }],
    [false, { sick: [3] }, { isr: [1, 2] }],
    [false, { fenced: [1] }, { isr: [1, 2] }],
  ])('is named only while a replica copies (%s for %j, %j)', (isNamed, given, fields) => {
    const { reason } = explained(throttled(new Scene(given, fields)));
    expect(`${reason}`.includes('sends at most 1.0 KiB/s')).toBe(isNamed);
  });

  test.each([
    ['t', 0, 1024, 'quorate jobs throttle 7'],
    ['t', 0, 0, 'left behind'],
    ['t', 1, 1024, 'left behind'],
    ['other', 0, 1024, 'left behind'],
  ])(
    'of t-0, while a job moves %s-%i at a rate of %i, has the remedy "%s"',
    (topic, partition, throttleBytesPerSecond, remedy) => {
      const scene = throttled(new Scene({}, { isr: [1, 2] }, {}, {}).add('other', {}));
      const move = { topic, topicId: scene.topic(topic).id, partition, from: [1, 2], to: [1, 2, 3], bytes: 0 };
      const active = { ...move, isStarted: true, throttledLeaders: [1], throttledFollowers: [] };
      scene.apply({
        ...{ kind: 'MoveJob', jobId: 7, type: 'REBALANCE', state: 'RUNNING', reason: '', brokerIds: [], problems: [] },
        ...{ startTimestampMs: 0, endTimestampMs: 0, plannedMoves: 2, completedMoves: 0, skippedMoves: 0 },
        ...{ plannedBytes: 0, completedBytes: 0, skippedBytes: 0, replicasLeft: 0, earlierRates: [] },
        throttleBytesPerSecond,
        activeMoves: [active, { ...active, partition: 2 }],
      });
      expect(explained(scene).remedy).toContain(remedy);
    },
  );
});

test.each<[Given, Fields]>([
  [{}, { isr: [0] }],
  [{}, { leader: 2 }],
  [{}, { replicas: [2, 0, 3], leader: 0 }],
  [{ fenced: [0] }, {}],
  [{ fenced: [2] }, { leader: 2 }],
])('explains broker 0 like any other broker with %j and %j', (given, fields) => {
  const textWith = (brokerId: number): string => {
    const text = JSON.stringify([given, { replicas: [0, 2, 3], ...fields }]);
    const [brokers, partition]: [Given, Fields] = JSON.parse(text.replaceAll('0', `${brokerId}`));
    const scene = throttled(new Scene(brokers, partition).register(brokerId));
    scene.add('offline', LEADERLESS).add(TRANSACTIONS_TOPIC, partition);
    return JSON.stringify([explained(scene), explained(scene, TRANSACTIONS_TOPIC)]);
  };
  expect(textWith(0)).toBe(textWith(77).replaceAll('77', '0'));
});
