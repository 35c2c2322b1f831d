/** A controller that was upgraded with a setting that it does not obey: it starts, and says so. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { AdminClient } from '../../../src/client/admin-client.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import { createLogger } from '../../../src/server/runtime/logger.ts';
import { startController } from '../../../src/server/runtime/start-controller.ts';
import { run } from '../../cli/run-in-process.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';

const dir = scratchForEachTest();

test('the log and cluster health name the setting, and the controller stores none that it would ignore', async () => {
  const [file, address] = [join(dir, 'server.properties'), `127.0.0.1:${(await freePorts(1))[0]}`];
  const lines = [
    'process.roles=controller',
    'node.id=1',
    `controller.quorum.voters=1@${address}`,
    'controller.listener.names=CONTROLLER',
    `listeners=CONTROLLER://${address}`,
    `log.dirs=${join(dir, 'data')}`,
  ];
  writeFileSync(file, lines.join('\n'));
  const formatted = await run(['storage', 'format', '-t', 'AAAAAAAAQACAAAAAAAAAAQ', '-c', file]);
  expect(formatted.exitCode).toBe(0);
  const logged: string[] = [];
  const destination = { write: (line: string) => void logged.push(line) };
  const logger = createLogger({ level: 'warn', nodeId: 1, destination, pretty: false });
  const host = { hostname: 'host', environment: { KAFKA_OPTS: '-Djava.security.manager' } };
  const controller = await startController({ config: nodeConfig(loadConfig(file, host).config, 1), logger });
  onTestFinished(() => controller.stop('the test has ended'));
  const openAdmin = async (): Promise<AdminClient> => AdminClient.connect({ bootstrap: [address] });
  const command = (...words: string[]) => run([...words, '--bootstrap-controller', address], { openAdmin });

  expect(logged.filter((line) => line.includes('setting-not-obeyed'))).toEqual([
    expect.stringContaining('java.security.manager'),
  ]);

  const config = 'listener.name.controller.ssl.client.auth=required';
  const stored = await command('configs', 'alter', '--broker', '1', '--add-config', config);
  expect(stored.out + stored.err).toContain('controller 1 would not obey a stored');

  const health = await command('cluster', 'health');
  expect(health.out).toContain("controller 1 does not obey a setting: Java's property java.security.manager");
  expect(health.exitCode).toBe(0);
});
