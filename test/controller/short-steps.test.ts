/** Steps stay short however large the request is, so that the controller can do other work in between. */

import { expect, test } from 'vitest';
import { SeededRandom } from '../../src/base/random.ts';
import { PROTECTED_TOPICS } from '../../src/base/settings/protected-topics.ts';
import { randomUuid, type Uuid } from '../../src/base/uuid.ts';
import type { Command, ElectLeadersReply } from '../../src/schema/commands/commands.ts';
import { processorMs } from '../fixtures/processor-time.ts';
import { heartbeat, registration, topic, worldOf } from './requests.ts';
import { activeWorld } from './world.ts';

const NAMES = Array.from({ length: 20_000 }, (_, n) => `topic-${n}`);
const CREATION = NAMES.map((name) => topic(name, { partitions: 1, replicationFactor: 1 }));
const GROWTH = NAMES.map((name) => ({ name, count: 3, assignments: null }));

test.each<[string, Command]>([
  ['a dry run of CreateTopics', { kind: 'CreateTopics', topics: CREATION, validateOnly: true }],
  ['a failing CreatePartitions', { kind: 'CreatePartitions', topics: GROWTH, validateOnly: false }],
  ['a dry run of CreatePartitions', { kind: 'CreatePartitions', topics: GROWTH, validateOnly: true }],
])('answers %s for 20,000 topics in steps and writes no record', (_, command) => {
  const world = worldOf('native');
  const outcome = world.controller.execute(command, world.now, world.endOffset);
  if (outcome.kind !== 'transaction') throw new Error(`a ${outcome.kind} in one step`);
  const steps = [...outcome.steps];
  expect(steps.length).toBeGreaterThan(30);
  expect(steps.flat()).toEqual([]);
  expect(outcome.reply()).toMatchObject({ topics: { length: 20_000 } });
});

test('ends a batch after 1,000 records, and sooner if it removes large topics', () => {
  const world = worldOf('native');
  const sizesOf = (command: Command): readonly number[] =>
    world
      .run(command)
      .batches.slice(1, -1)
      .map(({ length }) => length);
  expect(sizesOf({ kind: 'CreateTopics', topics: CREATION.slice(0, 600), validateOnly: false })).toEqual([1_000, 200]);
  const large = ['a', 'b', 'c'].map((name) => topic(name, { partitions: 2_000, replicationFactor: 1 }));
  world.run({ kind: 'CreateTopics', topics: large, validateOnly: false });
  expect(sizesOf({ kind: 'DeleteTopics', topics: large.map(({ name }) => ({ name })) })).toEqual([2, 1]);
});

test('looks at the protected topics in steps when a default changes', () => {
  const world = worldOf('native');
  const configs = [{ name: 'retention.ms', value: '5' }];
  const topics = CREATION.slice(0, 3_000).map((each) => ({ ...each, configs }));
  world.run({ kind: 'CreateTopics', topics, validateOnly: false });
  const setting = (name: string, value: string): Command => ({
    kind: 'IncrementalAlterConfigs',
    resources: [{ resourceType: 'BROKER', resourceName: '', configs: [{ name, operation: 'SET', value }] }],
    validateOnly: false,
  });
  world.run(setting(PROTECTED_TOPICS, '*'));
  const { outcome, reply } = world.run(setting('log.retention.ms', '1'));
  expect([outcome.kind, reply]).toMatchObject(['transaction', { resources: [{ failure: null }] }]);
});

test('explains only the first 1,000 elections that are not needed, so that the reply stays small', () => {
  const world = worldOf('native');
  world.run({ kind: 'CreateTopics', topics: [topic('wide', { partitions: 1_001 })], validateOnly: false });
  const partitions = Array.from({ length: 1_001 }, (_, partition) => ({ topic: 'wide', partition }));
  const reply = world.run({ kind: 'ElectLeaders', electionType: 'PREFERRED', partitions }).reply as ElectLeadersReply;
  expect(reply.partitions.slice(999).map(({ failure }) => failure)).toEqual([
    { code: 'ELECTION_NOT_NEEDED', message: expect.stringContaining('wide-999') },
    { code: 'ELECTION_NOT_NEEDED', message: 'no election is needed' },
  ]);
});

test('handles a heartbeat with thousands of offline directories in one step', () => {
  const random = new SeededRandom(1);
  const directories = (): Uuid[] => Array.from({ length: 20_000 }, () => randomUuid(random));
  const [logDirs, others] = [directories(), directories()];
  const world = activeWorld();
  world.run(registration(1, { logDirs }));
  const [kept, ...offline] = logDirs;
  const startMs = processorMs();
  const { batches } = world.run(heartbeat(world, 1, { offlineLogDirs: [...others, ...offline] }));
  // Comparing every pair would take many seconds.
  expect(processorMs() - startMs).toBeLessThan(1_000);
  expect(batches.flat()).toMatchObject([{ kind: 'BrokerRegistrationChange', fenced: false, logDirs: [kept] }]);
});
