/** The topic defaults of the configuration reach the controller's decisions. */

import { describe, expect, test } from 'vitest';
import { isFailure } from '../../../src/base/error.ts';
import { parseConfig } from '../../../src/config/load-config.ts';
import { SingleNode } from './single-node.ts';

/** A controller with this section `defaults:`. */
function nodeWith(defaults: string): SingleNode {
  const text = `controllers: [{id: 1, dir: d, listeners: {QUORATE: "h:9"}}]\ndefaults: {${defaults}}\n`;
  return new SingleNode({}, {}, {}, parseConfig('cluster.yaml', text).config.defaults);
}

/** Topic t: one partition with these replicas. */
function createTopic(node: SingleNode, replicas: readonly number[]): void {
  const topic = { name: 't', partitions: -1, replicationFactor: -1, configs: [] };
  const topics = [{ ...topic, assignments: [{ partition: 0, replicas }] }];
  node.run({ kind: 'CreateTopics', validateOnly: false, topics });
}

describe('the limit on partitions per request', () => {
  test.each([
    ['rejects 10,001 partitions by default', {}, 'failed'],
    ['accepts 10,001 partitions if it is raised', { maxPartitionsPerRequest: 10_001 }, 'reply'],
  ])('%s', (_name, limits, outcome) => {
    const node = new SingleNode(limits);
    node.run(node.registerBroker(1, 'kafka'));
    const topic = { name: 't', partitions: 10_001, replicationFactor: 1, assignments: null, configs: [] };
    const results = node.submit({ kind: 'CreateTopics', validateOnly: true, topics: [topic] });
    node.settle();
    expect(results).toMatchObject([{ kind: outcome }]);
  });
});

test.each([
  ['is rejected by default', '', 'INVALID_CONFIG'],
  ['is accepted with remoteStorageEnable', 'remoteStorageEnable: true', undefined],
  ["is accepted with Kafka's name for that setting", 'remote.log.storage.system.enable: true', undefined],
])('a topic with tiered storage %s', (_name, defaults, code) => {
  const node = nodeWith(defaults);
  node.run(node.registerBroker(1, 'kafka'));
  const configs = [{ name: 'remote.storage.enable', value: 'true' }];
  const topic = { name: 't', partitions: 1, replicationFactor: 1, assignments: null, configs };
  const { topics } = node.run({ kind: 'CreateTopics', validateOnly: false, topics: [topic] });
  const result = topics[0]?.result ?? {};
  expect(isFailure(result) ? result.code : undefined).toBe(code);
});

test.each([
  ['is allowed by default', '', 'reply'],
  ['fails if deleteTopicEnable is false', 'deleteTopicEnable: false', 'failed'],
  ['fails if delete.topic.enable is false', 'delete.topic.enable: false', 'failed'],
])('deleting a topic %s', (_name, defaults, outcome) => {
  const node = nodeWith(defaults);
  node.addBroker(1);
  createTopic(node, [1]);
  const results = node.submit({ kind: 'DeleteTopics', topics: [{ name: 't' }] });
  node.settle();
  expect(results).toMatchObject([{ kind: outcome }]);
});

test.each([
  ['stays without a leader by default', '', -1],
  ['gets a leader with uncleanLeaderElection', 'uncleanLeaderElection: true', 2],
])('a partition that loses its last in-sync replica %s', (_name, defaults, leader) => {
  const node = nodeWith(defaults);
  const [first, second] = [node.registerBroker(1), node.registerBroker(2)];
  for (const heartbeat of [first, second]) node.run(heartbeat);
  createTopic(node, [1, 2]);
  // Broker 2 falls silent and leaves the ISR, comes back, and then broker 1 falls silent.
  for (let i = 0; i < 3; i++) {
    node.advance(4000);
    node.run(first);
  }
  for (let i = 0; i < 3; i++) {
    node.run(second);
    node.advance(4000);
  }
  const { topics } = node.run({ kind: 'DescribeTopics', topics: [{ name: 't' }] });
  expect(topics).toMatchObject([{ partitions: [{ leader }] }]);
});

test("a tiered topic is rejected if it conflicts with a broker's file", () => {
  const node = nodeWith('remoteStorageEnable: true');
  node.brokerFile.set('log.local.retention.ms', '-1');
  node.run(node.registerBroker(1, 'kafka'));
  const configs = [{ name: 'remote.storage.enable', value: 'true' }];
  const topic = { name: 't', partitions: 1, replicationFactor: 1, assignments: null, configs };
  const { topics } = node.run({ kind: 'CreateTopics', validateOnly: false, topics: [topic] });
  expect(topics[0]?.result).toMatchObject({ message: expect.stringContaining('the defaults of broker 1') });
});
