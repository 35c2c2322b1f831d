/** Delegation tokens from Kafka's own tool: brokers accept them, and clients then act as the owner. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { freePorts, quorate } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { KafkaProcesses } from './kafka-processes.ts';

const TOKENS = 'org.apache.kafka.tools.DelegationTokenCommand';
const PLAIN_LOGIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const SCRAM_LOGIN = 'org.apache.kafka.common.security.scram.ScramLoginModule required';
const KEY = 'delegation.token.secret.key=the-same-everywhere';
const SECURED = [
  KEY,
  'listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT',
  'sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256',
  `listener.name.sasl_plaintext.plain.sasl.jaas.config=${PLAIN_LOGIN} user_alice="alice-1" user_bob="bob-1" user_eve="eve-1";`,
  `listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config=${SCRAM_LOGIN};`,
  'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users=User:ANONYMOUS',
];

describe.skipIf(kafkaProblem() !== null)('delegation tokens and a real broker', () => {
  let cluster: KafkaProcesses;
  let server: string;

  beforeAll(async () => {
    cluster = await KafkaProcesses.start(1, [KEY]);
    const [port = 0] = await freePorts(1);
    server = `127.0.0.1:${port}`;
    await cluster.startBroker(101, { listeners: [`SASL_PLAINTEXT://${server}`], properties: SECURED });
  }, 120_000);
  afterAll(async () => await cluster?.destroy());

  const login = (name: string, mechanism: string, config: string): string =>
    cluster.writeFile(
      `${name}.properties`,
      ['security.protocol=SASL_PLAINTEXT', `sasl.mechanism=${mechanism}`, `sasl.jaas.config=${config};`].join('\n'),
    );
  /** Runs Kafka's tool for tokens as a user with a password. */
  const tokens = (user: string, ...args: string[]): Promise<string> => {
    const file = login(user, 'PLAIN', `${PLAIN_LOGIN} username="${user}" password="${user}-1"`);
    return cluster.tool(TOKENS, ['--bootstrap-server', server, '--command-config', file, ...args]);
  };
  const topicsBy = (id: string, hmac: string): Promise<string> => {
    const file = login('token', 'SCRAM-SHA-256', `${SCRAM_LOGIN} username="${id}" password="${hmac}" tokenauth="true"`);
    return cluster.tool('org.apache.kafka.tools.TopicCommand', [
      ...['--bootstrap-server', server, '--command-config', file],
      ...['--list'],
    ]);
  };
  /** The columns of the line that has the token. */
  const rowOf = (printed: string): readonly string[] =>
    (printed.split('\n').find((line) => line.includes('==')) ?? '').trim().split(/\s+/);

  test('a token can be created, used, described, renewed and expired', async () => {
    await cluster.createTopic('orders');
    const [id = '', hmac = '', owner] = rowOf(
      await tokens('alice', '--create', '--max-life-time-period', '-1', '--renewer-principal', 'User:bob'),
    );
    expect([id, hmac, owner]).toEqual([expect.stringMatching(/^[\w-]{22}$/), expect.any(String), 'User:alice']);
    const allow = ['--allow-principal', 'User:alice', '--operation', 'Describe', '--topic', 'orders'];
    await quorate('acls', 'add', ...allow, '--bootstrap-server', cluster.controllers);
    await until(async () => (await topicsBy(id, hmac)).includes('orders'), 'alice, by her token', 60_000);

    expect(rowOf(await tokens('bob', '--describe', '--owner-principal', 'User:alice')).slice(0, 2)).toEqual([id, hmac]);
    expect(await tokens('bob', '--renew', '--renew-time-period', '60000', '--hmac', hmac)).toContain('Completed');
    await expect(tokens('eve', '--renew', '--renew-time-period', '-1', '--hmac', hmac)).rejects.toThrow(
      /OwnerMismatch/,
    );
    const others = ['--create', '--max-life-time-period', '-1', '--owner-principal', 'User:alice'];
    await expect(tokens('eve', ...others)).rejects.toThrow(/DelegationTokenAuthorization/);

    expect(await quorate('tokens', 'list', '--bootstrap-server', cluster.controllers)).toMatch(
      new RegExp(`${id} +User:alice +User:alice +User:bob`),
    );
    expect(await tokens('alice', '--expire', '--expiry-time-period', '-1', '--hmac', hmac)).toContain('Completed');
    await until(
      async () => {
        const refused = await topicsBy(id, hmac).then(
          () => false,
          (error: unknown) => /SaslAuthenticationException/.test(String(error)),
        );
        return refused;
      },
      'the token is gone',
      60_000,
    );
    for (const secret of [hmac, 'the-same-everywhere']) {
      expect(cluster.log('controller-1')).not.toContain(secret);
      expect(await cluster.logOf(1)).not.toContain(secret);
    }
    expect(cluster.events('command-done').filter((line) => line.includes(id))).toHaveLength(3);
  }, 480_000);

  test('the broker and the controllers refuse to create a token for an anonymous client', async () => {
    const create = ['--create', '--max-life-time-period', '-1'];
    const anonymous = cluster.writeFile('anonymous.properties', '');
    await expect(
      cluster.tool(TOKENS, ['--bootstrap-server', cluster.bootstrap, '--command-config', anonymous, ...create]),
    ).rejects.toThrow(/not allowed/i);
    await expect(quorate('tokens', 'create', '--bootstrap-server', cluster.controllers)).rejects.toThrow(/owner/);
  }, 120_000);
});

describe.skipIf(kafkaProblem() !== null)('delegation tokens at the controllers', () => {
  let cluster: KafkaProcesses;

  beforeAll(async () => {
    cluster = await KafkaProcesses.start(1, [
      KEY,
      'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT',
      'sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256',
      'sasl.mechanism.controller.protocol=PLAIN',
      `listener.name.controller.plain.sasl.jaas.config=${PLAIN_LOGIN} username="admin" password="admin-1" user_admin="admin-1";`,
      'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
      'super.users=User:admin;User:alice',
    ]);
  }, 120_000);
  afterAll(async () => await cluster?.destroy());

  test("Kafka's tool can log in with a token until the token is removed", async () => {
    const tokens = (...args: string[]): Promise<string> =>
      quorate('tokens', ...args, '-c', `${cluster.dir}/controller-1.properties`);
    const made: string[] = [];
    await until(
      async () => made.push(await tokens('create', '--owner-principal', 'User:alice', '--json')) > 0,
      'a token',
    );
    const { tokenId, hmac } = JSON.parse(made[0] ?? '');
    const login = `${SCRAM_LOGIN} username="${tokenId}" password="${hmac}" tokenauth="true";`;
    const file = cluster.writeFile(
      'token.properties',
      `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-256\nsasl.jaas.config=${login}\n`,
    );
    const status = (): Promise<string> => {
      const where = ['--bootstrap-controller', cluster.controllers, '--command-config', file];
      return cluster.tool('org.apache.kafka.tools.MetadataQuorumCommand', [...where, 'describe', '--status']);
    };
    expect(await status()).toContain('LeaderId:');
    expect(await tokens('expire', tokenId)).toContain('is removed');
    await expect(status()).rejects.toThrow(/SaslAuthenticationException/);
    expect(cluster.log('controller-1')).not.toContain(hmac);
  }, 120_000);
});
