/** Changes of the file that docs/production.md installs. */
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { must } from '../../../../src/base/assert.ts';
import { Authority } from '../../../../src/net/tls/authority.ts';
import { TlsSource } from '../../../../src/net/tls/tls-source.ts';
import { loadConfiguration, nodeOf } from '../../../../src/node/configured-node.ts';
import {
  type Comparison,
  compareSetups,
  differencesOf,
} from '../../../../src/node/supervisor/restart/comparison/compare-setups.ts';
import type { NodeSetup } from '../../../../src/node/supervisor/restart/comparison/node-setup.ts';
import { readSetup, withStoresInUse } from '../../../../src/node/supervisor/restart/comparison/read-setup.ts';
import { secretInKey, secretInVariable } from '../../../fixtures/planted-secrets.ts';
import { KEYS_TIMEOUT_MS } from '../../../net/tls/test-certificates.ts';
import { newKeys } from '../../../net/tls/test-keys.ts';

/** A replacement, or lines to add. */
type Edit = readonly [string | RegExp, string] | string;

const dir = mkdtempSync(join(tmpdir(), 'quorate-setups-'));
const FILE = readFileSync('deploy/systemd/server.properties', 'utf8')
  .replace('@ID@', '1')
  .replace(/@HOST(\d?)@/g, (_, id) => `kafka-${id || 1}`);
const CLUSTER = { brokerCount: 3, voters: [1, 2, 3].map((id) => `kafka-${id}:9093`) };
const without = (key: string): Edit => [new RegExp(`^${key}=.*`, 'm'), ''];
const SECOND_LISTENER: readonly Edit[] = [
  ['://:9094', '://:9094,NEW://:9095'],
  ['-1:9094', '-1:9094,NEW://kafka-1:9095'],
  ['REPLICAS:SSL', 'REPLICAS:SSL,NEW:SSL'],
  'listener.name.new.ssl.client.auth=required',
];
const PLAIN: readonly Edit[] = [
  ['REPLICAS:SSL', 'REPLICAS:SASL_SSL'],
  ['CN=admin', 'CN=admin;User:a;User:b'],
  'sasl.mechanism.inter.broker.protocol=PLAIN\nsasl.enabled.mechanisms=PLAIN',
  'listener.name.replicas.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \\',
  'username="a" password="first-secret" user_a="first-secret";',
];

beforeAll(async () => {
  const [validFrom, validTo] = [new Date(Date.now() - 60_000), new Date(Date.now() + 3_600_000)];
  const [own, other] = await Promise.all([
    Authority.create('own', validFrom, validTo, newKeys),
    Authority.create('other', validFrom, validTo, newKeys),
  ]);
  const issue = async (name: string, by: Authority, commonName: string): Promise<void> => {
    const { key, certificate } = await by.issue({ commonName, hosts: ['kafka-1', 'alias'], validFrom, validTo });
    writeFileSync(join(dir, name), key + certificate);
  };
  await issue('node.pem', own, 'controller-1');
  await issue('renamed.pem', own, 'renamed');
  await issue('foreign.pem', other, 'controller-1');
  writeFileSync(join(dir, 'ca.crt'), own.own.certificate);
  writeFileSync(join(dir, 'other.crt'), other.own.certificate);
  writeFileSync(join(dir, 'both.crt'), own.own.certificate + other.own.certificate);
}, KEYS_TIMEOUT_MS);
afterAll(() => rmSync(dir, { recursive: true }));

function setupOf(edits: readonly Edit[]): NodeSetup {
  const text = edits.reduce<string>(
    (all, edit) => (typeof edit === 'string' ? `${all}${edit}\n` : all.replace(...edit)),
    FILE,
  );
  const config = join(dir, 'server.properties');
  writeFileSync(config, text.replace(/\/(etc|var\/lib)\/quorate/g, dir));
  return readSetup(nodeOf(loadConfiguration({ config }), null), Date.now());
}

/** `running`: how the running node differs from the manual's. */
function compare(
  edits: readonly Edit[],
  running: readonly Edit[] = [],
  accepted: readonly string[] = [],
): Promise<Comparison> {
  return compareSetups(setupOf(running), setupOf([...running, ...edits]), CLUSTER, accepted);
}

test.each<[string, readonly Edit[], (readonly Edit[])?]>([
  ['more threads and a rack', ['num.io.threads=16\nbroker.rack=a']],
  ['a shorter retention', ['log.retention.hours=72']],
  ['a further super user', [['CN=admin', 'CN=admin;User:ops']]],
  [
    'a further mechanism',
    [
      ['=SCRAM-SHA-512', '=SCRAM-SHA-512,SCRAM-SHA-256'],
      'listener.name.clients.scram-sha-256.sasl.jaas.config=a.Module required;',
    ],
  ],
  ['a further listener', SECOND_LISTENER],
  ['the switch to that listener', [['name=REPLICAS', 'name=NEW']], SECOND_LISTENER],
  ['another port between the brokers', [[/9094/g, '9095']]],
  ['another name that the certificate has', [['kafka-1:9092', 'alias:9092']]],
  ['the correction of an advertised port', [['9029', '9092']], [['-1:9092', '-1:9029']]],
  ["the correction of a controller's address", [['9039', '9093']], [['-1:9093', '-1:9039']]],
  ['a further voter', [['-3:9093', '-3:9093,4@kafka-4:9093']]],
  [
    'bootstrap servers in place of voters',
    [
      ['quorum.voters', 'quorum.bootstrap.servers'],
      [/\d@/g, ''],
      ['-1:9094', '-1:9094,CONTROLLER://kafka-1:9093'],
    ],
  ],
  ['the removal of an empty disk', [[/,\S+empty/, '']], [['/data', '/data,/var/lib/quorate/empty']]],
  ['a minimum of two replicas', ['min.insync.replicas=2'], [without('min.insync.replicas')]],
  ['the end of TLS 1.2', ['ssl.enabled.protocols=TLSv1.3']],
  ['a second authority', [['ca.crt', 'both.crt']]],
  ['a certificate of that authority', [['node.pem', 'foreign.pem']], [['ca.crt', 'both.crt']]],
  [
    'the removal of the first authority',
    [['both.crt', 'other.crt']],
    [
      ['ca.crt', 'both.crt'],
      ['node.pem', 'foreign.pem'],
    ],
  ],
  ['a second user', [['user_a', 'user_b="x" user_a']], PLAIN],
  [
    'the login as that user',
    [['"a" password="first-secret"', '"b" password="x"']],
    [...PLAIN, ['user_a', 'user_b="x" user_a']],
  ],
])('lets %s through', async (_, edits, running = []) => {
  expect(await compare(edits, running)).toMatchObject({
    refusals: [],
    differences: expect.arrayContaining([expect.any(String)]),
  });
});

test.each<[string, string, readonly Edit[], (readonly Edit[])?]>([
  ['node.id', 'become node 2', ['node.id=2']],
  ['process.roles', 'to broker', ['process.roles=broker', [',CONTROLLER://:9093', ''], ['1@kafka-1:9093,', '']]],
  ['log.dirs', 'its metadata is in', [['/data', '/date']]],
  ['listeners', 'would listen at', [['://:9093', '://:9039']]],
  ['listener.security.protocol.map', 'Stop all nodes', [['CONTROLLER:SSL', 'CONTROLLER:PLAINTEXT']]],
  ['listener.security.protocol.map', 'second listener', [['REPLICAS:SSL', 'REPLICAS:PLAINTEXT']]],
  ['inter.broker.listener.name', 'do not advertise NEW', [...SECOND_LISTENER, ['name=REPLICAS', 'name=NEW']]],
  ['super.users', 'no longer be a super user', [['controller-1', 'controller-7']]],
  ['sasl.jaas.config', 'could not authenticate', [[/first-secret/g, 'other']], PLAIN],
  [
    'authorizer.class.name',
    'could do nothing',
    [['#authorizer', 'authorizer']],
    [
      ['\nauthorizer', '\n#authorizer'],
      [/:SSL/g, ':PLAINTEXT'],
    ],
  ],
])('never rolls a change of %s, saying "%s"', async (key, text, edits, running = []) => {
  expect((await compare(edits, running, [key])).refusals).toContainEqual(expect.stringMatching(`^${key}: .*${text}`));
});

test.each<[string, string, Edit, (readonly Edit[])?]>([
  ['advertised.listeners', 'advertise port 9029', ['-1:9092', '-1:9029']],
  ['advertised.listeners', 'does not name kafka-2', ['-1:9092', '-2:9092']],
  ['advertised.listeners', 'lose the listener CLIENTS', ['CLIENTS://kafka-1:9092,', '']],
  ['advertised.listeners', 'whatever name', without('advertised.listeners')],
  ['advertised.listeners', 'advertise kafka-1:9039', ['-1:9093', '-1:9039']],
  ['listeners', 'listen at port 9049', ['://:9094', '://:9049']],
  ['listeners', 'bootstrap at port 9092', [/9092/g, '9029']],
  ['controller.quorum.voters', 'but at kafka-2:9039', ['-2:9093', '-2:9039']],
  ['listener.security.protocol.map', 'clients use SASL_SSL', ['SASL_SSL', 'SSL']],
  ['quorate.http.listener', 'no longer be served', ['9190', '9191']],
  ['quorate.backup.dir', 'no more backups', without('quorate.backup.dir')],
  ['default.replication.factor', 'number of brokers', ['factor=3', 'factor=4']],
  ['min.insync.replicas', 'fall to 1', without('min.insync.replicas')],
  ['min.insync.replicas', 'refuse writes', ['replicas=2', 'replicas=3']],
  ['sasl.enabled.mechanisms', 'SCRAM-SHA-512', ['=SCRAM-SHA-512', '=SCRAM-SHA-256']],
  ['ssl.client.auth', 'no longer ask', without('listener.name.replicas.ssl.client.auth')],
  ['ssl.client.auth', 'without a certificate', 'listener.name.clients.ssl.client.auth=required'],
  ['ssl.keystore.location', 'may not trust', ['node.pem', 'foreign.pem']],
  ['ssl.truststore.location', 'would not trust', ['ca.crt', 'other.crt']],
  ['ssl.cipher.suites', 'may not connect', ['=TLSv1.2', '=TLSv1.3'], ['ssl.enabled.protocols=TLSv1.2']],
  ['ssl', 'ca.crr: there is no such file', ['ca.crt', 'ca.crr']],
  ['ssl.truststore.type', 'Write PEM', without('ssl.truststore.type')],
  ['ssl.keystore.type', 'Write PEM', ['=PEM', '=pem']],
  ['sasl.jaas.config', 'no login module', ['sha-512.sasl', 'sha-521.sasl']],
  ['super.users', 'CN=renamed', ['node.pem', 'renamed.pem']],
  [
    'super.users',
    'acls add --broker',
    ['controller-1', 'controller-7'],
    [
      ['broker,controller', 'broker'],
      ['CONTROLLER://:9093,', ''],
      ['node.id=1', 'node.id=4'],
    ],
  ],
  ['super.users', 'lack User:CN=admin', ['CN=admin', 'CN=admn']],
  ['authorizer.class.name', 'no longer apply', without('authorizer.class.name')],
  ['allow.everyone.if.no.acl.found', 'every client', 'allow.everyone.if.no.acl.found=true'],
  [
    'alter.config.policy.class.name',
    'its rules',
    'alter.config.policy.class.name=',
    ['alter.config.policy.class.name=a.B'],
  ],
])('refuses a change of %s until it is accepted, saying "%s"', async (key, text, edit, running = []) => {
  expect((await compare([edit], running)).refusals).toContainEqual(
    expect.stringMatching(`${text}.* --accept-change ${key}$`),
  );
  const { refusals, warnings } = await compare([edit], running, [key]);
  expect(refusals.filter((line) => line.startsWith(key))).toEqual([]);
  expect(warnings.join()).toContain(text);
});

test('lets an upgrade from 0.7.0 through, unless the certificates change with it', async () => {
  const running = setupOf([]);
  const firstOf = (chain: string): string => chain.replace(/(?<=-----END CERTIFICATE-----).*/s, '');
  const listeners = running.listeners.map(({ tls, ...listener }) => ({
    ...listener,
    tls: tls && { files: tls.files, own: firstOf(tls.own), trusted: tls.trusted },
  }));
  const refusalsOf = async (edits: readonly Edit[]): Promise<readonly string[]> =>
    (await compareSetups({ ...running, listeners }, setupOf(edits), CLUSTER, [])).refusals;
  expect(await refusalsOf([])).toEqual([]);
  expect((await refusalsOf([['ca.crt', 'other.crt']])).join()).toContain('Change them after the upgrade');
});

test('refuses a Kafka that has lost a codec', async () => {
  const having = (...jars: string[]): NodeSetup => ({ ...setupOf([]), jars });
  const { refusals } = await compareSetups(
    having('lz4-java-1.jar', 'zstd-jni-1.jar'),
    having('lz4-java-2.jar'),
    CLUSTER,
    [],
  );
  expect(refusals).toEqual([expect.stringContaining('lacks zstd-jni,')]);
});

test('puts no planted secret into a plan', async () => {
  const plain = setupOf([]);
  const property = fc.asyncProperty(secretInKey, secretInVariable, async (key, variable) => {
    const planted = setupOf([`${key.name}=${key.value}`]);
    const plan = JSON.stringify([
      await compareSetups(plain, planted, CLUSTER, []),
      await compareSetups(planted, plain, CLUSTER, []),
      differencesOf({}, { [variable.name]: variable.value }),
    ]);
    for (const { secret } of [key, variable]) expect(plan).not.toContain(secret);
  });
  await fc.assert(property, { numRuns: 40 });
});

test('shows that a secret changes, but not its value', async () => {
  expect((await compare(['ldap.bind.pw=new\nnum.io.threads=4'], ['ldap.bind.pw=old'])).differences).toEqual([
    'ldap.bind.pw: (hidden) -> (hidden)',
    'num.io.threads: (not set) -> 4',
  ]);
});

test('refuses the files of a new authority under the old paths, unless the node has accepted them', async () => {
  const paths: readonly Edit[] = [
    ['node.pem', 'live.pem'],
    ['ca.crt', 'live.crt'],
  ];
  const install = (own: string, trusted: string): NodeSetup => {
    copyFileSync(join(dir, own), join(dir, 'live.pem'));
    copyFileSync(join(dir, trusted), join(dir, 'live.crt'));
    return setupOf(paths);
  };
  const started = install('node.pem', 'ca.crt');
  const holdFiles = (): TlsSource => {
    const { files } = must(started.listeners[0]?.tls, 'the listeners have TLS');
    const source = TlsSource.ofNode(files, { reloaded: () => {}, refused: () => {} });
    onTestFinished(() => source.close());
    return source;
  };
  const old = holdFiles();
  const next = install('foreign.pem', 'other.crt');
  const refusals = async (): Promise<string> =>
    (await compareSetups(withStoresInUse(started), next, CLUSTER, [])).refusals.join();
  expect(await refusals()).toContain('may not trust the new certificate');
  old.close();
  holdFiles();
  expect(await refusals()).toBe('');
});

test('names the node by the mapping rules of each listener', () => {
  const { listeners } = setupOf([
    'listener.name.controller.ssl.principal.mapping.rules=RULE:^CN=(.*)$/voter-$1/',
    'listener.name.replicas.ssl.principal.mapping.rules=RULE:^CN=(.*)$/replica-$1/',
  ]);
  const nameFor = (peers: string): string | undefined =>
    listeners.find(({ serves }) => serves === peers)?.principal?.name;
  expect(nameFor('controllers')).toBe('User:voter-controller-1');
  expect(nameFor('brokers')).toBe('User:replica-controller-1');
});
