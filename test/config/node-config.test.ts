import { expect, test } from 'vitest';
import { parseConfig } from '../../src/config/load-config.ts';
import { nodeConfig } from '../../src/config/node-config.ts';

test.each([
  ['127.0.0.13', ['127.0.0.11', 'localhost', '::1']],
  ['127.0.0.1', ['127.0.0.11', '127.0.0.13', '::1']],
  ['localhost', ['127.0.0.11', '127.0.0.13']],
  ['0.0.0.0', []],
])('a node that listens at %s keeps the bootstrap servers that are other nodes', (bound, others) => {
  const lines = [
    'process.roles=controller',
    'node.id=3',
    'log.dirs=/data',
    'controller.listener.names=CONTROLLER',
    `listeners=CONTROLLER://${bound}:9093`,
    'advertised.listeners=CONTROLLER://three:9093',
    'controller.quorum.bootstrap.servers=127.0.0.11:9093,127.0.0.13:9093,localhost:9093,[::1]:9093,three:9093',
  ];
  const { bootstrapServers } = nodeConfig(parseConfig('server.properties', lines.join('\n')).config, null);
  expect(bootstrapServers.map(({ host }) => host)).toEqual(others);
});
