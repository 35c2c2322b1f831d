/** The throttles of a job while other clients change them. */
import { expect, test } from 'vitest';
import { jobsNewestFirst } from '../../../../src/metadata/moves/move-tables.ts';
import { describeState } from '../../../metadata/describe-state.ts';
import { changeSettings, createTopics, topic } from '../../requests.ts';
import type { World } from '../../world.ts';
import { jobOf, moveWorld, partitionsNamed, runToEnd, successorOf } from './move-world.ts';

const LEADER_RATE = 'leader.replication.throttled.rate';
const FOLLOWER_RATE = 'follower.replication.throttled.rate';
const LEADER_REPLICAS = 'leader.replication.throttled.replicas';
const FOLLOWER_REPLICAS = 'follower.replication.throttled.replicas';
const TOPIC = { resourceType: 'TOPIC', resourceName: 't' } as const;
const LISTS = [LEADER_REPLICAS, FOLLOWER_REPLICAS];

/** The throttle is set, and the reassignment begins in the next round. */
function withThrottledMove(earlierLists: Readonly<Record<string, string>> = {}): World {
  const world = moveWorld();
  const configs = Object.entries(earlierLists).map(([name, value]) => ({ name, value }));
  createTopics(world, [topic('t', { assignments: [{ partition: 0, replicas: [1] }], configs })]);
  world.run(jobOf([{ topic: 't', partition: 0, from: [1], to: [2], bytes: 0 }], { throttleBytesPerSecond: 1000 }));
  return afterRound(world);
}

function afterRound(world: World): World {
  world.nowMs += 100;
  world.tick();
  return world;
}

function deleteConfigs(world: World, resource: Parameters<typeof changeSettings>[1], names: readonly string[]): void {
  const configs = names.map((name) => ({ name, operation: 'DELETE', value: null }) as const);
  const resources = [{ ...resource, configs }];
  expect(world.run({ kind: 'IncrementalAlterConfigs', resources, validateOnly: false }).reply).toMatchObject({
    resources: [{ failure: null }],
  });
}

const configsOf = (world: World): ReturnType<typeof describeState>['configs'] => describeState(world.state).configs;
const addingOf = (world: World): readonly number[] | undefined => partitionsNamed(world, 't')[0]?.addingReplicas;

test('a job sets its lists and rates again when a client deletes them, and leaves none behind', () => {
  const world = afterRound(withThrottledMove());
  const throttled = configsOf(world);
  deleteConfigs(world, TOPIC, LISTS);
  expect(configsOf(afterRound(world))).toEqual(throttled);
  deleteConfigs(world, { resourceType: 'BROKER', resourceName: '2' }, [LEADER_RATE, FOLLOWER_RATE]);
  const next = afterRound(successorOf(world));
  expect(configsOf(next)).toEqual(throttled);
  const { endOffset } = next;
  expect(afterRound(next).endOffset).toBe(endOffset);
  runToEnd(next, ['t'], 10);
  expect(configsOf(next)).toEqual({});
});

test('a move does not begin in the round that sets its throttle again', () => {
  const world = withThrottledMove();
  deleteConfigs(world, TOPIC, LISTS);
  expect(addingOf(afterRound(world))).toEqual([]);
  expect(addingOf(afterRound(world))).toEqual([2]);
});

test("a job replaces another client's entries that it relied on, and removes only its own", () => {
  const world = afterRound(withThrottledMove({ [LEADER_REPLICAS]: '0:1', [FOLLOWER_REPLICAS]: '*' }));
  changeSettings(world, TOPIC, { [LEADER_REPLICAS]: '7:1' });
  deleteConfigs(world, TOPIC, [FOLLOWER_REPLICAS]);
  expect(configsOf(afterRound(world))['TOPIC t']).toEqual({ [LEADER_REPLICAS]: '7:1,0:1', [FOLLOWER_REPLICAS]: '0:2' });
  runToEnd(world, ['t'], 10);
  expect(configsOf(world)).toEqual({ 'TOPIC t': { [LEADER_REPLICAS]: '7:1' } });
});

test('a job undoes a move whose throttle no longer fits into the list', () => {
  const world = afterRound(withThrottledMove());
  changeSettings(world, TOPIC, { [FOLLOWER_REPLICAS]: Array(8192).fill('1:1').join() });
  expect(addingOf(afterRound(world))).toEqual([]);
  expect(jobsNewestFirst(afterRound(world).state)).toMatchObject([
    { state: 'INCOMPLETE', problems: [{ reason: "its topic's list of throttled replicas is full" }] },
  ]);
});

test.each([
  { stored: '7:1,', during: '7:1,0:1', after: '7:1' },
  { stored: ',0:1', during: '0:1', after: '0:1' },
  { stored: '7:1, 8:1', during: '7:1,8:1,0:1', after: '7:1,8:1' },
  { stored: '*,', during: '*', after: '*' },
  { stored: ',', during: '0:1', after: undefined },
])("a job turns the list $stored into one that Kafka's brokers can read", ({ stored, during, after }) => {
  const world = afterRound(withThrottledMove({ [LEADER_REPLICAS]: stored }));
  expect(configsOf(world)['TOPIC t']?.[LEADER_REPLICAS]).toBe(during);
  runToEnd(world, ['t'], 10);
  expect(configsOf(world)['TOPIC t']?.[LEADER_REPLICAS]).toBe(after);
});

test.each([',0:1', '0:1,,7:1', '7:1, 0:1', '*,'])(
  'a job repairs the list %s that a client sets during a move',
  (list) => {
    const world = afterRound(withThrottledMove());
    expect(changeSettings(world, TOPIC, { [LEADER_REPLICAS]: list })).toBeNull();
    expect(configsOf(afterRound(world))['TOPIC t']?.[LEADER_REPLICAS]).toMatch(/^(\*|\d:\d(,\d:\d)?)$/);
    const { endOffset } = world;
    expect(afterRound(world).endOffset).toBe(endOffset);
  },
);
