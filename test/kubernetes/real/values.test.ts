/** What Helm says about the chart and its values, without a cluster. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { scratchForAllTests } from '../../fixtures/scratch.ts';
import { objectsIn } from '../objects.ts';
import { CLUSTER_ID } from '../pod.ts';
import { CHART, execute } from './api-server.ts';

const NO_CLUSTER = join(scratchForAllTests(), 'kubeconfig');
const helm = (...args: readonly string[]): Promise<string> => execute(NO_CLUSTER, ['helm', ...args]);
const render = (values: string): Promise<string> =>
  helm('template', 'kafka', CHART, '--set', `clusterId=${CLUSTER_ID}`, '--set', values);

test('passes helm lint', async () => {
  expect(await helm('lint', '--strict', CHART, '--set', `clusterId=${CLUSTER_ID}`)).toContain('0 chart(s) failed');
});

test('renders the same text each time', async () => {
  const values = 'sasl.secret=s,tls.secret=t';
  expect(await render(values)).toBe(await render(values));
});

test('has the alerts of deploy/prometheus, and gives the job a name that they match', async () => {
  const text = await render('monitoring.alerts=true,monitoring.serviceMonitor=true');
  expect(objectsIn(text, 'PrometheusRule')[0]?.spec).toEqual(
    parse(readFileSync('deploy/prometheus/alerts.yml', 'utf8')),
  );
  expect(objectsIn(text, 'ServiceMonitor')[0]?.spec.endpoints).toMatchObject([
    { relabelings: [{ targetLabel: 'job', replacement: 'quorate-kafka-node' }] },
  ]);
});

test.each([
  ['allowPtrace=false', []],
  ['allowPtrace=true', ['node']],
  ['allowPtrace=true,nodes.replicas=0,controllers.replicas=3,brokers.replicas=3', ['broker']],
])('with %s, adds SYS_PTRACE only to the containers %j', async (values, names) => {
  const text = await render(values);
  const containers = objectsIn(text, 'StatefulSet').flatMap(({ spec }) => spec.template.spec.containers);
  const securityContext = { capabilities: { drop: ['ALL'], add: ['SYS_PTRACE'] } };
  expect(containers.filter((each) => JSON.stringify(each).includes('SYS_PTRACE'))).toMatchObject(
    names.map((name) => ({ name, securityContext })),
  );
  expect(text.match(/SYS_PTRACE/g) ?? []).toHaveLength(names.length);
});

test.each([
  'outside.type=NodePort,sasl.secret=s,tls.secret=t',
  'outside.type=NodePort,tls.secret=t,config.ssl\\.client\\.auth=required',
  'outside.type=NodePort,acceptedRisks={no-authentication}',
  'outside.type=NodePort,sasl.secret=s,acceptedRisks={clear-text-passwords}',
  'networkPolicy=false,sasl.secret=s',
  'sasl.secret=s,config.super\\.users=User:admin;User:node',
])('accepts %s', async (values) => {
  expect(objectsIn(await render(values), 'StatefulSet')).toHaveLength(1);
});

test("admits only the release's pods to the controllers, and its clients only to the brokers", async () => {
  const own = { key: 'app.kubernetes.io/name', operator: 'In', values: ['kafka-broker', 'kafka-node'] };
  const text = await render('allowedClients[0].ipBlock.cidr=192.0.2.0/24');
  const command = objectsIn(text, 'Pod')[0]?.metadata.labels;
  expect(objectsIn(text, 'NetworkPolicy')[0]?.spec).toMatchObject({
    podSelector: { matchExpressions: [own] },
    ingress: [
      { from: [{ podSelector: { matchExpressions: [own] } }, { podSelector: { matchLabels: command } }] },
      {
        from: [{ podSelector: { matchLabels: { 'quorate-client': 'true' } } }, { ipBlock: { cidr: '192.0.2.0/24' } }],
        ports: [{ port: 9092 }],
      },
      { ports: [{ port: 9190 }] },
    ],
  });
});

test('gives each pool only the passwords that it uses or checks', async () => {
  const pools = 'nodes.replicas=0,controllers.replicas=3,brokers.replicas=3';
  const text = await render(`${pools},sasl.secret=s,sasl.users={app},monitoring.serviceMonitor=true`);
  const passwords = objectsIn(text, 'StatefulSet').map(({ metadata, spec }) => [
    metadata.name,
    spec.template.spec.volumes.find(({ name }) => name === 'sasl')?.secret?.items?.map(({ key }) => key),
  ]);
  expect(Object.fromEntries(passwords)).toEqual({
    kafka: ['node', 'broker', 'prometheus'],
    'kafka-broker': ['broker', 'app'],
  });
});

const renderFile = (text: string): Promise<string> =>
  execute(NO_CLUSTER, ['helm', 'template', 'kafka', CHART, '--set', `clusterId=${CLUSTER_ID}`, '-f', '-'], text);

test('refuses a number that Helm would round, and takes it in quotes', async () => {
  const withNumber = (text: string): Promise<string> => renderFile(`config: { log.retention.bytes: ${text} }`);
  for (const number of ['9223372036854775807', '9007199254740993', '-9007199254740993'])
    await expect(withNumber(number)).rejects.toThrow('config.log.retention.bytes: is so large');
  expect(await withNumber('9007199254740991')).toContain('"9007199254740991"');
  expect(await withNumber("'9223372036854775807'")).toContain('"9223372036854775807"');
});

test("gives a pool's pods the user's own parts", async () => {
  const [mount, volume] = [
    { name: 'agent', mountPath: '/agent' },
    { name: 'agent', emptyDir: {} },
  ];
  const container = (name: string): object => ({ name, image: 'agent', volumeMounts: [mount] });
  const same = { affinity: { nodeAffinity: {} }, priorityClassName: 'high' };
  const nodes = {
    ...same,
    podAnnotations: { note: '{{ "a": b }}' },
    podLabels: { team: 'streams' },
    volumes: [volume],
    volumeMounts: [mount],
    initContainers: [container('copy')],
    sidecars: [container('export')],
  };
  expect(objectsIn(await renderFile(JSON.stringify({ nodes })), 'StatefulSet')[0]?.spec.template).toMatchObject({
    metadata: { annotations: nodes.podAnnotations, labels: nodes.podLabels },
    spec: {
      ...same,
      initContainers: [container('copy'), { name: 'hosts' }, { name: 'prepare' }],
      containers: [{ volumeMounts: expect.arrayContaining([mount]) }, container('export')],
      volumes: expect.arrayContaining([volume]),
    },
  });
});

test.each([
  ['clusterId=', 'clusterId: is missing'],
  ['clusterId=a b', 'clusterId: is "a b"; allowed: letters'],
  ['clusterIdSecret=s', 'clusterIdSecret'],
  ['replicaCount=3', 'replicaCount'],
  ['nodes.replica=3', "'replica'"],
  ['nodes.replicas=-1', 'nodes.replicas'],
  ['nodes.replicas=0', 'nodes.replicas'],
  ['nodes.disks=0', 'nodes.disks'],
  ['nodes.diskSize=100GB', 'nodes.diskSize'],
  ['controllers.replicas=3', 'controllers.replicas'],
  ['image.server=quorate-server:1', 'Put its tag into image.tag'],
  ['outside.type=Ingress', 'outside.type'],
  ['outside.type=NodePort,nodes.replicas=0,controllers.replicas=3', 'outside.type'],
  ['outside.domain=kafka.example', 'outside.domain'],
  ['sasl.users={app}', 'sasl.users'],
  ['sasl.secret=s,sasl.users={a b}', 'sasl.users'],
  ['tls.issuer.name=ca', 'tls.issuer'],
  ['tls.secret=t,tls.issuer.kind=Issuer', 'tls.issuer'],
  ['tls.secret=t,tls.issuer.name=ca,outside.type=NodePort', 'outside.domain'],
  ['config.log\\.dirs=/data', 'config.log.dirs'],
  ['config.log.retention.hours=1', 'config.log: is a map'],
  ['config.KAFKA_OPTS=x', 'Variables belong in the env'],
  ['config.super\\.users={a,b}', 'Write a list as text'],
  ['nodes.volumes[0].name=data', 'nodes.volumes: the name data is taken'],
  ['brokers.volumeMounts[0].name=keytab', 'brokers.volumes: lacks keytab'],
  ['nodes.podLabels.app\\.kubernetes\\.io/name=x', 'nodes.podLabels: remove'],
  ['rackLabel=shelf,clusterObjects=false', 'rackLabel'],
  ['outside.type=LoadBalancer', 'add no-authentication to acceptedRisks'],
  ['outside.type=NodePort,tls.secret=t', 'outside.type: lets everyone'],
  ['outside.type=NodePort,config.ssl\\.client\\.auth=required', 'outside.type: lets everyone'],
  ['outside.type=NodePort,sasl.secret=s', 'add clear-text-passwords to acceptedRisks'],
  ['outside.type=NodePort,sasl.secret=s,acceptedRisks={no-authentication}', 'clear-text-passwords'],
  ['networkPolicy=false', 'networkPolicy: lets everyone'],
  ['acceptedRisks={all}', 'acceptedRisks'],
  ['sasl.secret=s,sasl.users={broker},brokers.replicas=1', 'sasl.users: has broker'],
  ['sasl.secret=s,config.super\\.users=User:admin', 'config.super.users: lacks User:node'],
  [
    'sasl.secret=s,brokers.replicas=1,config.allow\\.everyone\\.if\\.no\\.acl\\.found=true',
    'would lock out every client',
  ],
  ['existing.adopt=rolling', 'existing.adopt'],
  ['existing.configSecret=c,sasl.secret=s', 'sasl.secret'],
])('refuses %s, and names the value', async (values, name) => {
  const message = await render(values).then(String, (error: Error) => error.message);
  // The schema's errors have slashes between the parts of a name. The command line is left out.
  expect(/: Error: (.*)/s.exec(message)?.[1]?.replaceAll('/', '.')).toContain(name);
});
