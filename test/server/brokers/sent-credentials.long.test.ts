/** Which credentials a running controller sends to a broker that has registered. The broker is a mock. */
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ERROR_NUMBERS, succeeded } from '../../../src/base/error.ts';
import type { SaslMechanism } from '../../../src/base/sasl.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import { AdminClient } from '../../../src/client/admin-client.ts';
import type { Address } from '../../../src/config/address.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import { startController } from '../../../src/server/runtime/start-controller.ts';
import { listening, mockBroker } from '../../brokers/mock-broker.ts';
import { run } from '../../cli/run-in-process.ts';
import { kafkaFeatures } from '../../controller/requests.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { heartbeatCommand, registerCommand } from '../../fixtures/records.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { SILENT } from '../runtime/formatted-node.ts';

const CLUSTER_ID = 'AAAAAAAAQACAAAAAAAAAAQ';
const DIRECTORY = 'vPeOCWypqUOSepEvx0cbog' as Uuid;
const PLAIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const SCRAM = 'org.apache.kafka.common.security.scram.ScramLoginModule required';
const VOTER = 'username="voter" password="of-voter"';
const BY_PLAIN = [
  'sasl.mechanism.controller.protocol=PLAIN',
  `listener.name.controller.plain.sasl.jaas.config=${PLAIN} ${VOTER} user_broker="of-broker";`,
];
const AMONG_BROKERS = ['inter.broker.listener.name=INNER', 'sasl.mechanism.inter.broker.protocol=PLAIN'];

const dir = scratchForEachTest();

/** Starts a controller with these lines. The metadata has SCRAM passwords for `voter` and `broker`. */
async function controllerWith(lines: readonly string[]) {
  const [file, address] = [join(dir, 'server.properties'), `127.0.0.1:${(await freePorts(1))[0]}`];
  const usual = [
    ...['process.roles=controller', 'node.id=1', `controller.quorum.voters=1@${address}`],
    ...['controller.listener.names=CONTROLLER', `listeners=CONTROLLER://${address}`, `log.dirs=${join(dir, 'data')}`],
    'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,INNER:SASL_PLAINTEXT',
    'sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256',
  ];
  writeFileSync(file, [...usual, ...lines].join('\n'));
  const users = ['voter', 'broker'].flatMap((name) => [
    '--add-scram',
    `SCRAM-SHA-256=[name=${name},password=of-${name}]`,
  ]);
  expect(await run(['storage', 'format', '-t', CLUSTER_ID, '-c', file, ...users])).toMatchObject({ exitCode: 0 });
  const start = () => startController({ config: nodeConfig(loadConfig(file).config, 1), logger: SILENT });
  let controller = await start();
  onTestFinished(() => controller.stop('the test has ended'));
  return {
    async as(name: string, mechanism: SaslMechanism = 'PLAIN'): Promise<AdminClient> {
      await until(() => controller.isReady(), 'the stored passwords');
      const sasl = { name, password: `of-${name}`, mechanism };
      const admin = await AdminClient.connect({ bootstrap: [address], sasl });
      onTestFinished(() => admin.close());
      return admin;
    },
    async restart(): Promise<void> {
      await controller.stop('the test restarts it');
      controller = await start();
    },
  };
}

function registration(address: Address) {
  const listeners = [{ ...address, name: 'INNER', securityProtocol: 'SASL_PLAINTEXT' } as const];
  const own = { brokerKind: 'kafka', clusterId: CLUSTER_ID, brokerId: 4 } as const;
  return registerCommand({ ...own, listeners, features: kafkaFeatures(40), logDirs: [DIRECTORY] });
}

/** The broker rejects every user. `received` has the first message of each authentication. */
async function register(client: AdminClient) {
  const received = new Set<string>();
  const broker = mockBroker({
    SaslHandshake: () => ({ errorCode: 0, mechanisms: [] }),
    SaslAuthenticate: ({ authBytes }) => {
      received.add(Buffer.from(authBytes).toString().replace(/,r=.*/, '').replaceAll('\0', ' ').trim());
      const errorCode = ERROR_NUMBERS.CLUSTER_AUTHORIZATION_FAILED;
      return { errorCode, errorMessage: null, authBytes: new Uint8Array(), sessionLifetimeMs: 0 };
    },
  });
  const address = await listening(createServer(broker));
  const { brokerEpoch } = await client.execute(registration(address));
  const heartbeat = () => client.execute(heartbeatCommand({ brokerId: 4, brokerEpoch, metadataEndOffset: 2 ** 40 }));
  await heartbeat();
  return { received, address, heartbeat };
}

/** Why the controller's request for the disk space has failed. */
async function failureOf(admin: AdminClient): Promise<string | null | undefined> {
  const space = async () => (await admin.describeBrokers([4])).brokers.map(succeeded)[0]?.diskSpace;
  await until(async () => (await space())?.requestFailed === true, 'the request to the broker');
  return (await space())?.problem;
}

test("a broker gets its own password, and not the voter's", async () => {
  const broker = await (await controllerWith(BY_PLAIN)).as('broker');
  const { received } = await register(broker);
  expect(await failureOf(broker)).toMatch(/this broker's own user, broker\. .*inter\.broker\.listener\.name/);
  expect([...received]).toEqual(['broker of-broker']);
});

test("a broker gets the voter's password if it has authenticated with it", async () => {
  const broker = await (await controllerWith(BY_PLAIN)).as('voter');
  const { received } = await register(broker);
  await failureOf(broker);
  expect([...received]).toEqual(['voter of-voter']);
});

test("a broker gets nothing for a stored password with the voter's name", async () => {
  const broker = await (await controllerWith(BY_PLAIN)).as('voter', 'SCRAM-SHA-256');
  const { received } = await register(broker);
  expect(await failureOf(broker)).toMatch(/does not disclose its own credentials.*inter\.broker\.listener\.name/);
  expect([...received]).toEqual([]);
});

test.each([
  ['broker', []],
  ['voter', ['n,,n=voter']],
])('with SCRAM between the voters, the user %s gets the exchanges %j', async (name, expected) => {
  const controller = await controllerWith([
    'sasl.enabled.mechanisms=SCRAM-SHA-256',
    'sasl.mechanism.controller.protocol=SCRAM-SHA-256',
    `listener.name.controller.scram-sha-256.sasl.jaas.config=${SCRAM} ${VOTER};`,
  ]);
  const broker = await controller.as(name, 'SCRAM-SHA-256');
  const { received } = await register(broker);
  await failureOf(broker);
  expect([...received]).toEqual(expected);
});

test("every broker gets the credentials that the controller's file names for the brokers", async () => {
  const own = `listener.name.inner.plain.sasl.jaas.config=${PLAIN} username="replica" password="of-replica";`;
  const broker = await (await controllerWith([...BY_PLAIN, ...AMONG_BROKERS, own])).as('broker');
  const { received } = await register(broker);
  await failureOf(broker);
  expect([...received]).toEqual(['replica of-replica']);
});

test("the voter's section of a JAAS file does not count as the credentials of the brokers", async () => {
  writeFileSync(join(dir, 'jaas.conf'), `KafkaServer { ${PLAIN} ${VOTER} user_broker="of-broker"; };`);
  vi.stubEnv('KAFKA_OPTS', `-Djava.security.auth.login.config=${join(dir, 'jaas.conf')}`);
  onTestFinished(() => void vi.unstubAllEnvs());
  const controller = await controllerWith(['sasl.mechanism.controller.protocol=PLAIN', ...AMONG_BROKERS]);
  const broker = await controller.as('broker');
  const { received } = await register(broker);
  await failureOf(broker);
  expect([...received]).toEqual(['broker of-broker']);
});

test("a new active controller learns the broker's user from its next heartbeat", async () => {
  const controller = await controllerWith(BY_PLAIN);
  const broker = await controller.as('broker');
  const { received, heartbeat } = await register(broker);
  await failureOf(broker);
  await controller.restart();
  received.clear();
  await heartbeat();
  expect(await failureOf(broker)).toContain("this broker's own user");
  expect([...received]).toEqual(['broker of-broker']);
});

test('another client cannot move the registration of a running broker to its own address', async () => {
  const controller = await controllerWith(BY_PLAIN);
  const [first, second] = [await controller.as('voter'), await controller.as('broker')];
  const { address } = await register(first);
  await expect(second.execute(registration({ ...address, port: address.port + 1 }))).rejects.toMatchObject({
    code: 'DUPLICATE_BROKER_REGISTRATION',
  });
  await expect(first.execute(registration(address))).resolves.toHaveProperty('brokerEpoch');
});
