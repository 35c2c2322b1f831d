/** Responses in Kafka's protocol that a controller makes in many steps. */

import { expect, test, vi } from 'vitest';
import { ERROR_NUMBERS, failure } from '../../../src/base/error.ts';
import { ZERO_UUID } from '../../../src/base/uuid.ts';
import type { ResponseBody } from '../../../src/net/kafka/wire/apis.ts';
import { encodeResponse, responseList } from '../../../src/net/kafka/wire/frames.ts';
import { SmallCluster } from '../../engine/driver/small-cluster.ts';
import { ask, unfence } from './following-broker.ts';

/** In the order of their names. Large topics are split into several parts; two of them are neighbours. */
const TOPICS = Array.from({ length: 2_100 }, (_, n) => ({
  name: `t${1_000 + n}`,
  partitions: [0, 70, 71, 2_099].includes(n) ? 450 : 1,
}));
const ALL = TOPICS.flatMap(({ name, partitions }) => Array.from({ length: partitions }, (_, n) => `${name}-${n}`));

const cluster = new SmallCluster([1], []);
unfence(cluster, 101);
const created = TOPICS.map((topic) => ({ ...topic, replicationFactor: 1, assignments: null, configs: [] }));
cluster.run({ kind: 'CreateTopics', topics: created, validateOnly: false });

function partitionsIn({ topics }: ResponseBody<'Metadata' | 'DescribeTopicPartitions'>): string[] {
  return topics.flatMap(({ name, partitions }) => partitions.map(({ partitionIndex }) => `${name}-${partitionIndex}`));
}

test.each([1, 12])('Metadata version %i is encoded in parts and has each topic once', (version) => {
  const submit = vi.spyOn(cluster.driver(1), 'submit');
  const response = ask(cluster, 'Metadata', version, { topics: null });
  expect(submit.mock.lastCall?.[3]).toHaveProperty('add');
  submit.mockRestore();
  expect(response.topics).toHaveLength(TOPICS.length);
  expect(partitionsIn(response)).toEqual(ALL);
});

test.each([
  { limit: 200, topics: [] },
  { limit: 450, topics: TOPICS },
  { limit: 2_000, topics: TOPICS },
])('DescribeTopicPartitions returns each partition once in full pages of $limit', ({ limit, topics }) => {
  const pages: string[][] = [];
  let cursor: ResponseBody<'DescribeTopicPartitions'>['nextCursor'] = null;
  do {
    const page: ResponseBody<'DescribeTopicPartitions'> = ask(cluster, 'DescribeTopicPartitions', 0, {
      topics,
      responsePartitionLimit: limit,
      cursor,
    });
    pages.push(partitionsIn(page));
    cursor = page.nextCursor;
  } while (cursor !== null);
  expect(pages.flat()).toEqual(ALL);
  expect(pages).toHaveLength(Math.ceil(ALL.length / limit));
});

test('DescribeConfigs describes a resource in a late part as it does on its own', () => {
  const resource = (resourceType: number, resourceName: string) => ({
    resourceType,
    resourceName,
    configurationKeys: null,
  });
  const resources = [...TOPICS.slice(0, 500).map(({ name }) => resource(2, name)), resource(4, '1')];
  const { results } = ask(cluster, 'DescribeConfigs', 4, { resources });
  expect(results.map(({ resourceName }) => resourceName)).toEqual(resources.map(({ resourceName }) => resourceName));
  expect(results.slice(-2)).toEqual(ask(cluster, 'DescribeConfigs', 4, { resources: resources.slice(-2) }).results);
});

test('an item that cannot be encoded fails the response, but not the step that produced it', () => {
  const topic = { errorCode: 0, name: 'x'.repeat(40_000), topicId: ZERO_UUID, partitions: [] };
  const list = responseList<typeof topic>({ api: 'Metadata', apiVersion: 1 }, 'topics');
  list.add([topic]);
  expect(() => encodeResponse('Metadata', 1, 0, { brokers: [], topics: list.asField() })).toThrow('40000 bytes');
});

test.each([0, 1, 12, 13])('Metadata version %i never gives an empty list in place of an error', (version) => {
  const driver = cluster.driver(1);
  const submit = driver.submit.bind(driver);
  using _ = vi.spyOn(driver, 'submit').mockImplementation((command, done, ...rest) => {
    if (command.kind !== 'DescribeTopics') submit(command, done, ...rest);
    else done({ kind: 'failed', failure: failure('REQUEST_TIMED_OUT', 'too late'), leader: null });
  });
  const named = [{ name: 't1000', topicId: ZERO_UUID }];
  const refused = [{ name: 't1000', errorCode: ERROR_NUMBERS.REQUEST_TIMED_OUT }];
  expect(ask(cluster, 'Metadata', version, { topics: named }).topics).toMatchObject(refused);
  expect(() => ask(cluster, 'Metadata', version, { topics: version === 0 ? [] : null })).toThrow('was closed');
  expect(ask(cluster, 'DescribeTopicPartitions', 0, { topics: named }).topics).toMatchObject(refused);
  expect(() => ask(cluster, 'DescribeTopicPartitions', 0, { topics: [] })).toThrow('was closed');
});
