// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are placeholders of Kafka's files
/** Kafka's rules for the file of a node, and what earlier releases made of such files. */
import { generateKeyPairSync } from 'node:crypto';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { HostEnvironment } from '../../../src/config/host-environment.ts';
import { loadKafkaBroker } from '../../../src/config/kafka/kafka-broker.ts';
import { loadInterBrokerLogin } from '../../../src/config/kafka/kafka-broker-login.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import { withoutSecrets } from '../../../src/config/shown-settings.ts';
import { KnownUsers } from '../../../src/net/sasl/known-users.ts';
import { plainMessage } from '../../../src/net/sasl/plain-exchange.ts';
import { brokerValues } from '../broker-values.ts';

const NODE = [
  'process.roles=broker,controller',
  'node.id=1',
  'controller.quorum.voters=1@c1:9093',
  'listeners=PLAINTEXT://:9092,CONTROLLER://:9093',
  'controller.listener.names=CONTROLLER',
  'log.dirs=/nowhere',
];
const MAP = 'listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER';
const JAAS = 'listener.name.controller.plain.sasl.jaas.config';

let root = '';
beforeEach(() => {
  root = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-node-')));
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

function put(path: string, content: string | Uint8Array): string {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), content);
  return join(root, path);
}

/** Reads `etc/server.properties`, with `work` as the working directory. */
function read(lines: readonly string[], more: Partial<HostEnvironment> = {}, encoding: BufferEncoding = 'utf8') {
  const file = put('etc/server.properties', Buffer.from([...NODE, ...lines].join('\n'), encoding));
  const around = { hostname: 'c1', environment: {}, workingDirectory: join(root, 'work'), ...more };
  const broker = loadKafkaBroker(file, around);
  const { config, warnings } = loadConfig(file, around);
  const node = nodeConfig(config, null);
  return { file, around, node, dirs: broker?.dirs, values: brokerValues(broker), warnings: warnings.join('\n') };
}

function login(password: string): readonly string[] {
  const module = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
  const options = `username="node" password="${password}" user_node="${password}";`;
  return [`${MAP}:SASL_PLAINTEXT`, 'sasl.enabled.mechanisms=PLAIN', `${JAAS}=${module} ${options}`];
}

describe('keys that belong only to the broker or only to the controller', () => {
  test("keeps the controller's listener out of the broker's early listeners", () => {
    expect(read(['early.start.listeners=CONTROLLER']).values).not.toHaveProperty(['early.start.listeners']);
    expect(read(['early.start.listeners=CONTROLLER,PLAINTEXT']).values['early.start.listeners']).toBe('PLAINTEXT');
  });

  test('accepts settings of the broker that a controller could not have', () => {
    const { warnings } = read([
      'listeners=PLAINTEXT://:0,CONTROLLER://:9093',
      `${MAP}:SSL`,
      'ssl.keystore.location=/node.p12',
      'ssl.principal.mapping.rules=RULE:CN=(.*)/$1/L',
      'ssl.client.auth=requested',
      'listener.name.controller.ssl.client.auth=none',
      'ssl.enabled.protocols=TLSv1.3',
      'listener.name.controller.ssl.enabled.protocols=TLSv1.2,TLSv1.3',
    ]);
    expect(warnings).toBe('');
  });

  test('lists the keys that neither broker nor controller uses in one warning', () => {
    const lines = ['controller.quorum.append.linger.ms=5', 'listener.name.controller.num.network.threads=9'];
    expect(read([...lines, 'listener.name.plaintext.max.connections=9', 'log.retention.hours=1']).warnings).toMatch(
      /^\S+:7:1 controller.quorum.append.linger.ms: is not used here, nor are listener.name.controller.num.network.threads$/,
    );
  });

  test('accepts optional certificates for the controller if there is no authorizer', () => {
    const { node, warnings } = read([`${MAP}:SSL`, 'ssl.keystore.location=/node.p12', 'ssl.client.auth=requested']);
    expect(node.security.listeners.QUORATE.protocol).toBe('tls');
    expect(warnings).toContain('ssl.client.auth: is requested, so clients need no certificate');
  });

  test('reads mapping rules that change the case of letters, and warns of super users without an authorizer', () => {
    const { node, warnings } = read([
      `${MAP}:SSL`,
      'ssl.keystore.location=/node.p12',
      'ssl.truststore.location=/trust.p12',
      'ssl.client.auth=required',
      'ssl.principal.mapping.rules=RULE:CN=(a.*)/$1/L,RULE:CN=(b.*)/$1/U,DEFAULT',
      'super.users=User:admin',
    ]);
    expect(node.security.principalRules.map(({ letterCase }) => letterCase)).toEqual(['lower', 'upper', undefined]);
    expect(warnings).toContain('super.users: is set without authorizer.class.name');
  });

  test.each([
    ['advertised.listeners=OUTSIDE://c1:9092', ':7:22 advertised.listeners: OUTSIDE is not among listeners'],
    [
      'inter.broker.listener.name=INSIDE',
      ":7:28 inter.broker.listener.name: is 'INSIDE', but the broker advertises no",
    ],
    ['listeners=PLAINTEXT://0.0.0.0:9092,CONTROLLER://:9093', ':7:11 listeners: clients cannot reach PLAINTEXT'],
    ['listeners=PLAINTEXT://:9093,CONTROLLER://:9093', ':7:11 listeners: CONTROLLER has the port of PLAINTEXT'],
    [
      'listener.security.protocol.map=PLAINTEXT:PLAINTEXT',
      ':7:32 listener.security.protocol.map: does not name CONTROLLER',
    ],
    ['controller.listener.names=CONTROLER', ":7:27 controller.listener.names: is 'CONTROLER', but listeners has no"],
    ['process.roles=broker', ':2:9 node.id: 1 is among controller.quorum.voters'],
    ['ssl.keystore.location=C:\\users\\node.p12', ':7:23 ssl.keystore.location: has \\u without four'],
  ])('rejects %s with its line and key', (line, message) => {
    expect(() => read([line])).toThrow(message);
  });
});

describe('encodings', () => {
  test('accepts the password that the broker reads, and the one that earlier controllers send', () => {
    const { node, values, warnings } = read(login('p§ss'));
    expect(values[JAAS]).toContain('password="pÂ§ss"');
    const { users = [], controller = null } = node.security.listeners.QUORATE.sasl ?? {};
    const known = new KnownUsers(users, controller, () => ({ scramCredentials: { of: () => null } }));
    const results = ['pÂ§ss', 'p§ss', 'pss'].map((each) => known.exchange('PLAIN').next(plainMessage('node', each)));
    expect(results).toMatchObject([{ kind: 'accepted' }, { kind: 'accepted' }, { kind: 'refused' }]);
    expect(controller?.password).toBe('p§ss');
    expect(warnings).toContain(`${JAAS}: is saved in UTF-8, but read as Latin-1`);
  });

  test.each(['latin1', 'utf16le'] as const)(
    'gives broker and controller the same characters from a file in %s',
    (encoding) => {
      const { node, values, warnings } = read(['delegation.token.secret.key=p§ss'], {}, encoding);
      expect([node.security.tokenSecretKey, values['delegation.token.secret.key'], warnings]).toEqual([
        'p§ss',
        'p§ss',
        '',
      ]);
    },
  );

  test('decrypts a key with whichever encoding of its password works', () => {
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    for (const passphrase of ['p§ss', 'pÂ§ss']) {
      const key = put(
        'key.pem',
        privateKey.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-128-cbc', passphrase }),
      );
      const { node } = read([
        `${MAP}:SSL`,
        'ssl.keystore.type=PEM',
        `ssl.keystore.location=${key}`,
        'ssl.key.password=p§ss',
      ]);
      expect(node.security.listeners.QUORATE.keyPassword).toBe(passphrase);
    }
  });

  test('treats a no-break space next to a number as whitespace', () => {
    const { node, values } = read(['num.partitions=3\u00a0']);
    expect([node.defaults.partitions, values['num.partitions']]).toEqual([3, '3 ']);
  });
});

describe('relative paths', () => {
  const identity = (id: number): string => `version=1\nnode.id=${id}\n`;

  test('relative paths start at the working directory', () => {
    const { node, dirs, values } = read([
      'log.dirs=a,b',
      'cordoned.log.dirs=b',
      `${MAP}:SSL`,
      'ssl.keystore.location=node.pem',
    ]);
    expect(dirs).toEqual([join(root, 'work/a'), join(root, 'work/b')]);
    expect(node.dir).toBe(join(root, 'work/a/__cluster_metadata-1'));
    expect(values['cordoned.log.dirs']).toBe(join(root, 'work/b'));
    expect(node.security.listeners.QUORATE.keyFile).toBe(join(root, 'work/node.pem'));
  });

  test('all relative paths start beside the file if the node has data there', () => {
    put('etc/b/meta.properties', identity(1));
    const { node, dirs, warnings } = read(['log.dirs=a,b']);
    expect(dirs).toEqual([join(root, 'etc/a'), join(root, 'etc/b')]);
    expect(dirname(node.dir)).toBe(join(root, 'etc/a'));
    expect(warnings).toContain(`Kafka would use ${join(root, 'work/b')}`);
  });

  test('relative paths do not lead to the data of another node', () => {
    put('etc/a/meta.properties', identity(2));
    expect(read(['log.dirs=a']).dirs).toEqual([join(root, 'work/a')]);
  });

  test("relative paths lead to Quorate's own data if both places have some, and otherwise to Kafka's", () => {
    for (const place of ['etc', 'work']) put(`${place}/a/meta.properties`, identity(1));
    expect(read(['log.dirs=a']).dirs).toEqual([join(root, 'work/a')]);
    put('etc/a/__cluster_metadata-1/meta.properties', identity(1));
    expect(read(['log.dirs=a']).dirs).toEqual([join(root, 'etc/a')]);
  });

  test('relative paths lead broker and controller to a key store that exists only beside the file', () => {
    const store = put('etc/node.pem', '');
    const { node, values } = read([`${MAP}:SSL`, 'ssl.keystore.location=node.pem']);
    expect([node.security.listeners.QUORATE.keyFile, values['ssl.keystore.location']]).toEqual([store, store]);
  });

  test('relative paths are read as Latin-1, unless the node has data under the name in UTF-8', () => {
    expect(read([`log.dirs=${root}/città`]).dirs).toEqual([`${root}/cittÃ\u00a0`]);
    put('città/meta.properties', identity(1));
    expect(read([`log.dirs=${root}/città`]).values['log.dirs']).toBe(`${root}/città`);
  });

  test('a path may begin with ~ only if Kafka has already made such a directory', () => {
    expect(() => read(['log.dirs=~/data'])).toThrow('log.dirs: has ~, which is not expanded here');
    put('work/~/data/meta.properties', identity(1));
    expect(read(['log.dirs=~/data']).dirs).toEqual([join(root, 'work/~/data')]);
  });
});

describe('placeholders', () => {
  test('placeholders stay text without a provider, and are not shown', () => {
    const { node, values, warnings } = read(login('pa${hidden}word'));
    expect(node.security.listeners.QUORATE.sasl?.controller?.password).toBe('pa${hidden}word');
    expect(values[JAAS]).toContain('pa${hidden}word');
    expect(warnings).toMatch(/has a placeholder that is not replaced/);
    expect(warnings).not.toContain('hidden');
  });

  test("a variable that is set is replaced for broker and controller, but only in the controller's keys", () => {
    const { node, values } = read(['num.partitions=${COUNT}', 'broker.rack=${COUNT}'], { environment: { COUNT: '4' } });
    expect([node.defaults.partitions, values['num.partitions'], values['broker.rack']]).toEqual([4, '4', '${COUNT}']);
  });

  test('replaces the placeholders of a provider that Kafka does not find, for broker and controller', () => {
    const provider = ['config.providers=file, env', 'config.providers.env.class=EnvVarConfigProvider'];
    const { node, values } = read([...provider, 'delegation.token.secret.key=${env:KEY}'], {
      environment: { KEY: 'k' },
    });
    expect([node.security.tokenSecretKey, values['delegation.token.secret.key']]).toEqual(['k', 'k']);
  });

  test("a provider's placeholders stay in the broker's file, so that the secret is not written", () => {
    const provider = [
      'config.providers=env',
      'config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider',
    ];
    const { node, values } = read([...provider, 'delegation.token.secret.key=${env:KEY}'], {
      environment: { KEY: 'k' },
    });
    expect([node.security.tokenSecretKey, values['delegation.token.secret.key']]).toEqual(['k', '${env:KEY}']);
  });
});

describe('--override', () => {
  test('overrides the file and the variables, for broker and controller', () => {
    const overrides = ['log.dirs=/first', 'log.dirs=/data', 'broker.rack=a=\\b', 'delegation.token.secret.key=hunter2'];
    const { node, values } = read([], { overrides, environment: { QUORATE_LOG_DIRS: '/other' } });
    expect(dirname(node.dir)).toBe('/data');
    expect(values).toMatchObject({ 'log.dirs': '/data', 'broker.rack': 'a=\\b' });
    expect(JSON.stringify(withoutSecrets(node))).not.toContain('hunter2');
  });

  test('applies to the login to brokers', () => {
    const { file, around } = read([]);
    const overrides = ['inter.broker.listener.name=INSIDE'];
    expect(loadInterBrokerLogin(file, { ...around, overrides })?.listener).toBe('INSIDE');
  });

  test('is named as the source of an invalid value', () => {
    expect(() => read([], { overrides: ['num.partitions=x'] })).toThrow("--override num.partitions: is 'x'");
  });

  test('is rejected with a cluster.yaml', () => {
    const around = { hostname: 'c1', environment: {}, overrides: ['node.id=1'] };
    expect(() => loadConfig('cluster.yaml', around)).toThrow('--override sets keys of a Kafka .properties file');
  });
});
