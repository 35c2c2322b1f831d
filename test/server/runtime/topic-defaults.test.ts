/** The defaults for topics in a controller's own server.properties. */
import { expect, test } from 'vitest';
import { parseConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import { defaultTopicConfigs } from '../../../src/controller/configs/describe-configs.ts';
import { topicConfigConflict } from '../../../src/controller/configs/topic-conflicts.ts';
import { driverOptions } from '../../../src/server/runtime/driver-options.ts';
import { changeSettings, worldOf } from '../../controller/requests.ts';

const FILE = `process.roles=controller
node.id=1
controller.quorum.voters=1@host:9093
controller.listener.names=CONTROLLER
listeners=CONTROLLER://:9093
log.dirs=/nowhere
`;

/** `lines` are separated by spaces. */
function worldWith(lines: string): ReturnType<typeof worldOf> {
  const text = FILE + lines.replaceAll(' ', '\n');
  const { config } = parseConfig('server.properties', text, { hostname: 'host', environment: {} });
  const { topicDefaults = new Map() } = driverOptions(nodeConfig(config, null));
  return worldOf('kafka', { topicDefaults });
}

test.each([
  ['log.retention.hours=1', 'retention.ms', '3600000'],
  ['log.retention.hours=-1', 'retention.ms', '-1'],
  ['log.retention.hours=1 log.retention.minutes=2', 'retention.ms', '120000'],
  ['log.retention.ms=5 log.retention.minutes=2', 'retention.ms', '5'],
  ['log.roll.hours=2', 'segment.ms', '7200000'],
  ['log.roll.jitter.hours=1', 'segment.jitter.ms', '3600000'],
  ['log.flush.scheduler.interval.ms=900', 'flush.ms', '900'],
  ['log.cleanup.policy=compact', 'cleanup.policy', 'compact'],
  ['message.max.bytes=2000000', 'max.message.bytes', '2000000'],
])('with %s, a new topic is said to have %s=%s', (lines, name, value) => {
  const source = 'STATIC_BROKER_CONFIG';
  expect(defaultTopicConfigs(worldWith(lines))).toContainEqual(expect.objectContaining({ name, value, source }));
});

test.each(['log.retention.hours=7d', 'log.retention.ms=soon'])('leaves out %s, which brokers reject', (line) => {
  const unchanged = { name: 'retention.ms', value: '604800000', source: 'DEFAULT_CONFIG' };
  expect(defaultTopicConfigs(worldWith(line))).toContainEqual(expect.objectContaining(unchanged));
});

test('prefers a value that is stored for all brokers', () => {
  const world = worldWith('log.retention.hours=1');
  changeSettings(world, { resourceType: 'BROKER', resourceName: '' }, { 'log.retention.ms': '7000' });
  expect(defaultTopicConfigs(world)).toContainEqual(expect.objectContaining({ name: 'retention.ms', value: '7000' }));
});

test("checks a topic's configs against them", () => {
  const { state, options } = worldWith('log.cleaner.max.compaction.lag.ms=1000');
  const changes = [{ name: 'min.compaction.lag.ms', value: '2000' }];
  expect(topicConfigConflict({ state, options, fileDefaults: null }, new Map(), changes)?.code).toBe('INVALID_CONFIG');
});
