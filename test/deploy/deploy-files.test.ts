/** Checks that everything the files under deploy/ refer to exists: commands, settings, ports, paths and other files. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { NodeConfig } from '../../src/config/config.ts';
import { DEFAULT_DIRECTORY } from '../../src/config/environment/environment-value.ts';
import { readKafkaBroker } from '../../src/config/kafka/kafka-broker.ts';
import { configOfEnvironment } from '../../src/config/load-config.ts';
import { nodeConfig } from '../../src/config/node-config.ts';
import { SETTINGS } from '../../src/config/settings.ts';
import { checkOpenFiles } from '../../src/node/checks/doctor-process.ts';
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
            .replace(/^\$\{QUORATE_CLUSTER_ID:\?.*/, CLUSTER),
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

  test('clients are sent to a port that is published, by default only to this machine', () => {
    for (const { service, node, broker } of nodes) {
      const text = Buffer.from(broker?.properties ?? []).toString();
      const [, port] =
        /^advertised\.listeners=PLAINTEXT\\?:.*,HOST.*kafka\.example:(\d+)\n(?!.*^advertised)/ms.exec(text) ?? [];
      const [inside] = (broker?.listeners ?? []).slice(-1);
      expect(service.ports).toEqual([
        `\${KAFKA_BIND:-127.0.0.1}:${port}:${inside?.port}`,
        `127.0.0.1:919${node.nodeId}:${node.http?.port}`,
      ]);
    }
  });

  test('has no cluster id of its own', () => {
    for (const { service } of nodes) expect(service.environment?.CLUSTER_ID).toMatch(/^\$\{QUORATE_CLUSTER_ID:\?/);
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
    for (const line of [/^ExecStart=quorate server /m, /^KillMode=process$/m, /^OOMPolicy=continue$/m])
      expect(unit).toMatch(line);
  });

  test('starts a command that exists, and may write to the default data directory', async () => {
    const command = /^ExecStart=(.*) \$SERVER_ARGS$/m.exec(unit)?.[1] ?? '';
    expect([command.startsWith('quorate '), await wrongCommands(command)]).toEqual([true, []]);
    expect(`/var/lib/${/^StateDirectory=(.*)$/m.exec(unit)?.[1]}`).toBe(DEFAULT_DIRECTORY);
  });
});
