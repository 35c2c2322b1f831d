import { rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import { createLogger } from '../../../src/server/runtime/logger.ts';
import { ownConfigs, ownNode } from '../../../src/server/runtime/own-node.ts';
import { formattedNode } from './formatted-node.ts';

test("a controller describes its configuration under Kafka's names and obeys the log level", () => {
  const { dir, config } = formattedNode([9093], {
    yaml: 'defaults:\n  partitions: 3\n  minInsyncReplicas: 1\ntimers:\n  leader.imbalance.check.interval.seconds: 60\n',
  });
  const lines: string[] = [];
  const logger = createLogger({
    level: 'info',
    nodeId: 1,
    destination: { write: (line) => lines.push(line) },
    pretty: false,
  });
  const node = ownNode(config, logger);
  rmSync(dir, { recursive: true });
  expect(node.configs).toEqual(
    expect.arrayContaining([
      { name: 'node.id', value: '1', isDefault: false },
      { name: 'num.partitions', value: '3', isDefault: false },
      { name: 'min.insync.replicas', value: '1', isDefault: true },
      { name: 'delete.topic.enable', value: 'true', isDefault: true },
      { name: 'leader.imbalance.check.interval.seconds', value: '60', isDefault: false },
    ]),
  );
  logger.log('debug', 'process-started');
  node.setLogLevel('debug');
  expect(node.logLevel()).toBe('debug');
  logger.log('debug', 'process-stopped');
  expect(lines.map((line) => JSON.parse(line).event)).toEqual(['process-stopped']);
  node.setLogLevel(null);
  expect(node.logLevel()).toBe('info');
});

test("describes exactly Kafka's keys of a Kafka file as set, without secrets and the keys of plug-ins", () => {
  const shown = [
    'process.roles=controller',
    'node.id=1',
    'log.dirs=/a,/b',
    'listeners=C://0.0.0.0:9090',
    'controller.listener.names=C',
    'controller.quorum.voters=1@host:9090',
    'min.insync.replicas=1',
    'num.io.threads=4',
  ];
  const others = ['ssl.key.password=x', 'plugin.login=x', 'quorate.defaults.partitions=3'];
  const configs = ownConfigs(nodeConfig(parseConfig('c.properties', [...shown, ...others].join('\n')).config, 1));
  expect(configs.filter(({ isDefault }) => !isDefault).map(({ name, value }) => `${name}=${value}`)).toEqual(shown);
  expect(configs).toContainEqual({ name: 'num.partitions', value: '3', isDefault: true });
});
