/** What is taken out of a reply, and what only looks like a hidden topic. */

import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { failure } from '../../../src/base/error.ts';
import { SeededRandom } from '../../../src/base/random.ts';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import {
  brokerWithoutHidden,
  type Sight,
  withoutHidden,
  withoutHiddenNames,
} from '../../../src/controller/access/hidden-topics.ts';
import { COMMANDS, type Reply } from '../../../src/schema/commands/commands.ts';
import { brokerDescription } from '../../fixtures/descriptions.ts';
import { sickness } from '../../fixtures/sickness.ts';
import { hiding } from './clients.ts';

const SIGHT: Sight = {
  maySee: (name) => ['orders', 'salaries-2024'].includes(name),
  topics: {
    byName: (name) => (['orders', 'salaries', 'salaries-2024', 'salaries-2025'].includes(name) ? {} : undefined),
  },
};

test.each([
  ['replication factor 3 for topic salaries', 'replication factor 3 for a hidden topic'],
  ['salaries-2025', '(a hidden partition)'],
])('turns "%s" into "%s"', (text, seen) => {
  expect(withoutHiddenNames(text, SIGHT)).toBe(seen);
});

test('keeps visible topics, words that are no topic, and values that are no text', () => {
  const values = [
    'replication factor 3 for topic orders',
    'salaries-2024',
    '--topic NAME',
    'node-1',
    7,
    null,
    Uint8Array.of(1),
  ];
  expect(withoutHiddenNames(values, SIGHT)).toEqual(values);
});

test('hides the name under which a kept topic was restored', () => {
  const kept = {
    name: 'orders',
    topicId: ONE_UUID,
    deletedMs: 0,
    expiresMs: 1,
    partitions: 1,
    keptPartitions: 1,
    bytes: 0,
    brokerIds: [],
    isRestored: true,
  };
  const topics = [kept, { ...kept, uncheckedAs: 'orders' }, { ...kept, uncheckedAs: 'salaries' }];
  const reply = { kind: 'ListKeptTopics', topics, keepMs: 1, isComplete: true, silentBrokerIds: [] } as const;
  expect(withoutHidden(reply, hiding('salaries')).topics).toStrictEqual([kept, topics[1], kept]);
});

test('lists a group that is named like a hidden topic', () => {
  const visible = [
    { resourceType: 'GROUP', resourceName: 'salaries' },
    { resourceType: 'TOPIC', resourceName: 'orders' },
  ] as const;
  const resources = [...visible, { resourceType: 'TOPIC', resourceName: 'salaries' }] as const;
  expect(withoutHidden({ kind: 'ListConfigResources', resources }, SIGHT).resources).toEqual(visible);
});

test('hides the topics whose outage a restart accepts', () => {
  const replies = Array.from({ length: 8 }, (_, seed) => COMMANDS.DescribeRestart.reply.sample(new SeededRandom(seed)));
  const sample = must(replies.find(({ job }) => job !== null)?.job, 'a sample has a job');
  const job = { ...sample, terms: { ...sample.terms, acceptedTopics: ['orders', 'salaries'] } };
  expect(withoutHidden({ kind: 'DescribeRestart', job, activity: null }, SIGHT).job.terms.acceptedTopics).toEqual([
    'orders',
  ]);
});

test('leaves a reply alone that names no topic', () => {
  const missing = failure('UNKNOWN_TOPIC_ID', 'there is no such topic');
  const replies: Reply[] = [
    { kind: 'DescribeRestart', job: null, activity: null },
    {
      kind: 'DescribeBrokers',
      brokers: [{ ...failure('BROKER_ID_NOT_REGISTERED', 'there is no such broker'), brokerId: 9 }],
    },
    { kind: 'DescribeTopics', topics: [{ ...missing, topic: { topicId: ONE_UUID } }] },
  ];
  for (const reply of replies) expect(withoutHidden(reply, SIGHT)).toStrictEqual(reply);
});

test('hides a partition in the story of a sick broker', () => {
  const leading = (name: string): ReturnType<typeof brokerDescription> =>
    brokerDescription({ sickness: sickness({ done: `It still leads ${name}.` }) });
  expect(brokerWithoutHidden(leading('salaries-0'), SIGHT)).toEqual(leading('(a hidden partition)'));
  expect(brokerWithoutHidden(leading("'orders', 'salaries'"), SIGHT)).toEqual(leading("'orders', '(a hidden topic)'"));
  expect(brokerWithoutHidden(brokerDescription(), SIGHT)).toStrictEqual(brokerDescription());
});
