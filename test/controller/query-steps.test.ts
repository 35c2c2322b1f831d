/** A long response that is built in steps from a frozen state equals the one built at once. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SeededRandom } from '../../src/base/random.ts';
import { ControllerCore } from '../../src/controller/controller.ts';
import { resolveControllerOptions } from '../../src/controller/options.ts';
import { joinReplies, type ReadReply } from '../../src/controller/query-steps.ts';
import type { Command, ReadCommand } from '../../src/schema/commands/commands.ts';
import { createTopics, startBroker, topic, worldOf } from './requests.ts';
import { activeWorld, type World } from './world.ts';

const TOPICS = ['b', 'a.1', 'c', 'a', 'B', 'd'];
const ANY_ACL = {
  resourceType: null,
  resourceName: null,
  patternType: null,
  principal: null,
  host: null,
  operation: null,
  permissionType: null,
} as const;

const selectors = fc.array(
  fc.constantFrom(...TOPICS, 'none').map((name) => ({ name })),
  { maxLength: 12 },
);
const query: fc.Arbitrary<ReadCommand> = fc.oneof(
  fc.constant({ kind: 'ListTopics' } as const),
  fc.option(selectors).map((topics) => ({ kind: 'DescribeTopics', topics }) as const),
  selectors.map((topics) => ({
    kind: 'DescribeConfigs' as const,
    resources: topics.map(({ name }) => ({ resourceType: 'TOPIC' as const, resourceName: name, names: null })),
  })),
  fc.option(selectors).map((topics) => ({
    kind: 'ListPartitionReassignments' as const,
    topics: topics?.map(({ name }) => ({ name, partitions: [1, 0, 7] })) ?? null,
  })),
  fc.constant({ kind: 'DescribeAcls', filter: ANY_ACL } as const),
  fc.constant({ kind: 'DescribeClientQuotas', filter: { parts: [], strict: false } } as const),
  fc.option(fc.array(fc.constantFrom('ann', 'bob', 'none'))).map((users) => {
    return { kind: 'DescribeUserScramCredentials', users } as const;
  }),
  fc.constant({ kind: 'DescribeDelegationToken', owners: null } as const),
);

/** Each changes something that a query reads. */
const CHANGES: readonly Command[] = [
  { kind: 'DeleteTopics', topics: [{ name: 'a' }] },
  { kind: 'CreateTopics', topics: [topic('a0', { partitions: 2 })], validateOnly: false },
  { kind: 'CreatePartitions', topics: [{ name: 'b', count: 9, assignments: null }], validateOnly: false },
  {
    kind: 'AlterPartitionReassignments',
    topics: [{ name: 'c', partitions: [{ partition: 0, replicas: [2, 3] }] }],
    allowReplicationFactorChange: true,
  },
  { kind: 'DeleteAcls', filters: [ANY_ACL], validateOnly: false },
];

function cluster(): World {
  const world = activeWorld();
  for (const id of [1, 2, 3]) startBroker(world, id);
  const configs = [{ name: 'retention.ms', value: '5' }];
  const topics = TOPICS.map((name, n) => topic(name, { partitions: n + 1, configs: n % 2 === 0 ? configs : [] }));
  createTopics(world, topics);
  const moves = ['d', 'b'].map((name) => ({ name, partitions: [{ partition: 0, replicas: [3, 1, 2] }] }));
  world.run({ kind: 'AlterPartitionReassignments', topics: moves, allowReplicationFactorChange: true });
  const acls = TOPICS.map((resourceName, n) => ({
    resourceType: 'TOPIC' as const,
    resourceName,
    patternType: 'LITERAL' as const,
    principal: `User:${9 - n}`,
    host: '*',
    operation: 'READ' as const,
    permissionType: 'ALLOW' as const,
  }));
  world.run({ kind: 'CreateAcls', acls, validateOnly: false });
  const entity = (name: string) => [{ type: 'user' as const, name }];
  const changes = [{ key: 'producer_byte_rate', value: 5 }];
  const entries = ['bob', 'ann', 'eve'].map((name) => ({ entity: entity(name), changes }));
  world.run({ kind: 'AlterClientQuotas', entries, validateOnly: false });
  return world;
}

test('a response built in steps shows the state at its start, even if the state changes meanwhile', async () => {
  await fc.assert(
    fc.property(query, fc.integer({ min: 1, max: 5_000 }), (command, maxScanRowsPerStep) => {
      const world = cluster();
      const options = resolveControllerOptions({ ...world.options, maxScanRowsPerStep });
      const controller = new ControllerCore(world.state, options, new SeededRandom(1));
      const whole = world.controller.read(command, world.now);
      const frozen = world.state.freeze();
      const parts: ReadReply[] = [];
      const changes = CHANGES.values();
      for (const part of controller.ask(command, world.now, frozen)) {
        const change = changes.next().value;
        if (change !== undefined) world.run(change);
        if (part !== null) parts.push(part);
      }
      frozen.release();
      expect(joinReplies(parts)).toEqual(whole);
    }),
    { numRuns: 300 },
  );
});

test('splits a large read into short steps', () => {
  const world = worldOf('native', { maxScanRowsPerStep: 250_000, maxResponseBytes: 2 ** 30 });
  const names = Array.from({ length: 3_000 }, (_, n) => `topic-${n}`);
  createTopics(
    world,
    names.map((name) => topic(name, { partitions: 2 })),
  );
  const parts = [
    ...world.controller.ask({ kind: 'DescribeTopics', topics: names.map((name) => ({ name })) }, world.now),
  ].flatMap((part) => (part?.kind === 'DescribeTopics' ? [part.topics.length] : []));
  expect(parts.reduce((sum, length) => sum + length)).toBe(3_000);
  expect(Math.max(...parts)).toBeLessThan(100);
});

test('rejects an oversized response before building any of it', () => {
  const world = worldOf('native', { maxResponseBytes: 10_000 });
  createTopics(world, [topic('a', { partitions: 1_000 })]);
  for (const topics of [null, [{ name: 'a' }]]) {
    const steps = world.controller.ask({ kind: 'DescribeTopics', topics }, world.now);
    expect(steps.next()).toMatchObject({ done: true, value: { code: 'MESSAGE_TOO_LARGE' } });
  }
});
