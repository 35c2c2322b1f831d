import { expect, test } from 'vitest';
import { type LoadedConfig, parseConfig } from '../../src/config/load-config.ts';

const NODE = [
  'node.id=1',
  'controller.quorum.voters=1@c1:9093',
  'controller.listener.names=CONTROLLER',
  'log.dirs=/nowhere',
];
const CONTROLLER = ['process.roles=controller', 'listeners=CONTROLLER://:9093'];
const COMBINED = ['process.roles=broker,controller', 'listeners=PLAINTEXT://:9092,CONTROLLER://:9093'];

function read(lines: readonly string[], roles = CONTROLLER): LoadedConfig {
  return parseConfig('server.properties', [...NODE, ...roles, ...lines].join('\n'), {
    hostname: 'c1',
    environment: {},
  });
}

test.each([[CONTROLLER], [COMBINED]])('reads every limit without a warning from a file with %s', (roles) => {
  const values = {
    'max.connections.per.ip': '0',
    'max.connections.per.ip.overrides': 'tools:5, ::1:7,',
    'max.connections': '100',
    'max.connection.creation.rate': '10',
    'connections.max.idle.ms': '-1',
    'sasl.server.max.receive.size': '1000',
    'listener.name.controller.max.connections': '50',
    'listener.name.controller.max.connection.creation.rate': '5',
    'listener.name.controller.sasl.server.max.receive.size': '500',
  };
  const { config, warnings } = read(
    Object.entries(values).map((entry) => entry.join('=')),
    roles,
  );
  expect(config.connectionLimits).toEqual({ values, ignored: [] });
  expect(warnings).toEqual([]);
});

test.each([
  ['max.connections=many', /is 'many', which is not used/],
  ['max.connections=-1', /is '-1', which is not used/],
  ['max.connections.per.ip=0', /0 only together with max.connections.per.ip.overrides/],
  ['max.connections.per.ip.overrides=a:1,b,10.0.0.0/8:1', /has 'b,10.0.0.0\/8:1', which is not used/],
])('only warns of %s, with which earlier releases have started', (line, warning) => {
  expect(read([line]).warnings).toEqual([expect.stringMatching(warning)]);
});

test('passes on the ignored keys, also those that the file does not set', () => {
  const { config } = read(['max.connections=1', 'quorate.ignored.keys=max.connections,connection_creation_rate']);
  expect(config.connectionLimits).toEqual({ values: {}, ignored: ['max.connections', 'connection_creation_rate'] });
  expect(read([]).config.connectionLimits).toBeUndefined();
});
