import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { SeededRandom } from '../../../src/base/random.ts';
import { randomUuid } from '../../../src/base/uuid.ts';
import { parseBootstrap } from '../../../src/client/core/address.ts';
import { isServing } from '../../../src/client/is-serving.ts';
import type { NodeConfig } from '../../../src/config/config.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import { formatDirectory } from '../../../src/engine/storage/format.ts';
import { NodeDisk } from '../../../src/engine/storage/node-disk.ts';
import { LIMIT_DESCRIPTIONS } from '../../../src/server/runtime/limit-descriptions.ts';
import type { NodeLogger } from '../../../src/server/runtime/logger.ts';
import { startController } from '../../../src/server/runtime/start-controller.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { formattedNode, SILENT } from './formatted-node.ts';

const servers: Server[] = [];
let dir = '';

afterEach(() => {
  for (const server of servers.splice(0)) server.close();
  rmSync(dir, { recursive: true, force: true, maxRetries: 5 });
});

function listen(onConnection: () => void): Promise<number> {
  return new Promise((resolve) => {
    const server = createServer((socket) => {
      onConnection();
      socket.destroy();
    });
    servers.push(server);
    server.listen(0, '127.0.0.1', () => {
      const address = server.address();
      resolve(address !== null && typeof address === 'object' ? address.port : 0);
    });
  });
}

function formatted(ports: readonly number[], host?: string): NodeConfig {
  const node = formattedNode(ports, host === undefined ? {} : { host });
  dir = node.dir;
  return node.config;
}

test('a running controller has exactly the documented limits', async () => {
  const [port = 0] = await freePorts(1);
  const config = formatted([port]);
  const running = await startController({ config, logger: SILENT });
  const bounds = running.bounds();
  await running.stop('a test');
  expect(bounds.map(({ name }) => name)).toEqual(Object.keys(LIMIT_DESCRIPTIONS));
  const limits = Object.fromEntries(bounds.map(({ name, limit }) => [name, limit]));
  const { maxWaitingCommands, maxUncommittedBytes, maxFollowStreams } = config.limits;
  expect(limits).toMatchObject({
    waiting_commands: maxWaitingCommands,
    uncommitted_bytes: maxUncommittedBytes,
    follow_streams: maxFollowStreams,
    command_streams: 10 * maxFollowStreams,
  });
  expect(bounds.filter(({ refused }) => refused !== 0)).toEqual([]);
  const settings = readFileSync('docs/settings.md', 'utf8');
  expect(bounds.filter(({ name }) => !settings.includes(`\`${name}\``))).toEqual([]);
});

test('the health check passes while the controller serves and fails after it stops', async () => {
  const [port = 0] = await freePorts(1);
  const query = { address: `127.0.0.1:${port}`, timeoutMs: 10_000, tls: null };
  const running = await startController({ config: formatted([port]), logger: SILENT });
  try {
    await until(() => isServing(query), 'the only controller to serve');
  } finally {
    await running.stop('a test');
  }
  await expect(isServing(query)).rejects.toMatchObject({ code: 'UNREACHABLE' });
});

test.each([
  ['says so if it was the leader', 1, 'active-controller', true],
  ['does not say that it led if it did not', 3, 'role-changed', undefined],
])('a controller that ends with a fatal error %s', async (_, voters, fatalEvent, failedAsLeader) => {
  const log: NodeLogger['log'] = (_level, event) => {
    if (event === fatalEvent) throw new Error('a bug');
  };
  const running = await startController({ config: formatted(await freePorts(voters)), logger: { ...SILENT, log } });
  expect(await running.stopped).toEqual({ exitCode: 1, problem: null, failedAsLeader });
});

const hasIpv6 = Object.values(networkInterfaces()).some((list) => list?.some(({ address }) => address === '::1'));

test.skipIf(!hasIpv6)('reports the address of an IPv6 listener in a form that clients accept', async () => {
  const [port = 0] = await freePorts(1);
  const running = await startController({ config: formatted([port], '[::1]'), logger: SILENT });
  const { address } = running;
  await running.stop('a test');
  expect(parseBootstrap([address])).toEqual([`[::1]:${port}`]);
});

test("a new controller finds the leader if its configuration lists only other nodes' addresses", async () => {
  dir = mkdtempSync(join(tmpdir(), 'quorate-node-'));
  const ports = await freePorts(2);
  const servers = ports.map((port) => `127.0.0.1:${port}`);
  const random = new SeededRandom(1);
  const clusterId = randomUuid(random);
  const nodes = servers.map((server, index) => {
    const file = join(dir, `${index + 1}.properties`);
    const lines = [
      'process.roles=controller',
      `node.id=${index + 1}`,
      'controller.listener.names=CONTROLLER',
      `listeners=CONTROLLER://${server}`,
      `controller.quorum.bootstrap.servers=${servers.join(',')}`,
      `log.dirs=${join(dir, `node-${index + 1}`)}`,
    ];
    writeFileSync(file, lines.join('\n'));
    const config = nodeConfig(loadConfig(file).config, null);
    const { nodeId, endpoints } = config;
    formatDirectory(new NodeDisk(config.dir), {
      properties: { clusterId, nodeId, directoryId: randomUuid(random) },
      bootstrapRecords: [{ kind: 'FeatureLevel', name: 'metadata.version', level: 21 }],
      metadataVersion: 21,
      voters: index === 0 ? [{ id: nodeId, directoryId: null, endpoints, kraftVersion: { min: 0, max: 1 } }] : null,
      wallMs: 0,
    });
    return config;
  });
  const leaders: unknown[] = [];
  const log: NodeLogger['log'] = (_level, event, fields) => {
    if (event === 'role-changed') leaders.push(fields?.leaderId);
  };
  const running = await Promise.all(
    nodes.map((config, index) => startController({ config, logger: index === 0 ? SILENT : { ...SILENT, log } })),
  );
  try {
    await until(() => leaders.includes(1), 'the new controller to follow the leader');
  } finally {
    await Promise.all(running.map((node) => node.stop('a test')));
  }
});

test('if the port is in use, startup fails without contacting peers and unlocks the directory', async () => {
  const taken = await listen(() => {});
  let contacts = 0;
  const peer = await listen(() => {
    contacts++;
  });
  const config = formatted([taken, peer]);
  for (let attempt = 0; attempt < 2; attempt++) {
    await expect(startController({ config, logger: SILENT })).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
  }
  expect(contacts).toBe(0);
});
