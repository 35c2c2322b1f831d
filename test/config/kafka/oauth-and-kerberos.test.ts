/** Files of nodes whose clients, or whose brokers among each other, log in by OAuth or Kerberos. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { missingLoginWarning, readInterBrokerLogin } from '../../../src/config/kafka/kafka-broker-login.ts';
import { openKafkaFile } from '../../../src/config/kafka/kafka-input.ts';
import { parseConfig } from '../../../src/config/load-config.ts';
import { nodeConfig, ownLogin } from '../../../src/config/node-config.ts';
import { relayOptions } from '../../../src/node/supervisor/broker/leader-search.ts';
import { loginServices } from '../../../src/server/runtime/java-logins.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';

const dir = scratchForEachTest();
const FILE = '/etc/server.properties';
const HOST = { hostname: 'h', environment: {} };
const PLAIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const SCRAM = 'org.apache.kafka.common.security.scram.ScramLoginModule required';
const KERBEROS = 'com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true;';
const OAUTH = 'org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required clientSecret="xyzzy";';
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
  test('ignores a mechanism that has no login module for its listener, and says so', () => {
    const { config, warnings } = load();
    expect(config.security.listeners.QUORATE.sasl?.mechanisms).toEqual(['PLAIN']);
    expect(warnings).toEqual(
      ['GSSAPI', 'OAUTHBEARER'].map((name) => expect.stringContaining(`${name} is ignored at the listener CONTROLLER`)),
    );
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

  const nodeWith = (...lines: string[]) => nodeConfig(load(...lines).config, null);
  const javaOf = (...lines: string[]) => nodeWith(...lines).security.listeners.QUORATE.sasl?.java;
  const TICKETS = `listener.name.controller.gssapi.sasl.jaas.config=${KERBEROS}`;
  const TOKENS = `listener.name.controller.oauthbearer.sasl.jaas.config=${OAUTH}`;

  test.each([
    ['OAUTHBEARER', 'OAUTHBEARER'],
    ['', 'GSSAPI'],
  ])('logs in by Java if the mechanism of the nodes is "%s", and needs its module', (written, mechanism) => {
    const line = `sasl.mechanism.controller.protocol=${written}`;
    const node = nodeWith(line, TICKETS, TOKENS);
    expect(ownLogin(node)).toMatchObject({ mechanism, listener: 'CONTROLLER' });
    expect(loginServices(node)).toContainEqual(expect.objectContaining({ mechanism }));
    expect(JSON.stringify([node, ownLogin(node)])).not.toContain('xyzzy');
    expect(() => load(line)).toThrow(`names no login module for ${mechanism}`);
  });

  test('needs no JVM for its start while the nodes use a password', () => {
    expect(javaOf(TICKETS)).toMatchObject({ mechanisms: ['GSSAPI'], ofNodes: null });
    expect(loginServices(nodeWith(TICKETS, 'sasl.client.callback.handler.class=com.example.Tickets'))).toEqual([]);
  });

  test('accepts tokens beside passwords only if a handler checks them', () => {
    expect(javaOf(TOKENS)).toBeUndefined();
    expect(javaOf(TOKENS, `listener.name.controller.oauthbearer.${HANDLER}=a.B`)?.mechanisms).toEqual(['OAUTHBEARER']);
  });

  test('leaves all passwords to a handler, unless its key is ignored', () => {
    const key = `listener.name.controller.plain.${HANDLER}`;
    const { sasl } = nodeWith(`${key}=a.B`).security.listeners.QUORATE;
    expect(sasl).toMatchObject({ mechanisms: [], users: [], java: { mechanisms: ['PLAIN'], ofNodes: 'PLAIN' } });
    expect(javaOf(`${key}=a.B`, `quorate.ignored.keys=${key}`)).toBeUndefined();
  });

  test("limits sessions by the key of a mechanism, or else by the listener's", () => {
    const limits = ['plain.connections.max.reauth.ms=5', 'connections.max.reauth.ms=7'];
    const { config, warnings } = load(TICKETS, ...limits.map((line) => `listener.name.controller.${line}`));
    expect(config.security.listeners.QUORATE.sasl?.maxReauthMs).toMatchObject({ PLAIN: 5, GSSAPI: 7 });
    expect(warnings.join()).not.toContain('reauth');
  });

  test('gives a broker with Kerberos a relay at the host of its tickets', () => {
    const at = ['controller.quorum.voters=1@localhost:9093', 'listeners=INNER://:9094,CONTROLLER://localhost:9093'];
    expect(relayOptions(nodeWith(...at, TICKETS, 'sasl.mechanism.controller.protocol=GSSAPI')).host).toBe('localhost');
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

  const OWN_USER = [
    'listener.name.inner.sasl.enabled.mechanisms=GSSAPI,SCRAM-SHA-512',
    `listener.name.inner.scram-sha-512.sasl.jaas.config=${SCRAM} username="b" password="2";`,
  ];
  const MODULE = `listener.name.inner.gssapi.sasl.jaas.config=${KERBEROS}`;

  test('is their own ticket, and no password that the broker never sends', () => {
    expect(login(MODULE, AT_CLIENTS, ...OWN_USER)?.sasl).toMatchObject({ mechanism: 'GSSAPI', listener: 'INNER' });
    expect(warning(MODULE)).toBeNull();
    expect(() => login(AT_CLIENTS)).toThrow('names no login module');
  });

  test('is a user of their listener for a controller without a broker, which may have no Java', () => {
    expect(login('process.roles=controller', MODULE, ...OWN_USER)?.sasl).toMatchObject({ name: 'b' });
  });

  test('is missing without a login module, and the messages say how to add one', () => {
    const way =
      /inter\.broker\.protocol: is not given, which means GSSAPI, .*inner\.gssapi\.sasl\.jaas\.config names no login module/;
    expect(() => login()).toThrow(way);
    expect(warning()).toMatch(way);
  });
});
