/** What the check before a restart says while the node still runs release 0.9.0. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { SecurityProtocol } from '../../../../src/metadata/records.ts';
import type { Acl } from '../../../../src/metadata/security/security-records.ts';
import { loadConfiguration, nodeOf } from '../../../../src/node/configured-node.ts';
import { readSetup } from '../../../../src/node/supervisor/restart/comparison/read-setup.ts';
import { upgradeObjections } from '../../../../src/node/supervisor/restart/comparison/upgrade-rules.ts';
import type { BrokerDescription } from '../../../../src/schema/commands/commands.ts';
import { allow } from '../../../controller/access/clients.ts';
import { kafkaFeatures } from '../../../controller/requests.ts';
import { freePorts } from '../../../e2e/cluster.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';
import { TestCertificates } from '../../../net/tls/test-certificates.ts';

const PLAIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const OPEN_PORT = 'quorate.http.listener=:9190';
const PASSWORDS = [
  'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,INNER:SASL_PLAINTEXT',
  'sasl.enabled.mechanisms=PLAIN',
  'sasl.mechanism.controller.protocol=PLAIN',
  `listener.name.controller.plain.sasl.jaas.config=${PLAIN} username="voter" password="a" user_broker="b";`,
];
const ACLS = [
  ...PASSWORDS,
  'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users=User:voter;User:broker',
];
const AMONG_BROKERS = [
  'inter.broker.listener.name=INNER',
  'sasl.mechanism.inter.broker.protocol=PLAIN',
  `listener.name.inner.plain.sasl.jaas.config=${PLAIN} username="broker" password="b";`,
];
const WITH_KERBEROS = [
  'process.roles=broker,controller',
  'listeners=CONTROLLER://127.0.0.1:9093,INNER://127.0.0.1:9092',
  'listener.security.protocol.map=CONTROLLER:PLAINTEXT,INNER:SASL_PLAINTEXT',
  'inter.broker.listener.name=INNER',
  'listener.name.inner.gssapi.sasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule required;',
];
const [REFUSED, WARNED] = [['risky inter.broker.listener.name'], ['warning inter.broker.listener.name']];
const WITH_SASL = { protocols: ['SASL_PLAINTEXT'] } as const;
const BY_ACL = { ...WITH_SASL, acls: [allow('CLUSTER_ACTION', null)] } as const;

interface Cluster {
  readonly protocols?: readonly SecurityProtocol[];
  readonly acls?: readonly Acl[];
  readonly requestFailed?: boolean;
  readonly isUpgraded?: boolean;
}

const dir = scratchForEachTest();

async function objections(lines: readonly string[], cluster: Cluster): Promise<readonly string[]> {
  const { protocols = ['PLAINTEXT'], acls = [], requestFailed = false, isUpgraded = false } = cluster;
  const config = join(dir, 'server.properties');
  const usual = ['process.roles=controller', 'node.id=1', 'controller.quorum.voters=1@127.0.0.1:9093'];
  const own = ['controller.listener.names=CONTROLLER', 'listeners=CONTROLLER://127.0.0.1:9093', `log.dirs=${dir}/data`];
  writeFileSync(config, [...usual, ...own, ...lines].join('\n'));
  const node = nodeOf(loadConfiguration({ config }), null);
  const setup = readSetup(node, Date.now());
  const { isClosedByDefault: _, ...released } = setup;
  const [port] = await freePorts(1);
  const listeners = protocols.map((securityProtocol, at) => {
    return { name: at === 0 ? 'INNER' : 'CLIENTS', host: '127.0.0.1', port, securityProtocol };
  });
  const broker = { brokerId: 4, fenced: false, features: kafkaFeatures(), listeners, diskSpace: { requestFailed } };
  const found = await upgradeObjections(isUpgraded ? setup : released, setup, node.controller, {
    brokers: async () => [broker as unknown as BrokerDescription],
    acls: async () => acls,
  });
  return found.map(({ kind, key }) => `${kind} ${key}`);
}

test.each<[string, readonly string[], Cluster, readonly string[]]>([
  ['a console that other machines use without a login', [OPEN_PORT], {}, ['risky quorate.console.allowAnonymous']],
  [
    'a console that reads through a listener that is weaker than that of the clients',
    ['quorate.http.listener=127.0.0.1:9190'],
    { protocols: ['PLAINTEXT', 'SSL'] },
    ['risky ssl.client.auth'],
  ],
  ['brokers that are no super users', ACLS, BY_ACL, REFUSED],
  ['a super user whose password is not in the file', [...ACLS, 'super.users=User:voter;User:x'], WITH_SASL, REFUSED],
  ['brokers that are super users with a password in the file', ACLS, WITH_SASL, WARNED],
  [
    'an operator without a permission on topics',
    ACLS,
    { acls: [allow('ALTER', null)] },
    ['risky authorizer.class.name'],
  ],
  [
    'a combined node with Kerberos and a password',
    [...WITH_KERBEROS, 'sasl.enabled.mechanisms=GSSAPI,PLAIN', ...AMONG_BROKERS.slice(2)],
    WITH_SASL,
    ['warning sasl.mechanism.inter.broker.protocol'],
  ],
  ['passwords without ACLs', PASSWORDS, WITH_SASL, WARNED],
])('objects to the upgrade of %s, and to no later restart', async (_, lines, cluster, expected) => {
  expect(await objections(lines, cluster)).toEqual(expected);
  expect(await objections(lines, { ...cluster, isUpgraded: true })).toEqual([]);
});

test.each<[string, readonly string[], Cluster]>([
  ['a node without an HTTP port', [], { protocols: ['PLAINTEXT', 'SSL'] }],
  ['a console on the loopback', ['quorate.http.listener=127.0.0.1:9190'], {}],
  ['a console that the file opens', [OPEN_PORT, 'quorate.console.allowAnonymous=true'], {}],
  ['a console with passwords', [OPEN_PORT, ...PASSWORDS], {}],
  ["a controller that has the brokers' credentials", [...ACLS, ...AMONG_BROKERS], BY_ACL],
  ['brokers with an open listener', ACLS, { ...BY_ACL, protocols: ['SASL_PLAINTEXT', 'PLAINTEXT'] }],
  ['an operator who may describe topics', ACLS, { acls: [allow('ALTER', null), allow('DESCRIBE', '*')] }],
  ['a combined node with only Kerberos', WITH_KERBEROS, WITH_SASL],
  ['brokers that reject the controller already', ACLS, { ...BY_ACL, requestFailed: true }],
])('has nothing against the upgrade of %s', async (_, lines, cluster) => {
  expect(await objections(lines, cluster)).toEqual([]);
});

test.each([
  ['TLS_RSA_WITH_AES_256_GCM_SHA384', ['risky ssl.cipher.suites']],
  ['TLS_RSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384', []],
])('to the upgrade of a node with the cipher suites %s, it objects %j', async (suites, expected) => {
  const certificates = await TestCertificates.create();
  onTestFinished(() => certificates.remove());
  const { key, certificate } = await certificates.issue('controller-1');
  const lines = [
    ...['listener.security.protocol.map=CONTROLLER:SSL', `ssl.cipher.suites=${suites}`],
    ...['ssl.keystore.type=PEM', `ssl.keystore.location=${certificates.write('node.pem', key + certificate)}`],
    ...['ssl.truststore.type=PEM', `ssl.truststore.location=${certificates.path('ca.crt')}`],
  ];
  expect(await objections(lines, {})).toEqual(expected);
});
