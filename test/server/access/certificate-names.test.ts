/** No holder of a certificate gets the name of another one. */
import { expect, test } from 'vitest';
import { parseConfig } from '../../../src/config/load-config.ts';
import { encode } from '../../../src/net/tls/der.ts';
import { type AccessRules, Principals } from '../../../src/server/access/principals.ts';
import { type Content, extension, issue, oid, sequence } from '../../net/tls/any-certificate.ts';
import { NODE, ROOT } from '../../net/tls/test-chains.ts';

const HOST = { hostname: 'host', environment: {} };
const ROLES = { controller: [], broker: [], admin: [], readOnly: [] };

function kafkaFile(rules: string): AccessRules {
  const lines = [
    'process.roles=controller',
    'node.id=1',
    'controller.quorum.voters=1@host:9093',
    'controller.listener.names=CONTROLLER',
    'listeners=CONTROLLER://:9093',
    'listener.security.protocol.map=CONTROLLER:SSL',
    'log.dirs=/nowhere',
    'ssl.keystore.location=/node.p12',
    'ssl.truststore.location=/trust.p12',
    'ssl.client.auth=required',
    `ssl.principal.mapping.rules=${rules}`,
    'super.users=User:admin;User:CN=admin',
  ];
  return parseConfig('server.properties', lines.join('\n'), HOST).config.security;
}

function clusterYaml(subject?: string): AccessRules {
  const principalRules = subject === undefined ? [] : [{ subject, name: '$1' }];
  return { roles: ROLES, principalRules, superUsers: ['User:admin', 'User:CN=admin'] };
}

function isSuper(rules: AccessRules, content: Partial<Content>): boolean {
  return new Principals(rules).of(issue({ ...NODE, ...content }, ROOT)).isSuper;
}

function commonName(tag: number, bytes: Buffer): Partial<Content> {
  return { subjectBytes: sequence(encode(0x31, sequence(oid('2.5.4.3'), encode(tag, bytes)))) };
}

const ADMIN: Partial<Content> = { name: [[['CN', 'admin']]] };
const AS_TEXT = extension('1.3.6.1.4.1.99999.3', encode(0x16, Buffer.from(`\n${issue({ ...NODE, ...ADMIN })}`)));
const BMP = commonName(0x1e, Buffer.from('\0a\0d\0m\0i\0n'));
const UNIVERSAL = commonName(0x1c, Buffer.from('admin'.replace(/./g, '\0\0\0$&')));
const LAST_NAME = '.*CN=([a-z]*).*';

test.each<[string, AccessRules]>([
  ['a Kafka file', kafkaFile('DEFAULT')],
  ['a Kafka file with a rule', kafkaFile(`RULE:${LAST_NAME}/$1/`)],
  ['a cluster.yaml', clusterYaml()],
  ['a cluster.yaml with a rule', clusterYaml(LAST_NAME)],
])('with %s, only the administrator is a super user', (_, rules) => {
  expect(isSuper(rules, ADMIN)).toBe(true);
  expect(isSuper(rules, { extensions: [AS_TEXT] })).toBe(false);
  expect(isSuper(rules, { name: [[['CN', '\ufeffadmin']]] })).toBe(false);
  expect(isSuper(rules, { name: [[['OU', 'CN=admin']], [['CN', 'bob']]] })).toBe(false);
  expect(isSuper(rules, { name: [[['email', 'CN=admin@example.com']], [['CN', 'bob']]] })).toBe(false);
});

test.each([BMP, UNIVERSAL])('only a cluster.yaml decodes a name with wide characters (sample %#)', (content) => {
  expect(isSuper(kafkaFile('DEFAULT'), content)).toBe(false);
  expect(isSuper(clusterYaml(), content)).toBe(true);
  expect(isSuper(clusterYaml('(.*)'), content)).toBe(true);
});

test('only a cluster.yaml knows attributes by the names that OpenSSL gives them', () => {
  const content: Partial<Content> = { name: [[['OU', 'YQ==']], [['email', 'admin@example.com']]] };
  expect(isSuper(kafkaFile('RULE:emailAddress=(.*)@.*/$1/'), content)).toBe(false);
  expect(isSuper(clusterYaml('emailAddress=(.*)@.*'), content)).toBe(true);
});
