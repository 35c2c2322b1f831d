import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { readProperties } from '../../../src/config/kafka/properties-text.ts';
import { parseConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import type { ClusterFacts, TopicSummary } from '../../../src/node/checks/cluster/cluster-facts.ts';
import { examineCluster, notesOn } from '../../../src/node/checks/cluster/examine-cluster.ts';
import { nodeDescriber } from '../../../src/node/supervisor/description/describe-node.ts';
import { type CheckHealthReply, declarationOf } from '../../../src/schema/commands/commands.ts';
import type { ListenerVerdict } from '../../../src/schema/commands/listener-checks.ts';
import type { OutdatedNode } from '../../../src/schema/commands/node-run.ts';
import type { NodeDescription } from '../../../src/schema/node-description.ts';
import { FakeAdmin } from '../../cli/fake-admin.ts';
import { brokerDescription, controllerDescription } from '../../fixtures/descriptions.ts';

const IDS = [1, 2, 3];

interface Change {
  /** One more line in the file of node 2. */
  readonly line?: string;
  readonly node?: Partial<NodeDescription>;
  readonly topic?: Partial<TopicSummary>;
  /** The host of each voter. */
  readonly hosts?: readonly string[];
  readonly outdatedNodes?: readonly OutdatedNode[];
  readonly clusterConfigs?: Readonly<Record<string, string>>;
  readonly gaps?: readonly string[];
}

/** The cluster of docs/production.md. */
async function factsWith({
  line = '',
  node,
  topic,
  hosts = ['a', 'b', 'c'],
  gaps = [],
  clusterConfigs = {},
  outdatedNodes = [],
}: Change): Promise<ClusterFacts> {
  const fileOf = (id: number): string =>
    readFileSync('deploy/systemd/server.properties', 'utf8')
      .replace('@ID@', `${id}`)
      .replace(/@HOST(\d?)@/g, (_, n) => `kafka-${n || id}`) + (id === 2 ? line : '');
  const { quorum } = new FakeAdmin();
  const leader = must(
    quorum.voters.find(({ id }) => id === quorum.leaderId),
    'the leader votes',
  );
  const voters = hosts.map((host, at) => ({
    ...leader,
    id: at + 1,
    endpoints: [{ name: 'QUORATE', host, port: 9093 + at }],
  }));
  const listeners = [{ name: 'REPLICAS', host: 'a', port: 9094, securityProtocol: 'SSL' }] as const;
  const brokers = IDS.map((brokerId) => brokerDescription({ brokerId, listeners }));
  const counts = declarationOf('CheckHealth').reply.decode(new Uint8Array()) as CheckHealthReply;
  const controllers = IDS.map((id) => ({
    id,
    address: `kafka-${id}:9093`,
    status: controllerDescription(1, { nodeId: id }),
  }));
  return {
    health: {
      controllers,
      quorum: { ...quorum, voters, observers: [] },
      proposal: { tookMs: 1, counts: { ...counts, outdatedNodes } },
      brokers,
      histories: [],
    },
    brokers,
    explanations: [],
    gaps,
    clusterConfigs: Object.entries(clusterConfigs).map(([name, value]) => ({
      name,
      value,
      source: 'DYNAMIC_DEFAULT_BROKER_CONFIG',
    })),
    nodes: await Promise.all(IDS.map(async (id) => ({ ...(await described(fileOf(id))), ...(id === 2 && node) }))),
    brokerConfigs: IDS.map((nodeId) => ({
      nodeId,
      configs: readProperties(fileOf(nodeId))
        .map(({ key, value }) => ({ name: key, value, source: 'STATIC_BROKER_CONFIG' as const }))
        .reverse(),
    })),
    topics: [{ name: 'orders', configs: [], partitions: 1, replicationFactor: 3, degraded: [], ...topic }],
  };
}

async function described(file: string, name = 'server.properties'): Promise<NodeDescription> {
  const { config } = parseConfig(name, file, { environment: {}, hostname: 'kafka' });
  const describe = nodeDescriber({
    config: nodeConfig(config, null),
    logger: {},
    limits: { measured: [{ name: 'broker-files', used: 200, limit: 524_288 }] },
    broker: { properties: Buffer.from(file), dirs: ['/var/lib/quorate/data'] },
  });
  return { ...(await describe({ includeLog: false })), runsAsRoot: false };
}

async function examine(change: Change): Promise<readonly string[]> {
  return examineCluster(await factsWith(change)).map(({ status, check, message }) => `${status} ${check} ${message}`);
}

const withMinimum = (value: string): Change => ({ topic: { configs: [{ name: 'min.insync.replicas', value }] } });

test('is silent on the cluster of the manual', async () => {
  expect([await examine({}), notesOn(await factsWith({}))]).toEqual([[], []]);
});

test('names what native brokers lack, once for all that lack the same', async () => {
  const facts = await factsWith({});
  const lacks = [{ problem: 'it has no listener', remedy: 'open one' }];
  const brokers = facts.brokers.map((broker) => (broker.brokerId === 2 ? broker : { ...broker, lacks }));
  expect(examineCluster({ ...facts, brokers })).toEqual([
    { check: 'native-brokers', status: 'warning', message: 'brokers 1, 3: it has no listener; open one' },
  ]);
});

test("advises to protect Kafka's own topics, and keeps the topics that are protected already", async () => {
  const advice = async (list: string): Promise<readonly string[]> => {
    const line = 'quorate.policies.protectedTopics=__consumer_offsets,__remote*,__share*';
    const found = await examine({ line, clusterConfigs: { 'quorate.protected.topics': list } });
    return found.filter((finding) => finding.startsWith('warning protection'));
  };
  expect(await advice('orders')).toEqual([
    expect.stringMatching(/node 2: .* topic __transaction_state; .*topics=\[orders,__transaction_state\]'$/),
  ]);
  expect(await advice('orders,__transaction_state')).toEqual([]);
});

test.each<readonly [string, Change]>([
  ['problem unchecked node 3 is silent', { gaps: ['node 3 is silent'] }],
  ['problem voters a quorum of 2 voters', { hosts: ['a', 'b'] }],
  ['warning voters 4 voters', { hosts: ['a', 'b', 'c', 'd'] }],
  ['problem voters voters 1, 3 share the host a', { hosts: ['a', 'b', 'a'] }],
  ['problem replicas node 2: default.replication.factor is 1', { line: 'default.replication.factor=1' }],
  ['problem replicas node 2: default.replication.factor is 2', { line: 'quorate.defaults.replicationFactor=2' }],
  ['warning replicas topic orders: with 2 replicas', { topic: { replicationFactor: 2 } }],
  ['problem replicas topic __consumer_offsets', { topic: { name: '__consumer_offsets', replicationFactor: 1 } }],
  ['problem min-isr node 2: min.insync.replicas is 1', { line: 'min.insync.replicas=1' }],
  ['problem min-isr node 2: min.insync.replicas is 3', { line: 'min.insync.replicas=3' }],
  ['problem min-isr node 2: transaction.state', { line: 'transaction.state.log.min.isr=1' }],
  ['warning min-isr topic orders: min.insync.replicas is 1', withMinimum('1')],
  ['warning min-isr topic orders: min.insync.replicas needs every', withMinimum('3')],
  ['warning elections node 2', { line: 'unclean.leader.election.enable=true' }],
  ['problem logins node 2: listener CONTROLLER', { line: 'listener.name.controller.ssl.client.auth=none' }],
  ['problem logins node 2: listener REPLICAS', { line: 'listener.name.replicas.ssl.client.auth=requested' }],
  ['warning logins node 2', { node: { ports: [{ listener: 'C', isEncrypted: false, needsLogin: true }] } }],
  ['warning acls node 2: every client', { line: 'authorizer.class.name=\nsuper.users=' }],
  [
    'warning protection quorate.accepted.risks is open-files',
    { clusterConfigs: { 'quorate.accepted.risks': 'open-files' } },
  ],
  ['warning protection quorate.unprotected.topics is a*', { clusterConfigs: { 'quorate.unprotected.topics': 'a*' } }],
  ['warning backups node 2: no backups', { line: 'quorate.backup.dir=' }],
  ['warning backups node 2: /var/lib/quorate/data/b is in', { line: 'quorate.backup.dir=/var/lib/quorate/data/b' }],
  ['warning metrics node 2', { line: 'quorate.http.listener=' }],
  ['problem disks node 2: data is in /tmp', { line: 'log.dirs=/tmp/kraft-combined-logs' }],
  ['warning open-files node 2: 1024', { node: { limits: [{ name: 'broker-files', used: 1, limit: 1024 }] } }],
  ['warning unchecked node 2: the limits', { node: { limits: [] } }],
  ['warning sockets node 2', { node: { disconnectProblem: 'no means' } }],
  ['warning user node 2', { node: { runsAsRoot: true } }],
  ['warning files node 2 is outdated', { outdatedNodes: [{ nodeId: 2, changes: ['its file has changed'] }] }],
  ['warning releases', { node: { release: '9.9.9' } }],
  ['warning files default.replication.factor is 3 (nodes 1, 3), 4 (node 2)', { line: 'default.replication.factor=4' }],
  ['warning files quorate.healing.enabled', { line: 'quorate.healing.enabled=true' }],
])('reports once "%s"', async (beginning, change) => {
  const found = await examine(change);
  expect(
    found.filter((each) => each.startsWith(beginning)),
    found.join('\n'),
  ).toHaveLength(1);
});

test('names the brokers whose machines it cannot see', async () => {
  expect(notesOn(await factsWith({ node: { brokerSettings: [] } }))).toEqual([
    expect.stringMatching(/of broker 2; run/),
  ]);
});

test('names the settings of a cluster.yaml to a node that reads one', async () => {
  const yaml = `controllers: [{ id: 2, dir: /data, listeners: { QUORATE: 'kafka-2:9093' } }]
defaults: { replicationFactor: 1, uncleanLeaderElection: true }`;
  const other = await described(yaml.replace('Factor: 1', 'Factor: 3'), 'cluster.yaml');
  const nodes = [await described(yaml, 'cluster.yaml'), { ...other, nodeId: 3 }];
  const findings = examineCluster({ ...(await factsWith({})), nodes });
  const advice = findings.map(({ message }) => message).join('\n');
  for (const name of [
    'defaults.replicationFactor',
    'defaults.uncleanLeaderElection',
    'protocol: mtls',
    'set backup.dir',
    'set http',
  ])
    expect(advice).toContain(name);
  expect(advice).not.toMatch(/SASL_SSL|default\.replication\.factor|unclean\.leader|quorate\.(backup|http)/);
});

test('checks the machines of nodes with only a broker, and names the brokers without quorate server', async () => {
  const facts = await factsWith({});
  const setup = { release: '9.9.9', runsAsRoot: true, maxOpenFiles: 1_024, disconnectProblem: 'no means' };
  const [first] = facts.brokers;
  const more = [{ brokerId: 4, setup }, { brokerId: 5 }].map((each) => brokerDescription({ ...first, ...each }));
  const counts = { ...(declarationOf('CheckHealth').reply.decode(new Uint8Array()) as CheckHealthReply) };
  const proposal = { tookMs: 1, counts: { ...counts, unsupervisedBrokerIds: [5] } };
  const changed = { ...facts, brokers: [...facts.brokers, ...more], health: { ...facts.health, proposal } };
  expect(examineCluster(changed).map(({ check, message }) => `${check} ${message}`)).toEqual([
    expect.stringMatching(/^brokers no quorate server reports for broker 5:/),
    expect.stringMatching(/^open-files node 4: 1024/),
    expect.stringMatching(/^sockets node 4: .*no means$/),
    expect.stringMatching(/^user node 4: /),
    expect.stringMatching(/^releases .*9\.9\.9 \(node 4\)/),
  ]);
  expect(notesOn(changed)).toEqual([expect.stringContaining('of broker 5;')]);
});

/** Nodes 1 to 3 have a controller, and node 4 has only a broker. `names`: the common names of their certificates. */
async function superUserAdvice(line: string, names: readonly (string | null)[]): Promise<readonly string[]> {
  const facts = await factsWith({ line });
  const listeners = names.map((name, at): ListenerVerdict => {
    const certificate = { subject: `CN=${name}`, serialNumber: '01', expiryTimestampMs: 2 ** 42, authority: null };
    return {
      ...{ nodeId: at + 1, role: IDS.includes(at + 1) ? 'CONTROLLER' : 'BROKER', name: 'ANY', address: 'a:1' },
      ...{ state: 'WORKING', hasWorked: true, detail: null, failingForMs: 0, isIdentified: true },
      certificate: name === null ? null : certificate,
    };
  });
  const findings = examineCluster({ ...facts, health: { ...facts.health, listeners } });
  return findings.flatMap(({ check, message }) => (check === 'super-users' ? message : []));
}

const NAMES = ['controller-1', 'controller-2', 'controller-3', 'broker-4'];
const SHARED_RULE = 'ssl.principal.mapping.rules=RULE:^CN=broker-[0-9]+$/CN=broker/,DEFAULT';

test.each([
  ['the super user User:CN=broker', `super.users=User:CN=broker\n${SHARED_RULE}`, NAMES.slice(0, 3)],
  ['super.users has the broker User:CN=broker-4,', 'super.users=User:CN=controller-2;User:CN=broker-4', NAMES],
  [
    'super.users has the broker User:b4,',
    'super.users=User:b4\nssl.principal.mapping.rules=RULE:CN=(.).*-(.)/$1$2/',
    NAMES,
  ],
])('says how to take brokers out of super.users if it finds "%s"', async (text, line, names) => {
  expect(await superUserAdvice(line, names)).toEqual([expect.stringMatching(`^node 2: .*${text}.*acls add --broker`)]);
});

test.each([
  ['has its own ACLs', '', NAMES],
  ['shares a user that is no super user', SHARED_RULE, NAMES],
  ['shares its name with the controllers', 'super.users=User:CN=node', NAMES.map(() => 'node')],
  ['may share it with a controller that was not seen', 'super.users=User:CN=broker-4', [null, ...NAMES.slice(1)]],
])('does not call a broker a super user if it %s', async (_, line, names) => {
  expect(await superUserAdvice(line, names)).toEqual([]);
});
