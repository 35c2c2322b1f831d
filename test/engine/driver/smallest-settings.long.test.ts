/** A controller runs with the smallest value that the configuration allows for each setting. */
import { expect, test } from 'vitest';
import { parseConfig } from '../../../src/config/load-config.ts';
import { ALL_SETTINGS } from '../../../src/config/settings.ts';
import { SingleNode } from './single-node.ts';

const SETTINGS = ALL_SETTINGS.flatMap(({ section, name, setting }) =>
  setting.unit === 'switch' ? [] : [[section, name, setting.min] as const],
);
/** Other settings that must change too, so that the file stays valid. */
const WITH_THEM: Readonly<Record<string, string>> = {
  segmentBytes: 'log: {segmentBytes: 1048576, preallocateBytes: 65536}\nlimits: {maxBatchBytes: 65536}',
  fetchTimeoutMs: 'timers: {fetchTimeoutMs: 20, fetchMaxWaitMs: 5}',
  maxFetchBytes: 'limits: {maxFetchBytes: 65536, maxBatchBytes: 65536}',
  maxUncommittedBytes: 'limits: {maxUncommittedBytes: 65536, maxBatchBytes: 65536}',
  maxRequestBytes: 'limits: {maxRequestBytes: 131072, maxFetchBytes: 65536, maxBatchBytes: 65536}',
  brokerSessionTimeoutMs: 'timers: {brokerSessionTimeoutMs: 50, brokerHeartbeatIntervalMs: 25}',
};

test.each(SETTINGS)('a controller starts, leads and responds with %s.%s at its minimum of %d', (section, name, min) => {
  const controllers = 'controllers:\n  - {id: 1, dir: d, listeners: {QUORATE: "h:9"}}\n';
  // The lower end of a range follows the upper one.
  const lowerName = section === 'groups' ? name.replace(/^([a-z]+)Max/, '$1Min') : name;
  const lower = `${SETTINGS.some(([, each]) => each === lowerName) ? lowerName : name}: ${min}`;
  const upper = lower.startsWith(name) ? '' : `, ${name}: ${min}`;
  const text = WITH_THEM[name] ?? `${section}: {${lower}${upper}}`;
  const { config } = parseConfig('cluster.yaml', `${controllers}${text}\n`);
  const { timers, limits, log } = config;
  const node = new SingleNode(limits, timers, log);
  node.addBroker(1);
  const topics = [{ name: 't', partitions: 2, replicationFactor: 1, assignments: null, configs: [] }];
  node.run({ kind: 'CreateTopics', validateOnly: false, topics });
  expect(node.run({ kind: 'ListTopics' }).topics.map((topic) => topic.name)).toEqual(['t']);
});
