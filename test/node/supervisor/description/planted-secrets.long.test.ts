import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import type { NodeConfig } from '../../../../src/config/config.ts';
import { parseConfig } from '../../../../src/config/load-config.ts';
import { nodeConfig } from '../../../../src/config/node-config.ts';
import { nodeDescriber } from '../../../../src/node/supervisor/description/describe-node.ts';
import { createLogger } from '../../../../src/server/runtime/logger.ts';
import { ownConfigs } from '../../../../src/server/runtime/own-node.ts';
import { createTopics, startKafkaBroker, topic } from '../../../controller/requests.ts';
import { activeWorld } from '../../../controller/world.ts';
import { type PlantedSecret, secretInKey, secretInVariable } from '../../../fixtures/planted-secrets.ts';

const RUNS = { numRuns: 300 };
const CONTROLLER = `process.roles=controller
node.id=1
log.dirs=/data
controller.quorum.voters=1@a:9093
controller.listener.names=CONTROLLER
listeners=CONTROLLER://a:9093
`;

function fileWith({ name, value }: PlantedSecret): string {
  return `${CONTROLLER}${name}=${value}\n`;
}

function configWith(key: PlantedSecret): NodeConfig {
  return nodeConfig(parseConfig('server.properties', fileWith(key), { environment: {}, hostname: 'a' }).config, null);
}

test("no planted secret reaches a node's part of the archive, even if the broker prints it", async () => {
  const property = fc.asyncProperty(secretInKey, secretInVariable, async (key, variable) => {
    vi.stubEnv(variable.name, variable.value);
    const logger = createLogger({ level: 'info', nodeId: 1, destination: { write: () => {} }, pretty: true });
    logger.log('info', 'kafka-broker-started');
    const printed = [key, variable].flatMap(({ name, value, secret }) => [`${name} = ${value}`, value, `'${secret}'`]);
    for (const text of [...printed, 'harmless']) logger.log('info', 'kafka-log', { line: `WARN ${text}` });
    const broker = { properties: Buffer.from(fileWith(key)), dirs: ['/data'] } as const;
    const describe = nodeDescriber({ config: configWith(key), logger, limits: { measured: [] }, broker });
    const shown = JSON.stringify(await describe({ includeLog: true }));
    expect(shown).toContain('WARN harmless');
    for (const { secret } of [key, variable]) expect(shown).not.toContain(secret);
  });
  await fc.assert(property, { ...RUNS, plugins: [fc.afterEach(() => void vi.unstubAllEnvs())] });
});

test("no planted secret in a controller's file reaches DescribeConfigs", async () => {
  const property = fc.property(secretInKey, (key) => {
    expect(JSON.stringify(ownConfigs(configWith(key)))).not.toContain(key.secret);
  });
  await fc.assert(property, RUNS);
});

test.each([
  ['BROKER', ''],
  ['BROKER', '1'],
  ['TOPIC', 't'],
] as const)('no planted secret of the resource %s "%s" reaches DescribeConfigs', async (resourceType, resourceName) => {
  const world = activeWorld();
  startKafkaBroker(world, 1, 25);
  createTopics(world, [topic('t')]);
  const property = fc.property(secretInKey, ({ name, value, secret }) => {
    world.write([{ kind: 'Config', resourceType, resourceName, name, value }]);
    const { reply } = world.run({
      kind: 'DescribeConfigs',
      resources: [{ resourceType, resourceName, names: [name] }],
    });
    expect(reply).toMatchObject({ resources: [{ result: { configs: [{ name, isSensitive: true }] } }] });
    expect(JSON.stringify(reply)).not.toContain(secret);
  });
  await fc.assert(property);
});
