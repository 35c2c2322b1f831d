/** Checks that everything the files under deploy/ refer to exists: commands, settings, ports, paths and other files. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import type { NodeConfig } from '../../src/config/config.ts';
import { DEFAULT_DIRECTORY } from '../../src/config/environment/environment-value.ts';
import { readKafkaBroker } from '../../src/config/kafka/kafka-broker.ts';
import { configOfEnvironment } from '../../src/config/load-config.ts';
import { nodeConfig } from '../../src/config/node-config.ts';
import { SETTINGS } from '../../src/config/settings.ts';
import { checkOpenFiles } from '../../src/node/checks/doctor-process.ts';
import { probeRoutes } from '../../src/server/http/probe-routes.ts';
import { wrongCommands } from './named-commands.ts';

const CLUSTER = 'vPeOCWypqUOSepEvx0cbog';
const read = (file: string): string => readFileSync(join('deploy', file), 'utf8');

/** The controller that a container with these variables runs. Throws for a setting that does not exist. */
function controllerOf(environment: Readonly<Record<string, string>>, hostname: string): NodeConfig {
  const { config, warnings } = configOfEnvironment({ environment, hostname });
  expect(warnings).toEqual([]);
  return nodeConfig(config, null);
}

test.each(readdirSync('deploy', { recursive: true, encoding: 'utf8' }).filter((file) => /\.\w+$|file$/.test(file)))(
  'deploy/%s uses only commands that exist',
  async (file) => expect(await wrongCommands(read(file))).toEqual([]),
);

describe('the time that a node with a broker gets to stop', () => {
  /** After its broker, the controller needs a moment. */
  const seconds = SETTINGS.timers.brokerStopTimeoutMs.default / 1000 + 30;
  const numberIn = (file: string, pattern: RegExp): number => Number(pattern.exec(read(file))?.[1]);

  test.each([
    ['systemd/quorate.service', /^TimeoutStopSec=(\d+)s$/m],
    ['compose/nodes.yaml', /^ +stop_grace_period: (\d+)s$/m],
    ['../docs/deploy.md', /`--stop-timeout`\) \| (\d+) s/],
  ])('follows from the default of brokerStopTimeoutMs in %s', (file, pattern) => {
    expect(numberIn(file, pattern)).toBe(seconds);
  });

  test('is not used up by a wait for topics that never have a replica to spare', () => {
    expect(read('kubernetes/nodes.yaml')).toMatch(/ok-to-stop .* --accept-no-spare all /);
  });

  test('includes the wait of the preStop hook in Kubernetes', () => {
    const file = 'kubernetes/nodes.yaml';
    const hookSeconds = numberIn(file, /ok-to-stop .* --wait (\d+)/);
    expect(numberIn(file, /terminationGracePeriodSeconds: (\d+)/)).toBe(hookSeconds + seconds);
  });
});

/** One line of a stage of the Dockerfile. */
function instruction(name: string, stage = 'controller'): string {
  const stages = read('docker/Dockerfile').split(/^FROM /m);
  const text = stages.find((each) => each.split('\n', 1)[0]?.endsWith(` AS ${stage}`)) ?? '';
  const [, value = ''] = new RegExp(`^${name} (.*)$`, 'm').exec(text) ?? [];
  return value;
}

describe('deploy/docker/Dockerfile', () => {
  const entry = JSON.parse(instruction('ENTRYPOINT')) as string[];

  test('starts the same program with the same flags as bin/quorate', async () => {
    const script = readFileSync('bin/quorate', 'utf8');
    const [program = '', ...flags] = entry.slice(0, -1);
    expect(script).toContain(`exec ${[program, ...flags].join(' ')} "$0"`);
    expect(script).toContain(entry.at(-1)?.replace('/app/', '../'));
    const health = JSON.parse(instruction('HEALTHCHECK').replace(/^.*? CMD /, '')) as string[];
    expect(health.slice(0, 2)).toEqual([program, entry.at(-1)]);
    const command = JSON.parse(instruction('CMD')) as string[];
    expect(await wrongCommands(`quorate ${command.join(' ')}, quorate ${health.slice(2).join(' ')}`)).toEqual([]);
  });

  test('declares the default data directory as its volume', () => {
    expect(instruction('VOLUME')).toBe(DEFAULT_DIRECTORY);
  });

  test('builds the controller image by default', () => {
    expect(read('docker/Dockerfile').trimEnd()).toMatch(/\nFROM controller$/);
  });

  test('has a .dockerignore that includes the sources of the package', () => {
    const { files } = JSON.parse(readFileSync('package.json', 'utf8')) as { readonly files: readonly string[] };
    const allowed = readFileSync('.dockerignore', 'utf8').split('\n');
    expect(files.filter((file) => file !== 'dist' && !file.startsWith('!') && !allowed.includes(`!${file}`))).toEqual(
      [],
    );
  });
});

interface ComposeService {
  readonly build?: unknown;
  readonly pull_policy?: string;
  readonly environment?: Readonly<Record<string, string | number>>;
  readonly ports?: readonly string[];
  readonly volumes?: readonly string[];
}
interface ComposeFile {
  readonly services: Readonly<Record<string, ComposeService>>;
  readonly configs?: Readonly<Record<string, { readonly content: string }>>;
}

describe('deploy/compose', () => {
  const compose = parse(read('compose/compose.yaml'), { merge: true }) as ComposeFile;
  const kafka = parse(read('compose/kafka.yaml'), { merge: true }) as ComposeFile;
  const controllers = Object.entries(compose.services)
    .filter(([name]) => name.startsWith('controller-'))
    .map(([name, service]) => {
      const given = Object.entries(service.environment ?? {}).map(([key, value]) => [key, String(value)] as const);
      expect(Object.fromEntries(given).QUORATE_CLUSTER_ID).toMatch(/^\$\{QUORATE_CLUSTER_ID:\?/);
      const environment = { ...Object.fromEntries(given), QUORATE_CLUSTER_ID: CLUSTER };
      return { name, service, node: controllerOf(environment, name) };
    });

  test('each controller has its own id, host name and data volume', () => {
    expect(controllers.map(({ node }) => node.nodeId)).toEqual([1, 2, 3]);
    for (const { name, service, node } of controllers) {
      expect(node.endpoints[0]).toMatchObject({ host: name, port: 9093 });
      expect(service.volumes).toEqual([`${name}:${node.dir}`]);
      expect(service.ports).toEqual([`127.0.0.1:919${node.nodeId}:${node.http?.port}`]);
    }
  });

  test('Prometheus scrapes every controller', () => {
    const config = parse(compose.configs?.prometheus?.content ?? '') as {
      readonly scrape_configs: readonly {
        readonly static_configs: readonly { readonly targets: readonly string[] }[];
      }[];
    };
    const targets = controllers.map(({ name, node }) => `${name}:${node.http?.port}`);
    expect(config.scrape_configs[0]?.static_configs[0]?.targets).toEqual(targets);
  });

  test('Kafka brokers use the listener name that the controllers publish', () => {
    const brokers = Object.values(kafka.services).filter(({ environment }) => environment?.KAFKA_NODE_ID !== undefined);
    expect(brokers).toHaveLength(3);
    const servers = controllers.map(({ node }) => `${node.endpoints[0]?.host}:${node.endpoints[0]?.port}`).join(',');
    for (const { environment, ports } of brokers) {
      const name = controllers[0]?.node.kafkaListenerName;
      expect(environment).toMatchObject({
        KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS: servers,
        KAFKA_CONTROLLER_LISTENER_NAMES: name,
      });
      expect(environment?.KAFKA_LISTENER_SECURITY_PROTOCOL_MAP).toContain(`${name}:PLAINTEXT`);
      const [, port] = /HOST:\/\/.*:(\d+)$/.exec(String(environment?.KAFKA_ADVERTISED_LISTENERS)) ?? [];
      // Reachable only from this machine by default.
      expect(ports).toEqual([`\${KAFKA_BIND:-127.0.0.1}:${port}:29092`]);
    }
  });
});

describe('deploy/compose/nodes.yaml', () => {
  const { services } = parse(read('compose/nodes.yaml'), { merge: true }) as ComposeFile;
  const nodes = Object.entries(services).map(([name, service]) => {
    const environment = Object.fromEntries(
      Object.entries(service.environment ?? {}).map(([key, value]) => {
        return [
          key,
          String(value)
            .replace(/\$\{KAFKA_HOST[^}]*\}/, 'kafka.example')
            .replace(/\$\{\w+:-(.*)\}/, '$1'),
        ];
      }),
    );
    const broker = readKafkaBroker('the environment', new Uint8Array(), null, { environment, hostname: name });
    return { name, service, node: controllerOf(environment, name), broker };
  });

  test('each node is broker and controller, and keeps the data of both in its volume', () => {
    expect(nodes.map(({ node }) => node.nodeId)).toEqual([1, 2, 3]);
    expect(nodes.map(({ broker }) => broker?.nodeId)).toEqual([1, 2, 3]);
    for (const { name, service, node, broker } of nodes) {
      expect(node.endpoints[0]).toMatchObject({ host: name, port: 9093 });
      expect(service.volumes).toEqual([`${name}:${broker?.dirs[0]}`]);
      expect(node.dir.startsWith(`${broker?.dirs[0]}/`)).toBe(true);
    }
  });

  test('clients on other machines are sent to a port that is open to them', () => {
    for (const { service, node, broker } of nodes) {
      const text = Buffer.from(broker?.properties ?? []).toString();
      const [, port] =
        /^advertised\.listeners=PLAINTEXT\\?:.*,HOST.*kafka\.example:(\d+)\n(?!.*^advertised)/ms.exec(text) ?? [];
      const [inside] = (broker?.listeners ?? []).slice(-1);
      expect(service.ports).toEqual([`${port}:${inside?.port}`, `127.0.0.1:919${node.nodeId}:${node.http?.port}`]);
    }
  });

  test('one service builds the image, and the others do not pull it', () => {
    const ways = nodes.map(({ service }) => (service.build === undefined ? service.pull_policy : 'build'));
    expect(ways).toEqual(['build', 'never', 'never']);
  });

  test('its image formats an empty volume, and runs both', async () => {
    const command = JSON.parse(instruction('CMD', 'server')) as string[];
    expect([command[0], await wrongCommands(`quorate ${command.join(' ')}`)]).toEqual(['server', []]);
  });
});

describe('deploy/systemd/quorate.service', () => {
  const unit = read('systemd/quorate.service');

  test('makes systemd wait for readiness and use the watchdog', () => {
    for (const line of [/^Type=notify$/m, /^NotifyAccess=all$/m, /^WatchdogSec=[1-9]/m]) expect(unit).toMatch(line);
  });

  test('a broker may write its logs and the fetched release, outside of its data', () => {
    const variables = [...unit.matchAll(/^Environment=(.*)$/gm)].flatMap(([, line = '']) => line.split(' '));
    const writable = [
      `/var/log/${/^LogsDirectory=(.*)$/m.exec(unit)?.[1]}`,
      `/var/cache/${/^CacheDirectory=(.*)$/m.exec(unit)?.[1]}`,
    ];
    const inside = variables.filter((variable) => writable.some((dir) => variable.includes(`=${dir}`)));
    expect(inside.map((variable) => variable.split('=')[0])).toEqual([
      'LOG_DIR',
      'QUORATE_KAFKA_CACHE',
      'HOME',
      'MAVEN_OPTS',
    ]);
  });

  test('a broker has enough open files, and is stopped by Quorate alone', () => {
    expect(checkOpenFiles(Number(/^LimitNOFILE=(.*)$/m.exec(unit)?.[1]), true).status).toBe('ok');
    for (const line of [/^ExecStart=quorate server /m, /^KillMode=mixed$/m, /^OOMPolicy=continue$/m])
      expect(unit).toMatch(line);
  });

  test('starts a command that exists, and may write to the default data directory', async () => {
    const command = /^ExecStart=(.*) \$SERVER_ARGS$/m.exec(unit)?.[1] ?? '';
    expect([command.startsWith('quorate '), await wrongCommands(command)]).toEqual([true, []]);
    expect(`/var/lib/${/^StateDirectory=(.*)$/m.exec(unit)?.[1]}`).toBe(DEFAULT_DIRECTORY);
  });
});

interface Port {
  readonly name: string;
  readonly port?: number;
  readonly containerPort?: number;
}
interface Probe {
  readonly httpGet: { readonly path: string; readonly port: string };
}
interface Container {
  readonly env: readonly { readonly name: string; readonly value?: string }[];
  readonly ports: readonly Port[];
  readonly volumeMounts: readonly { readonly mountPath: string }[];
  readonly startupProbe: Probe;
  readonly livenessProbe: Probe;
  readonly readinessProbe: Probe;
}

describe('deploy/kubernetes', () => {
  const [service, , set] = parseAllDocuments(read('kubernetes/quorate.yaml')).map((document) => document.toJS());
  const container = set.spec.template.spec.containers[0] as Container;
  const pods = Array.from({ length: set.spec.replicas as number }, (_, ordinal) => `${set.metadata.name}-${ordinal}`);
  const nodes = pods.map((pod) => {
    const values = container.env.map(({ name, value }) => [
      name,
      value?.replaceAll('$(NAMESPACE)', 'spaces') ?? CLUSTER,
    ]);
    return controllerOf(Object.fromEntries(values), pod);
  });

  test('each pod runs the controller that has its host name', () => {
    for (const [index, node] of nodes.entries()) {
      const host = `${pods[index]}.${service.metadata.name}.spaces.svc`;
      expect(node.endpoints).toEqual([{ name: 'QUORATE', host, port: 9093 }]);
      expect(container.volumeMounts).toEqual([{ name: 'data', mountPath: node.dir }]);
    }
    expect([set.spec.serviceName, set.spec.podManagementPolicy]).toEqual([service.metadata.name, 'Parallel']);
    expect(service.spec).toMatchObject({ clusterIP: 'None', publishNotReadyAddresses: true });
  });

  test("ports, probes and metrics match the controllers' configuration", () => {
    const ports = { quorate: nodes[0]?.ports[0]?.port, http: nodes[0]?.http?.port };
    expect(Object.fromEntries(container.ports.map(({ name, containerPort }) => [name, containerPort]))).toEqual(ports);
    expect(Object.fromEntries((service.spec.ports as Port[]).map(({ name, port }) => [name, port]))).toEqual(ports);
    const paths = probeRoutes({ problem: null, checks: [] }).map(({ path }) => path);
    for (const { httpGet } of [container.startupProbe, container.livenessProbe, container.readinessProbe])
      expect([paths.includes(httpGet.path), httpGet.port]).toEqual([true, 'http']);
    expect(container.livenessProbe.httpGet.path).toBe('/livez');
    const [endpoint] = parse(read('kubernetes/service-monitor.yaml')).spec.endpoints;
    expect(endpoint).toMatchObject({ port: 'http', path: '/metrics' });
    expect(readFileSync('src/server/runtime/http-routes.ts', 'utf8')).toContain(`path: '${endpoint.path}'`);
    const { ingress } = parse(read('kubernetes/network-policy.yaml')).spec;
    expect(ingress.flatMap((rule: { readonly ports: readonly unknown[] }) => rule.ports)).toEqual([
      { port: 'quorate' },
      { port: 'kafka' },
      { port: 'http' },
    ]);
  });

  test('pods run as the user of the image', () => {
    const { runAsUser, runAsGroup } = set.spec.template.spec.securityContext;
    expect(`${runAsUser}:${runAsGroup}`).toBe(instruction('USER'));
  });
});

describe('deploy/kubernetes/nodes.yaml', () => {
  const [service, , set] = parseAllDocuments(read('kubernetes/nodes.yaml')).map((document) => document.toJS());
  const container = set.spec.template.spec.containers[0] as Container;
  const nodes = Array.from({ length: set.spec.replicas as number }, (_, ordinal) => {
    const pod = `${set.metadata.name}-${ordinal}`;
    const values = container.env.map(({ name, value }) => [
      name,
      value?.replaceAll('$(NAMESPACE)', 'spaces').replaceAll('$(POD)', pod) ?? CLUSTER,
    ]);
    const environment = Object.fromEntries(values);
    const broker = readKafkaBroker('the environment', new Uint8Array(), null, { environment, hostname: pod });
    return { host: `${pod}.${service.metadata.name}.spaces.svc`, node: controllerOf(environment, pod), broker };
  });

  test('each pod is a broker and a controller that others reach by its name', () => {
    expect(nodes.map(({ node, broker }) => [node.nodeId, broker?.nodeId])).toEqual([1, 2, 3].map((id) => [id, id]));
    for (const { host, node, broker } of nodes) {
      expect([node.clusterId, node.endpoints[0]]).toMatchObject([CLUSTER, { host, port: 9093 }]);
      expect(Buffer.from(broker?.properties ?? []).toString()).toContain(`//${host}:9092\n`);
    }
    expect([set.spec.serviceName, set.spec.podManagementPolicy]).toEqual([service.metadata.name, 'Parallel']);
    expect(service.spec).toMatchObject({ clusterIP: 'None', publishNotReadyAddresses: true });
  });

  test('keeps the data in a folder of the volume, away from lost+found', () => {
    const volume = container.volumeMounts[0]?.mountPath;
    for (const { broker } of nodes) expect(broker?.dirs.map((dir) => dirname(dir))).toEqual([volume]);
  });

  test('names the ports that the node binds, and restarts no pod for lack of readiness', () => {
    const [first] = nodes;
    const ports = [first?.broker?.listeners[0]?.port, first?.node.ports[0]?.port, first?.node.http?.port];
    expect(container.ports.map(({ containerPort }) => containerPort)).toEqual(ports);
    expect((service.spec.ports as Port[]).map(({ port }) => port)).toEqual(ports);
    const probes = [container.startupProbe, container.livenessProbe, container.readinessProbe];
    expect(probes.map(({ httpGet }) => httpGet.path)).toEqual(['/livez', '/livez', '/readyz']);
  });
});

describe.each(['nodes', 'quorate'])('deploy/kubernetes/%s.yaml', (file) => {
  const [, , set] = parseAllDocuments(read(`kubernetes/${file}.yaml`)).map((document) => document.toJS());
  const { metadata, spec } = set.spec.template;

  test('never puts two of its three pods on one machine', () => {
    expect(spec.topologySpreadConstraints[0]).toMatchObject({
      topologyKey: 'kubernetes.io/hostname',
      maxSkew: 1,
      minDomains: set.spec.replicas,
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector: { matchLabels: metadata.labels },
    });
  });

  test('is covered by the network policy and the service monitor', () => {
    const { podSelector } = parse(read('kubernetes/network-policy.yaml')).spec;
    const { selector } = parse(read('kubernetes/service-monitor.yaml')).spec;
    for (const { matchExpressions } of [podSelector, selector])
      expect(matchExpressions[0].values).toContain(metadata.labels[matchExpressions[0].key]);
  });
});
