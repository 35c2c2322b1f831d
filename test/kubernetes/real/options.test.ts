/** Installs the chart with each main option. Kubernetes must create its pods, and Quorate accept their settings. */
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ENVIRONMENT } from '../../../src/config/environment/environment-source.ts';
import { mountedFile } from '../../../src/config/kafka/image-variables.ts';
import { readKafkaBroker } from '../../../src/config/kafka/kafka-broker.ts';
import { loadBrokerDetails } from '../../../src/config/kafka/kafka-broker-details.ts';
import { loadInterBrokerLogin } from '../../../src/config/kafka/kafka-broker-login.ts';
import { readProperties } from '../../../src/config/kafka/properties-text.ts';
import { configOfEnvironment, loadConfig, readConfigFile } from '../../../src/config/load-config.ts';
import { checkNode } from '../../../src/node/checks/check-node.ts';
import type { Finding } from '../../../src/node/checks/doctor-finding.ts';
import { type ConfiguredNode, nodeOf } from '../../../src/node/configured-node.ts';
import { freePorts } from '../../e2e/cluster.ts';
import type { KubernetesObject, Texts } from '../objects.ts';
import { LocalContainer, MACHINE, ZONE } from '../pod.ts';
import { ApiServer, type Namespace } from './api-server.ts';
import { createSecrets } from './secrets.ts';

const server = new ApiServer();
beforeAll(async () => {
  await server.start();
  const setup = await server.namespace();
  await setup.apply({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name: MACHINE, labels: { 'topology.kubernetes.io/zone': ZONE } },
  });
  await setup.setStatus('node', MACHINE, { addresses: [{ type: 'ExternalIP', address: '192.0.2.7' }] });
  // These definitions accept any content. The operators' own ones are not at hand.
  for (const [group, kind] of [
    ['cert-manager.io', 'Certificate'],
    ['monitoring.coreos.com', 'ServiceMonitor'],
    ['monitoring.coreos.com', 'PrometheusRule'],
  ] as const) {
    const plural = `${kind.toLowerCase()}s`;
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
    const versions = [{ name: 'v1', served: true, storage: true, schema }];
    await setup.apply({
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: `${plural}.${group}` },
      spec: { group, scope: 'Namespaced', names: { kind, plural }, versions },
    });
  }
});
afterAll(() => server.stop());

/** Runs the init container, and loads the configuration as the node's container would. */
async function nodeIn(namespace: Namespace, { metadata, spec }: KubernetesObject<'Pod'>): Promise<ConfiguredNode> {
  const root = join(server.dir, namespace.name, metadata.name);
  const place = { pod: metadata.name, namespace: namespace.name, root, apiPort: server.port };
  const { environment } = new LocalContainer(spec.containers[0], place);
  const [certificate] = await namespace.list('Certificate');
  const hosts = ['quorate', 'quorate-node', 'quorate-broker'].map((name) => `*.${name}.${namespace.name}.svc`);
  (await createSecrets(certificate?.spec.dnsNames ?? hosts))(root);
  for (const container of spec.initContainers?.filter(({ name }) => name === 'prepare') ?? []) {
    await namespace.mountAccount(spec.serviceAccountName, root);
    const program = new LocalContainer(container, place).run(container.args ?? []);
    expect((await program.ended).code, program.stderr).toBe(0);
  }
  const around = { environment, hostname: metadata.name, imageRoot: root };
  const file = existsSync(mountedFile(around)) ? mountedFile(around) : ENVIRONMENT;
  const { bytes, text } = file === ENVIRONMENT ? { bytes: new Uint8Array(), text: null } : readConfigFile(file);
  const found = readKafkaBroker(file, bytes, text, around);
  const broker = found && { ...found, ...loadBrokerDetails(file, found.nodeId, around) };
  if (broker?.hasController === false)
    return nodeOf({ file, around, warnings: broker.warnings, config: null, broker }, null);
  const { config, warnings } = text === null ? configOfEnvironment(around) : loadConfig(file, around);
  return nodeOf({ file, around, warnings, config, broker }, null);
}

/** Those of `config validate` too. They let Kafka's own code read the broker's settings. */
async function checksOfStart(node: ConfiguredNode): Promise<readonly Finding[]> {
  // The checks bind the node's ports, and this machine may use the real ones.
  const [http = 0, ...ports] = await freePorts(2);
  const controller = node.controller && {
    ...node.controller,
    http: { host: '127.0.0.1', port: http },
    ports: node.controller.ports.map((each) => ({ ...each, host: '127.0.0.1', port: ports[0] ?? 0 })),
  };
  const broker = node.broker && { ...node.broker, listeners: [], http: null };
  const around = { ...node.around, environment: { ...process.env, ...node.around.environment } };
  const local = { ...node, around, controller, broker } as ConfiguredNode;
  return checkNode({ err: () => undefined, wallMs: Date.now }, local, 'formatAndStart');
}

async function expectAccepted(node: ConfiguredNode): Promise<void> {
  // A controller alone does not count the keys with which it logs in to brokers as used.
  expect(node.warnings.filter((warning) => !/^KAFKA_INTER_BROKER_LISTENER_NAME: is not used/.test(warning))).toEqual(
    [],
  );
  const findings = await checksOfStart(node);
  expect(findings.filter(({ status }) => status !== 'ok')).toEqual([]);
  if (node.broker !== null) expect(findings.map(({ check }) => check)).toContain('settings');
}

function brokerSettings({ broker }: ConfiguredNode): Texts {
  const properties = readProperties(Buffer.from(broker?.properties ?? []).toString());
  return Object.fromEntries(properties.map(({ key, value }) => [key, value]));
}

interface Installed {
  readonly namespace: Namespace;
  /** The node of the last pod of each StatefulSet, by the name of its container. */
  readonly nodes: Readonly<Record<string, ConfiguredNode>>;
}

async function install(
  values: object,
  podCount: number,
  prepare?: (at: Namespace) => Promise<unknown>,
): Promise<Installed> {
  const namespace = await server.namespace();
  await namespace.deploy(values);
  await prepare?.(namespace);
  const pods = new Map((await namespace.untilPods(podCount)).map((pod) => [pod.spec.containers[0].name, pod]));
  const nodes: Record<string, ConfiguredNode> = {};
  for (const [name, pod] of pods) {
    nodes[name] = await nodeIn(namespace, pod);
    await expectAccepted(nodes[name]);
  }
  return { namespace, nodes };
}

const settingsOf = ({ nodes }: Installed, name = 'node'): Texts => brokerSettings(nodes[name] as ConfiguredNode);
const APART = { nodes: { replicas: 0 }, controllers: { replicas: 3 }, brokers: { replicas: 3 } };
const OTHER_CLUSTER = 'b7gbKZSXTFmVmFBUUbJl0g';
const OPEN = { acceptedRisks: ['no-authentication'] };
const SASL = { sasl: { secret: 'passwords', users: ['app'] } };

test('the namespaces of these tests refuse a pod that is not restricted', async () => {
  const spec = { containers: [{ name: 'a', image: 'a' }] };
  const namespace = await server.namespace();
  await namespace.kubectl('wait', '--for=create', 'serviceaccount/default', '--timeout=120s');
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec };
  await expect(namespace.apply(pod)).rejects.toThrow('violates PodSecurity "restricted');
});

test("the defaults give three nodes whose rack is their machine's zone", async () => {
  const installed = await install({}, 3);
  expect(settingsOf(installed)).toMatchObject({ 'node.id': '3', 'broker.rack': ZONE, 'min.insync.replicas': '2' });
});

test('a single node has one replica of everything', async () => {
  const installed = await install({ nodes: { replicas: 1 }, singleMachine: true, rackLabel: '' }, 1);
  expect(settingsOf(installed)).toMatchObject({ 'offsets.topic.replication.factor': '1', 'min.insync.replicas': '1' });
});

test("a broker's volume of another cluster fails the checks that come before any write", async () => {
  const { nodes } = await install({ nodes: { replicas: 1, disks: 2 }, brokers: { replicas: 1, disks: 2 } }, 2);
  for (const node of Object.values(nodes)) {
    const dir = `${node.broker?.dirs[1]}`;
    mkdirSync(dir);
    writeFileSync(join(dir, 'meta.properties'), `version=1\ncluster.id=${OTHER_CLUSTER}\nnode.id=${node.nodeId}\n`);
    const refusal = { status: 'problem', message: expect.stringContaining(OTHER_CLUSTER) };
    expect(await checksOfStart(node)).toContainEqual(expect.objectContaining(refusal));
    expect(readdirSync(dir)).toEqual(['meta.properties']);
  }
});

test('controllers and brokers run apart', async () => {
  const installed = await install(APART, 6);
  expect(installed.nodes.controller).toMatchObject({ nodeId: 3, broker: null });
  expect(installed.nodes.broker).toMatchObject({ nodeId: 103, controller: null });
  expect(installed.nodes.broker?.broker?.controllers).toEqual(
    [0, 1, 2].map((ordinal) => ({ host: `quorate-${ordinal}.quorate.${installed.namespace.name}.svc`, port: 9093 })),
  );
});

test("SASL admits the users at the brokers, and only the nodes' own user at the controllers", async () => {
  const installed = await install(SASL, 3);
  expect(installed.nodes.node?.controller?.security.listeners.QUORATE.sasl?.users).toEqual([
    { name: 'node', password: 'password-of-node' },
  ]);
  expect(settingsOf(installed)['listener.name.client.plain.sasl.jaas.config']).toContain('user_app=');
  expect(JSON.stringify(settingsOf(installed))).not.toContain('password-of');
});

test('TLS from a Secret also protects the probes', async () => {
  const { namespace, nodes } = await install({ tls: { secret: 'certificate' } }, 3);
  expect(nodes.node?.controller?.security.listeners.QUORATE.protocol).toBe('tls');
  expect((await namespace.list('Pod'))[0]?.spec.containers[0].readinessProbe.httpGet.scheme).toBe('HTTPS');
});

test.each([
  [true, '192.0.2.7'],
  [false, '192.0.2.1'],
])(
  "a broker advertises its node port and its machine's address, with clusterObjects=%s",
  async (clusterObjects, host) => {
    const installed = await install({ ...OPEN, outside: { type: 'NodePort' }, clusterObjects }, 3);
    const services = await installed.namespace.list('Service');
    const port = services.find(({ metadata }) => metadata.name === 'quorate-node-2-outside')?.spec.ports[0]?.nodePort;
    expect(settingsOf(installed)).toMatchObject({
      'advertised.listeners': `PLAINTEXT://quorate-node-2.quorate-node.${installed.namespace.name}.svc:9092,OUTSIDE://${host}:${port}`,
      'broker.rack': ZONE,
    });
  },
);

test('a broker advertises its load balancer', async () => {
  const installed = await install({ ...OPEN, outside: { type: 'LoadBalancer' } }, 3, (namespace) =>
    namespace.setStatus('service', 'quorate-node-2-outside', {
      loadBalancer: { ingress: [{ hostname: 'lb.example' }] },
    }),
  );
  expect(settingsOf(installed)['advertised.listeners']).toMatch(/,OUTSIDE:\/\/lb.example:9095$/);
});

test('several disks, backups and further settings reach the node', async () => {
  const config = { 'log.retention.bytes': 10_737_418_240, 'quorate.backup.intervalMs': 7_200_000 };
  const values = { nodes: { disks: 3, storageClass: 'fast' }, backup: { claim: 'backups' }, config };
  const installed = await install(values, 3);
  expect(await installed.namespace.names('PersistentVolumeClaim')).toHaveLength(9);
  expect(installed.nodes.node?.broker?.dirs.map((dir) => dir.replace(/.*\/lib\//, ''))).toEqual([
    'quorate/data',
    'quorate-1/data',
    'quorate-2/data',
  ]);
  const backup = { dir: expect.stringMatching(/\/var\/backups\/quorate$/), intervalMs: 7_200_000 };
  expect(installed.nodes.node?.controller?.backup).toMatchObject(backup);
  expect(settingsOf(installed)['log.retention.bytes']).toBe('10737418240');
});

test.each([
  ['nodes and further brokers', { brokers: { replicas: 3, disks: 2 } }],
  ['controllers and brokers apart', APART],
])('all options work together for %s', async (_, pools) => {
  const values = {
    ...pools,
    ...SASL,
    image: { pullSecrets: ['registry'] },
    tls: { secret: 'certificate', issuer: { name: 'ca', kind: 'ClusterIssuer' } },
    outside: { type: 'LoadBalancer', domain: 'kafka.example', annotations: { internal: 'true' } },
    backup: { claim: 'backups' },
    monitoring: { serviceMonitor: true, alerts: true, labels: { release: 'prometheus' } },
  };
  const installed = await install(values, 6);
  expect(settingsOf(installed, 'broker')['advertised.listeners']).toMatch(/quorate-broker-2.kafka.example:9095$/);
  for (const [role, { file, around }] of Object.entries(installed.nodes)) {
    const login = loadInterBrokerLogin(file, around);
    const sasl = role === 'broker' ? { name: 'broker' } : { name: 'node', mechanism: 'SCRAM-SHA-512' };
    expect(login).toMatchObject({ listener: 'CLIENT', sasl, tls: { caFile: expect.any(String) } });
  }
  for (const kind of ['Certificate', 'ServiceMonitor', 'PrometheusRule', 'NetworkPolicy'] as const)
    expect(await installed.namespace.names(kind)).toHaveLength(1);
});
