/** Starts each way to deploy from its files in deploy/, with as few nodes as a quorum and a broker need. */
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { must } from '../../../src/base/assert.ts';
import { objectsIn, type PodSpec, type Texts } from '../../kubernetes/objects.ts';
import { CLUSTER_ID, variablesOf } from '../../kubernetes/pod.ts';
import { createSecrets } from '../../kubernetes/real/secrets.ts';
import type { NodeId } from '../../machines/addresses.ts';
import { runCommand } from '../../machines/command.ts';
import { interpolate } from '../compose.ts';
import { type Container, environmentFlags } from '../container.ts';
import type { Hosts } from '../hosts.ts';
import { brokerImage, CONTROLLER_IMAGE, SERVER_IMAGE } from '../images.ts';
import { stepsOf } from '../manual-cluster.ts';
import type { Credentials } from './visitor-main.ts';

export interface Node {
  readonly machine: NodeId;
  readonly host: string;
  readonly role: 'node' | 'controller' | 'broker';
  readonly container: Container;
  /** Whom the files let through to a port. */
  admits(port: number): string;
}

export interface Deployment {
  /** The first has a controller, and its commands may do everything. */
  readonly nodes: readonly Node[];
  readonly hasBroker: boolean;
  /** Their files are below the directory of the site. null: there is no TLS and no authentication. */
  readonly credentials: Readonly<Record<'anonymous' | 'prometheus' | 'admin', Credentials>> | null;
}

/** Two of three voters, and a broker. */
export const MACHINES: readonly NodeId[] = [1, 2, 4];
const HEAP = { KAFKA_HEAP_OPTS: '-Xmx300m', KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: '2097152' };
const NAMESPACE = 'streams';

export function renderChart(values: string): string {
  const all = `clusterId=${CLUSTER_ID},${values}`;
  return runCommand(['helm', 'template', 'quorate', 'deploy/helm/quorate', '--kube-version=1.35.0', '--set', all]);
}

export async function startPods(hosts: Hosts, manifests: string): Promise<Deployment> {
  const pods = objectsIn(manifests, 'StatefulSet').flatMap(({ metadata: { name }, spec: { template } }) => {
    const role = template.spec.containers[0].name as Node['role'];
    return (role === 'broker' ? ([4] as const) : ([1, 2] as const)).map((machine, ordinal) => {
      const pod = `${name}-${ordinal}`;
      return { machine, role, pod, host: `${pod}.${name}.${NAMESPACE}.svc`, spec: template.spec };
    });
  });
  for (const { host, machine } of pods) hosts.addName(host, machine);
  const secrets = join(hosts.site.dir, 'etc/quorate');
  (await createSecrets(pods.map(({ host }) => host)))(hosts.site.dir);

  const start = (machine: NodeId, pod: string, { containers: [container], volumes }: PodSpec, more: Texts) => {
    const passwords = volumes.find(({ name }) => name === 'sasl')?.secret?.items ?? [];
    const files = ['tls', ...passwords.map(({ key }) => `sasl/${key}`)];
    const flags = [
      ...environmentFlags({ ...variablesOf(container, { pod, namespace: NAMESPACE }), ...more }),
      ...files.map((file) => `--volume=${secrets}/${file}:/etc/quorate/${file}:ro`),
      ...(container.command ? [`--entrypoint=${JSON.stringify(container.command)}`] : []),
    ];
    return hosts.start(machine, { hostname: pod, image: container.image, flags, args: [] });
  };
  const [policy] = objectsIn(manifests, 'NetworkPolicy');
  const admits = (port: number): string => {
    const rules = must(policy, 'a network policy').spec.ingress;
    const rule = rules.find(({ ports }) => ports?.some((each) => each.port === port));
    if (rule === undefined) return "the release's pods";
    if (rule.from === undefined) return 'everyone';
    return JSON.stringify(rule.from).includes('quorate-client') ? 'pods with the label' : "Prometheus's namespace";
  };
  const nodes = pods.map(({ machine, role, pod, host, spec }): Node => {
    // The init container would get this address from Kubernetes.
    const hasOutside = spec.containers[0].ports.some(({ name }) => name === 'outside');
    const outside = hasOutside && { KAFKA_ADVERTISED_LISTENERS: `CLIENT://${host}:9092,OUTSIDE://${host}:9095` };
    const more = role === 'controller' ? {} : { ...HEAP, ...outside };
    return { machine, host, role, admits, container: start(machine, pod, spec, more) };
  });
  for (const { spec } of objectsIn(manifests, 'Job')) start(1, 'job', spec.template.spec, {}).exitCode();

  const ca = join(secrets, 'tls/ca.crt');
  const user = (username: string): Credentials => ({ ca, login: { username, password: `password-of-${username}` } });
  const isSecured = manifests.includes('SASL_SSL');
  return {
    nodes: nodes.toSorted((a, b) => a.machine - b.machine),
    hasBroker: nodes.some(({ role }) => role !== 'controller'),
    credentials: isSecured ? { anonymous: { ca }, prometheus: user('prometheus'), admin: user('node') } : null,
  };
}

interface Service {
  readonly image: string;
  readonly environment: Texts;
  readonly ports: readonly string[];
}

/** `services`: file and name of each, in the order of {@link MACHINES}. */
export function startServices(hosts: Hosts, ...services: readonly (readonly [string, string])[]): Deployment {
  const variables = {
    QUORATE_CLUSTER_ID: CLUSTER_ID,
    QUORATE_IMAGE: CONTROLLER_IMAGE,
    QUORATE_SERVER_IMAGE: SERVER_IMAGE,
  };
  const machineOf = (at: number): NodeId => must(MACHINES[at], 'a machine');
  for (const [at, [, name]] of services.entries()) hosts.addName(name, machineOf(at));
  const nodes = services.map(([file, host], at): Node => {
    const written: Service = parse(readFileSync(`deploy/compose/${file}`, 'utf8'), { merge: true }).services[host];
    const text = JSON.stringify([written.image, written.environment, written.ports]);
    const [image, environment, ports]: [string, Texts, string[]] = JSON.parse(interpolate(text, variables));
    const role = host.startsWith('kafka') ? 'broker' : host.startsWith('node') ? 'node' : 'controller';
    // No port is published here, so clients must be sent to the container itself.
    const advertised = environment.KAFKA_ADVERTISED_LISTENERS?.replace(/HOST:.*/, `HOST://${host}:29092`);
    const flags = environmentFlags({
      ...environment,
      ...(advertised && { ...HEAP, KAFKA_ADVERTISED_LISTENERS: advertised }),
    });
    const spec = { hostname: host, image: role === 'broker' ? brokerImage() : image, flags, args: [] };
    const admits = (port: number): string => {
      const published = ports.find((each) => each.endsWith(`:${port}`));
      if (published === undefined) return 'containers';
      return published.startsWith('127.0.0.1:') ? 'containers, and this machine' : 'everyone';
    };
    return { machine: machineOf(at), host, role, admits, container: hosts.start(machineOf(at), spec) };
  });
  return { nodes, hasBroker: true, credentials: null };
}

/** The files of install.sh, with the certificates and the ACLs of the manual, but without systemd. */
export function startGoLive(hosts: Hosts): Deployment {
  const commands = stepsOf('From fresh machines').flatMap((step) => step.commands);
  const script = (pattern: RegExp): string => commands.filter((command) => pattern.test(command)).join('\n');
  const roleOf = (id: NodeId): Node['role'] => (id <= 3 ? 'controller' : 'broker');
  const properties = (id: NodeId): string => {
    const args = `--print --role ${roleOf(id)} --host kafka-${id} ${id} kafka-1 kafka-2 kafka-3`;
    return runCommand(['sh', 'deploy/systemd/install.sh', ...args.split(' ')]);
  };
  const home = join(hosts.site.dir, 'home');
  const certificate = (name: string): string => join(home, 'certs', name);
  mkdirSync(home);
  writeFileSync(join(home, 'server.properties'), properties(1));
  const asRoot = ['--user=0', '--entrypoint=bash', '--workdir=/root', `--volume=${home}:/root`];
  const own = { hostname: 'own', image: CONTROLLER_IMAGE, flags: asRoot, args: ['-ec', script(/quorate certs /)] };
  if (hosts.start('clients', own).exitCode() !== 0) throw new Error('the certificates were not created');

  for (const id of MACHINES) hosts.addName(`kafka-${id}`, id);
  const nodes = MACHINES.map((machine): Node => {
    const [host, role, dir] = [`kafka-${machine}`, roleOf(machine), join(hosts.site.dir, `etc-${machine}`)];
    const read = (name: string): string => readFileSync(certificate(name), 'utf8');
    mkdirSync(dir);
    chmodSync(dir, 0o755);
    writeFileSync(join(dir, 'server.properties'), properties(machine));
    writeFileSync(join(dir, 'node.pem'), read(`${role}-${machine}.key`) + read(`${role}-${machine}.crt`));
    writeFileSync(join(dir, 'ca.crt'), read('ca.crt'));
    const flags = [`--volume=${dir}:/etc/quorate:ro`, '--tmpfs=/var/backups/quorate:mode=777'];
    const args = ['server', 'server.properties', '--format-if-empty', `--cluster-id=${CLUSTER_ID}`];
    const container = hosts.start(machine, { hostname: host, image: SERVER_IMAGE, flags, args });
    return { machine, host, role, container, admits: () => 'whom your firewall admits' };
  });
  const { container } = must(nodes[0], 'a controller');
  const grant = `until quorate brokers list -c server.properties; do sleep 1; done\n${script(/quorate acls /)}`;
  container.exec('timeout', '120', 'bash', '-ec', grant);
  const ca = certificate('ca.crt');
  const holder = (name: string): Credentials => ({
    ca,
    cert: certificate(`${name}.crt`),
    key: certificate(`${name}.key`),
  });
  return {
    nodes,
    hasBroker: true,
    credentials: { anonymous: { ca }, prometheus: holder('prometheus'), admin: holder('admin') },
  };
}
