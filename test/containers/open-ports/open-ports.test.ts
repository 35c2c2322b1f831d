/** Makes the table of docs/ports.md from running nodes. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { runCommand } from '../../machines/command.ts';
import type { Container } from '../container.ts';
import { Hosts } from '../hosts.ts';
import { CONTROLLER_IMAGE } from '../images.ts';
import {
  type Deployment,
  MACHINES,
  type Node,
  renderChart,
  startGoLive,
  startPods,
  startServices,
} from './deployments.ts';
import type { Credentials, Visit } from './visitor-main.ts';

const TOPIC = 'orders';
const SPEAKS: Readonly<Record<number, Visit['speaks']>> = {
  9092: 'broker',
  9093: 'controller',
  9094: 'broker',
  9095: 'broker',
  9190: 'http',
  29092: 'broker',
};
const SECURED = [
  'nodes.replicas=0,controllers.replicas=3,brokers.replicas=1',
  'sasl.secret=s,tls.secret=t,outside.type=LoadBalancer,monitoring.serviceMonitor=true',
].join();

type Start = (hosts: Hosts) => Deployment | Promise<Deployment>;
const plain = (file: string): string => readFileSync(`deploy/kubernetes/${file}`, 'utf8');

/** What is tested, the heading of its table, and how to start it. */
const DEPLOYMENTS: readonly (readonly [string, string, Start])[] = [
  ['Go live', 'Go live', startGoLive],
  ["the chart's defaults", 'Kubernetes, by default', (hosts) => startPods(hosts, renderChart('nodes.replicas=3'))],
  ['kubernetes/nodes.yaml', 'Kubernetes, by default', (hosts) => startPods(hosts, plain('nodes.yaml'))],
  ['kubernetes/quorate.yaml', 'Kubernetes, controllers alone', (hosts) => startPods(hosts, plain('quorate.yaml'))],
  ['the secured chart', 'Kubernetes, with passwords and TLS', (hosts) => startPods(hosts, renderChart(SECURED))],
  [
    'compose/nodes.yaml',
    'Compose, combined nodes',
    (hosts) => startServices(hosts, ['nodes.yaml', 'node-1'], ['nodes.yaml', 'node-2']),
  ],
  [
    'compose/compose.yaml and kafka.yaml',
    'Compose, separate controllers',
    (hosts) =>
      startServices(
        hosts,
        ['compose.yaml', 'controller-1'],
        ['compose.yaml', 'controller-2'],
        ['kafka.yaml', 'kafka-101'],
      ),
  ],
];

function rowsInManual(heading: string): readonly string[] {
  const sections = readFileSync('docs/ports.md', 'utf8').split(/^## /m);
  const section = sections.find((each) => each.startsWith(`${heading}\n`)) ?? '';
  return section.match(/^\| \d.*/gm) ?? [];
}

/** The ports of all sockets of the machine that wait for TCP or UDP. Those on the loopback have random numbers. */
function openPorts({ site }: Hosts, { machine }: Node): { ports: readonly number[]; hasLoopback: boolean } {
  const sockets = runCommand([...site.network.wrapper(machine), 'ss', '-Hltun']).trim();
  const addresses = sockets.split('\n').map((line) => line.split(/ +/)[4] ?? '');
  const open = addresses.filter((address) => !address.startsWith('127.0.0.1:'));
  const ports = new Set(open.map((address) => Number(address.split(':').at(-1))));
  return { ports: [...ports].toSorted((a, b) => a - b), hasLoopback: open.length < addresses.length };
}

async function untilServing({ nodes, hasBroker }: Deployment): Promise<void> {
  const { container } = must(nodes[0], 'a controller');
  const file = container.tryExec('test', '-f', 'server.properties').isOk ? ['-c', 'server.properties'] : [];
  const quorate = (args: string) => container.tryExec('quorate', ...args.split(' '), ...file);
  await container.until(() => quorate('brokers list').isOk, 'a leader');
  for (const node of nodes.filter(({ role }) => role !== 'controller'))
    await node.container.until(() => node.container.log(5000).includes('Kafka Server started'), 'the broker');
  if (hasBroker)
    expect(quorate(`topics create --topic ${TOPIC} --partitions 1 --replication-factor 1`)).toMatchObject({
      isOk: true,
    });
}

function startVisitor(hosts: Hosts): Container {
  const mounts = [`--volume=${process.cwd()}:/src:ro`, `--volume=${hosts.site.dir}:${hosts.site.dir}:ro`];
  const flags = ['--entrypoint=sleep', '--user=0', ...mounts];
  return hosts.start('clients', { hostname: 'visitor', image: CONTROLLER_IMAGE, flags, args: ['infinity'] });
}

test.for(DEPLOYMENTS)('the manual has every open port of %s, and what it allows', async ([, heading, start]) => {
  const hosts = new Hosts(MACHINES);
  const deployment = await start(hosts);
  await untilServing(deployment);
  const { nodes, credentials: known } = deployment;
  const visitor = startVisitor(hosts);
  const rows: string[] = [];
  for (const node of new Map(nodes.map((each) => [each.role, each])).values()) {
    const { ports, hasLoopback } = openPorts(hosts, node);
    expect(hasLoopback, 'only a combined node listens on the loopback').toBe(node.role === 'node');
    for (const port of ports) {
      const speaks = must(SPEAKS[port], `the protocol of port ${port}`);
      // A node without a controller has only probes there, and no TLS.
      const isTls = known !== null && !(speaks === 'http' && node.role === 'broker');
      const abilities = (credentials: Credentials): string => {
        const topic = deployment.hasBroker ? TOPIC : null;
        const visit: Visit = { host: node.host, port, speaks, isTls, credentials, topic };
        const output = visitor.exec('node', '/src/test/containers/open-ports/visitor-main.ts', JSON.stringify(visit));
        const results = Object.entries<boolean>(JSON.parse(output));
        const allowed = results.flatMap(([name, isAllowed]) => (isAllowed ? [name] : []));
        return allowed.length === results.length ? '**everything**' : allowed.join(', ') || 'nothing';
      };
      // This shows that the visitor's attempts can succeed with TLS and credentials.
      if (known !== null && node.role === 'controller') expect(abilities(known.admin)).toBe('**everything**');
      const cells = [abilities(known?.anonymous ?? {}), ...(known === null ? [] : [abilities(known.prometheus)])];
      rows.push(`| ${[`${port} of a ${node.role}`, node.admits(port), ...cells].join(' | ')} |`);
    }
  }
  expect(rows).toEqual(rowsInManual(heading));
});
