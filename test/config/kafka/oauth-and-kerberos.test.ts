/** Files of nodes whose clients, or whose brokers among each other, log in by OAuth or Kerberos. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { missingLoginWarning, readInterBrokerLogin } from '../../../src/config/kafka/kafka-broker-login.ts';
import { openKafkaFile } from '../../../src/config/kafka/kafka-input.ts';
import { parseConfig } from '../../../src/config/load-config.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';

const dir = scratchForEachTest();
const FILE = '/etc/server.properties';
const HOST = { hostname: 'h', environment: {} };
const PLAIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const SCRAM = 'org.apache.kafka.common.security.scram.ScramLoginModule required';
const HANDLER = 'sasl.server.callback.handler.class';
const NODE = [
  'process.roles=broker,controller',
  'node.id=1',
  'controller.quorum.voters=1@127.0.0.1:9093',
  'listeners=CLIENTS://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093,INNER://127.0.0.1:9094',
  'controller.listener.names=CONTROLLER',
  'inter.broker.listener.name=INNER',
  'log.dirs=/var/lib/kafka',
  'listener.security.protocol.map=CLIENTS:SASL_PLAINTEXT,INNER:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT',
  'sasl.enabled.mechanisms=GSSAPI,OAUTHBEARER,PLAIN',
  'sasl.mechanism.controller.protocol=PLAIN',
  'sasl.kerberos.service.name=kafka',
  'sasl.kerberos.principal.to.local.rules=RULE:[1:$1@$0](.*@EXAMPLE.TEST)s/@.*//,DEFAULT',
];
const AT_CONTROLLERS = `listener.name.controller.plain.sasl.jaas.config=${PLAIN} username="node" password="n" user_node="n";`;

const textOf = (lines: readonly string[]): string => [...NODE, AT_CONTROLLERS, ...lines].join('\n');
const load = (...lines: string[]) => parseConfig(FILE, textOf(lines), HOST);

describe('the controller', () => {
  test('accepts only passwords, and says that this concerns its own listener', () => {
    const { config, warnings } = load();
    expect(config.security.listeners.QUORATE.sasl?.mechanisms).toEqual(['PLAIN']);
    expect(warnings).toEqual([expect.stringContaining('GSSAPI, OAUTHBEARER is ignored at the listener CONTROLLER')]);
  });

  test.each([
    'principal.builder.class=io.strimzi.kafka.oauth.server.OAuthKafkaPrincipalBuilder',
    `listener.name.controller.oauthbearer.${HANDLER}=com.example.Tokens`,
    `listener.name.controller.gssapi.${HANDLER}=com.example.Tickets`,
    `${HANDLER}=org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler`,
    `listener.name.clients.plain.${HANDLER}=io.strimzi.kafka.oauth.server.plain.JaasServerOauthOverPlainValidatorCallbackHandler`,
  ])('accepts %s', (line) => {
    expect(() => load(line)).not.toThrow();
  });

  test.each([
    `listener.name.controller.plain.${HANDLER}=io.strimzi.kafka.oauth.server.plain.JaasServerOauthOverPlainValidatorCallbackHandler`,
    `listener.name.controller.scram-sha-512.${HANDLER}=com.example.Users`,
    'authorizer.class.name=io.strimzi.kafka.oauth.server.authorizer.KeycloakAuthorizer',
  ])('rejects %s', (line) => {
    expect(() => load(line)).toThrow('Quorate runs no Java');
  });

  test.each([
    ['OAUTHBEARER', "is 'OAUTHBEARER'"],
    ['', 'is not given, which means GSSAPI'],
  ])('rejects the mechanism "%s" for the login of the nodes, and names those that work', (mechanism, what) => {
    expect(() => load(`sasl.mechanism.controller.protocol=${mechanism}`)).toThrow(
      `sasl.mechanism.controller.protocol: ${what}; allowed: PLAIN (only the brokers' listeners`,
    );
  });

  test('reads a JAAS file in which the path of a keytab has a property of Java', () => {
    const kerberos = `com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true keyTab="\${user.home}/k";`;
    const jaas = join(dir, 'jaas.conf');
    writeFileSync(jaas, `KafkaServer { ${kerberos} ${PLAIN} username="node" password="n" user_node="n"; };`);
    const environment = { KAFKA_OPTS: `-Djava.security.auth.login.config=${jaas}` };
    const { config } = parseConfig(FILE, NODE.join('\n'), { ...HOST, environment });
    expect(config.security.listeners.QUORATE.sasl?.controller?.name).toBe('node');
  });
});

describe('the login at brokers that use Kerberos among each other', () => {
  const login = (...lines: string[]) => readInterBrokerLogin(FILE, textOf(lines), HOST);
  const warning = (...lines: string[]) => missingLoginWarning(openKafkaFile({ name: FILE, text: textOf(lines) }, HOST));
  const AT_CLIENTS = `listener.name.clients.plain.sasl.jaas.config=${PLAIN} username="a" password="1";`;

  test('is a user of their own listener, before one of another listener', () => {
    const own = [
      'listener.name.inner.sasl.enabled.mechanisms=GSSAPI,SCRAM-SHA-512',
      `listener.name.inner.scram-sha-512.sasl.jaas.config=${SCRAM} username="b" password="2";`,
    ];
    expect(login(AT_CLIENTS, ...own)).toMatchObject({ listener: 'INNER', sasl: { name: 'b' } });
    expect(login(AT_CLIENTS)).toMatchObject({ listener: 'CLIENTS', sasl: { mechanism: 'PLAIN', name: 'a' } });
    expect(warning(AT_CLIENTS)).toBeNull();
  });

  test('skips an entry that only the broker can read', () => {
    const vault = ['config.providers=vault', 'config.providers.vault.class=com.example.Vault'];
    const hidden = `listener.name.inner.plain.sasl.jaas.config=\${vault:kafka:jaas}`;
    expect(login(AT_CLIENTS, ...vault, hidden)?.listener).toBe('CLIENTS');
  });

  test('is missing without a user, and the messages say how to add one', () => {
    const way = /inter\.broker\.protocol: is not given, which means GSSAPI, .* with username and password/;
    expect(() => login()).toThrow(way);
    expect(warning()).toMatch(way);
  });
});
