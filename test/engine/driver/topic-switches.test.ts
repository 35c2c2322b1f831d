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
    [{}, 'failed'],
    [{ maxPartitionsPerRequest: 10_001 }, 'reply'],
  ])('with limits %j, creating 10,001 partitions at once gives %s', (limits, outcome) => {
    const node = new SingleNode(limits);
    node.run(node.registerBroker(1, 'kafka'));
    const topic = { name: 't', partitions: 10_001, replicationFactor: 1, assignments: null, configs: [] };
    const results = node.submit({ kind: 'CreateTopics', validateOnly: true, topics: [topic] });
    node.settle();
    expect(results).toMatchObject([{ kind: outcome }]);
  });
});

test.each([
  ['', 'INVALID_CONFIG'],
  ['remoteStorageEnable: true', undefined],
  ['remote.log.storage.system.enable: true', undefined],
])('with defaults {%s}, creating a topic with tiered storage gives %s', (defaults, code) => {
  const node = nodeWith(defaults);
  node.run(node.registerBroker(1, 'kafka'));
  const configs = [{ name: 'remote.storage.enable', value: 'true' }];
  const topic = { name: 't', partitions: 1, replicationFactor: 1, assignments: null, configs };
  const { topics } = node.run({ kind: 'CreateTopics', validateOnly: false, topics: [topic] });
  const result = topics[0]?.result ?? {};
  expect(isFailure(result) ? result.code : undefined).toBe(code);
});

test.each([
  ['', 'reply'],
  ['deleteTopicEnable: false', 'failed'],
  ['delete.topic.enable: false', 'failed'],
])('with defaults {%s}, deleting a topic gives %s', (defaults, outcome) => {
  const node = nodeWith(defaults);
  node.addBroker(1);
  createTopic(node, [1]);
  const results = node.submit({ kind: 'DeleteTopics', topics: [{ name: 't' }] });
  node.settle();
  expect(results).toMatchObject([{ kind: outcome }]);
});

test.each([
  ['', -1],
  ['uncleanLeaderElection: true', 2],
])('with defaults {%s}, the leader is %d after the last in-sync replica is lost', (defaults, leader) => {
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
