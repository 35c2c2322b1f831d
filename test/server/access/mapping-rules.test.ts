/** The names that `ssl.principal.mapping.rules` gives, from the file to the principal. */
import { describe, expect, test } from 'vitest';
import type { NodeConfig } from '../../../src/config/config.ts';
import { securityAt } from '../../../src/config/listeners.ts';
import { type LoadedConfig, parseConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import { shadowConfig } from '../../../src/migration/shadow/shadow-config.ts';
import { checkRestrictions } from '../../../src/node/checks/check-restrictions.ts';
import { PURPOSES } from '../../../src/node/checks/purposes.ts';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import { type AccessRules, Principals } from '../../../src/server/access/principals.ts';
import { issue } from '../../net/tls/any-certificate.ts';
import { NODE, ROOT } from '../../net/tls/test-chains.ts';

const KEY = 'ssl.principal.mapping.rules';
const FILE = {
  'process.roles': 'controller',
  'node.id': '1',
  'controller.quorum.voters': '1@host:9093',
  'controller.listener.names': 'CONTROLLER',
  listeners: 'CONTROLLER://:9093',
  'listener.security.protocol.map': 'CONTROLLER:SSL',
  'log.dirs': '/nowhere',
  'ssl.keystore.location': '/node.p12',
  'ssl.truststore.location': '/trust.p12',
  'ssl.client.auth': 'required',
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users': 'User:voter;User:CN=voter,OU=ops',
};

type Values = Readonly<Record<string, string>>;

function load(values: Values, environment: Values = {}): LoadedConfig {
  const lines = Object.entries({ ...FILE, ...values }).map(
    ([key, value]) => `${key}=${value.replaceAll('\\', '\\\\')}`,
  );
  return parseConfig('server.properties', lines.join('\n'), { hostname: 'host', environment });
}

function nodeWith(values: Values): NodeConfig {
  return nodeConfig(load(values).config, null);
}

function nameOf(rules: AccessRules, commonName: string): string | null {
  return new Principals(rules).of(issue({ ...NODE, name: [[['OU', 'ops']], [['CN', commonName]]] }, ROOT)).name;
}

test.each([
  [`RULE:^CN=(?<user>.*?),.*$/\${user}/`, 'alice', 'User:alice'],
  ['RULE:^CN=.*$/$0/L', 'Alice', 'User:cn=alice,ou=ops'],
  ['RULE:.*/guest/', 'alice', 'User:guestguest'],
  ['RULE:(?i)^cn=([a-z&&[^x]]++),.*\\z/a\\/$1/U', 'alice', 'User:A/ALICE'],
  ['RULE:^CN=([^\\p{Punct}]+),.*$/$1/,,DEFAULT', 'a.b', 'User:CN=a.b,OU=ops'],
  ['RULE:^CN=([^,]*),.*$/$1/', 'Doe, Jane', 'User:Doe\\'],
  ['DEFAULT', 'two\nlines', 'User:CN=two\nlines,OU=ops'],
])('the rules %s name %j as Kafka does', (rules, commonName, name) => {
  expect(nameOf(nodeWith({ [KEY]: rules }).security, commonName)).toBe(name);
});

test.each([
  ['takes too many steps', 'RULE:CN=(a+)+b/x/,DEFAULT', 'a'.repeat(60)],
  ['would overflow the stack', 'RULE:((((.|b))))*/x/,DEFAULT', 'a'.repeat(4000)],
  ['depends on the release of Java', 'RULE:CN=(voter)\\b.*/$1/,DEFAULT', 'voteré'],
])('a subject gets no name if its rule %s', (_, rules, commonName) => {
  expect(nameOf(nodeWith({ [KEY]: rules }).security, commonName)).toBeNull();
});

test('rejects even a request that needs no permission if no rule names the certificate, as Kafka does', () => {
  const { security } = nodeWith({ [KEY]: 'RULE:^CN=(alice)$/$1/' });
  const authorizer = new Authorizer(security, () => {}, { acls: { allowsIfNoAcl: true }, anonymous: null });
  const refusalOf = (commonName: string): string | undefined => {
    const certificate = issue({ ...NODE, name: [[['CN', commonName]]] }, ROOT);
    const caller = authorizer.callerOf({ peer: '10.0.0.9:1', certificate, certificateProblem: null });
    return caller.authorizeRequest('Metadata', 'readOnly', null)?.message;
  };
  expect(refusalOf('alice')).toBeUndefined();
  expect(refusalOf('bob')).toContain('this client is rejected: its certificate (CN=bob) matches no principal rule');
});

test('rules from a variable replace those of a Kafka file, and mean what they mean in a cluster.yaml', () => {
  const environment = { QUORATE_SECURITY_PRINCIPAL_RULES: '[{"subject":".*","name":"guest"}]' };
  expect(nameOf(load({ [KEY]: 'DEFAULT' }, environment).config.security, 'alice')).toBe('User:guest');
});

test('rejects a file with a rule that is not supported and that no release has accepted', () => {
  expect(() => load({ [KEY]: 'DEFAULT,RULE:(?x) CN=a/a/' })).toThrow(
    "rule 2, 'RULE:(?x) CN=a/a/', cannot be used: the flag x is not supported",
  );
});

describe.each([
  ['RULE:CN=(?<user>[a-z]+),.*/$<user>/,DEFAULT', 'Java rejects a lone $', 'User:voter'],
  ['RULE:CN=(?<the_user>[a-z]+),.*/$1/,DEFAULT', 'Java knows no such group', 'User:voter'],
  ['', 'has no rule', 'User:CN=voter,OU=ops'],
])('the rules %j, which Kafka cannot use but earlier releases could,', (rules, why, voter) => {
  const values = { [KEY]: rules };

  test('let a controller start, with a warning', () => {
    expect(load(values).warnings).toEqual([expect.stringContaining(why)]);
    expect(checkRestrictions(nodeWith(values), PURPOSES.start)).toEqual([]);
    expect(checkRestrictions(nodeWith(values), PURPOSES.restart)).toEqual([]);
  });

  test('give a name only to those who may vote', () => {
    expect(nameOf(nodeWith(values).security, 'voter')).toBe(voter);
    expect(nameOf(nodeWith(values).security, 'alice')).toBeNull();
  });

  test.each(['validate', 'doctor', 'adopt'] as const)('are refused by %s', (purpose) => {
    expect(checkRestrictions(nodeWith(values), PURPOSES[purpose])).toEqual([
      { check: 'settings', status: 'problem', message: expect.stringContaining(why) },
    ]);
  });

  test('are refused by a shadow', () => {
    const address = { host: 'localhost', port: 1 };
    expect(() => shadowConfig(nodeWith(values), { listen: address, http: address, clusterId: null })).toThrow(why);
  });
});

describe('with a second listener', () => {
  const TWO = {
    'controller.listener.names': 'CONTROLLER,PARTNER',
    listeners: 'CONTROLLER://:9093,PARTNER://host:9094',
    'listener.security.protocol.map': 'CONTROLLER:SSL,PARTNER:SSL',
  };
  const FIRST = `listener.name.controller.${KEY}`;
  const SECOND = `listener.name.partner.${KEY}`;
  const named = (name: string): string => `RULE:^.*$/${name}/`;

  function namesAtPorts(values: Values): readonly (string | null)[] {
    const { ports, security } = nodeWith({ ...TWO, ...values });
    return ports.map(({ names }) => nameOf(securityAt(security, names), 'voter'));
  }

  test.each([
    [{ [KEY]: named('all') }, ['User:all', 'User:all']],
    [{ [KEY]: named('all'), [SECOND]: named('second') }, ['User:all', 'User:second']],
    [{ [KEY]: named('all'), [FIRST]: named('first') }, ['User:first', 'User:all']],
    [{ [FIRST]: named('first') }, ['User:first', 'User:CN=voter,OU=ops']],
  ])('each listener takes its own key before the common one: %j', (values, names) => {
    expect(namesAtPorts(values)).toEqual(names);
  });

  test.each(['', 'no rule', 'RULE:(?x)a/a/,DEFAULT', 'RULE:CN=(?<a>voter).*/$<a>/'])(
    'a controller starts with the rules %j there, but they give no name, and the checks refuse them',
    (rules) => {
      expect(namesAtPorts({ [SECOND]: rules })).toEqual(['User:CN=voter,OU=ops', null]);
      expect(load({ ...TWO, [SECOND]: rules }).warnings).toEqual([expect.stringContaining(SECOND)]);
      expect(checkRestrictions(nodeWith({ ...TWO, [SECOND]: rules }), PURPOSES.adopt)).toMatchObject([
        { status: 'problem', message: expect.stringContaining(SECOND) },
      ]);
    },
  );
});
