/** A whole controller whose Kafka file or metadata limits connections, or who may use its console. */
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test } from 'vitest';
import { SeededRandom } from '../../../src/base/random.ts';
import { randomUuid } from '../../../src/base/uuid.ts';
import { AdminClient } from '../../../src/client/admin-client.ts';
import { parseConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import { NodeDisk } from '../../../src/engine/storage/node-disk.ts';
import { encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import { startController } from '../../../src/server/runtime/start-controller.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { format } from '../../fixtures/stored.ts';
import { SILENT } from '../runtime/formatted-node.ts';
import { HAS_ADDRESSES, OTHER, OWN, send, sized, socketFrom, THIRD } from './clients.ts';

const ONLY_THIRD = { 'max.connections.per.ip': '0', 'max.connections.per.ip.overrides': `${THIRD}:10` };

async function limitedController(values: Record<string, string>) {
  const [port = 0, httpPort = 0] = await freePorts(2);
  const dir = mkdtempSync(join(tmpdir(), 'quorate-limits-'));
  const lines = [
    'process.roles=controller',
    'node.id=1',
    `controller.quorum.voters=1@${OWN}:${port}`,
    `listeners=CONTROLLER://${OWN}:${port}`,
    'controller.listener.names=CONTROLLER',
    `log.dirs=${dir}`,
    `quorate.http.listener=${OWN}:${httpPort}`,
    ...Object.entries(values).map((entry) => entry.join('=')),
  ];
  const loaded = parseConfig('server.properties', lines.join('\n'), { hostname: 'test', environment: {} });
  const [config, random] = [nodeConfig(loaded.config, null), new SeededRandom(1)];
  const identity = { clusterId: randomUuid(random), nodeId: 1, directoryId: randomUuid(random) };
  format(new NodeDisk(config.dir), identity, [{ id: 1, directoryId: null, endpoints: config.endpoints }]);
  let running = await startController({ config, logger: SILENT });
  onTestFinished(async () => {
    await running.stop('a test');
    rmSync(dir, { recursive: true, force: true, maxRetries: 5 });
  });
  const untilReady = (): Promise<void> => until(() => running.isReady(), 'a leader');
  await untilReady();
  const restart = async (): Promise<void> => {
    await running.stop('a test');
    running = await startController({ config, logger: SILENT });
    await untilReady();
  };
  return { port, httpPort, warnings: loaded.warnings, restart };
}

async function responseTo(localAddress: string, port: number, path: string, auth?: string) {
  const request = get({ host: OWN, port, path, localAddress, agent: false, auth });
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  return { status: response.statusCode, body: await text(response) };
}

async function statusOf(localAddress: string, port: number, path: string): Promise<number | undefined> {
  return (await responseTo(localAddress, port, path)).status;
}

const PLAIN_MODULE = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const WITH_PASSWORDS = {
  'listener.security.protocol.map': 'CONTROLLER:SASL_PLAINTEXT',
  'sasl.enabled.mechanisms': 'PLAIN',
  'sasl.mechanism.controller.protocol': 'PLAIN',
  'listener.name.controller.plain.sasl.jaas.config': `${PLAIN_MODULE} username="a" password="b" user_a="b";`,
};

describe.runIf(HAS_ADDRESSES)('the HTTP port, for another machine', () => {
  const ANONYMOUS_SUPER_USER = {
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'super.users': 'User:ANONYMOUS',
  };
  const REFUSAL = expect.stringContaining('quorate.console.allowAnonymous=true');

  test.each([
    ['without ACLs', {}],
    ['with ACLs that allow everything', ANONYMOUS_SUPER_USER],
  ])('has only metrics and probes without a login, %s', async (_what, values) => {
    const { httpPort } = await limitedController(values);
    for (const path of ['/livez', '/metrics']) expect(await statusOf(OTHER, httpPort, path)).toBe(200);
    expect(await responseTo(OTHER, httpPort, '/api/topics')).toEqual({ status: 403, body: REFUSAL });
    const status = await statusOf(OWN, httpPort, '/api/ok-to-stop');
    expect(await responseTo(OTHER, httpPort, '/api/ok-to-stop')).toEqual({ status, body: REFUSAL });
    expect(await statusOf(OWN, httpPort, '/api/topics')).toBe(200);
  });

  test('has the console if a setting allows that', async () => {
    const { httpPort } = await limitedController({ 'quorate.console.allowAnonymous': 'true' });
    expect(await statusOf(OTHER, httpPort, '/api/topics')).toBe(200);
  });

  test('asks for a password, and has the console with it', async () => {
    const { httpPort } = await limitedController(WITH_PASSWORDS);
    expect(await statusOf(OTHER, httpPort, '/api/topics')).toBe(401);
    expect(await responseTo(OTHER, httpPort, '/api/topics', 'a:b')).toMatchObject({ status: 200 });
  });
});

describe.runIf(HAS_ADDRESSES)('a controller with limits for connections', () => {
  test('obeys a stored list after a restart, and lets a command on its machine remove it', async () => {
    const { port, restart } = await limitedController({});
    const store = async (isSet: boolean): Promise<void> => {
      const admin = AdminClient.connect({ bootstrap: [`${OWN}:${port}`] });
      onTestFinished(() => admin.close());
      const configs = Object.entries(ONLY_THIRD).map(([name, value]) =>
        isSet ? ({ name, operation: 'SET', value } as const) : ({ name, operation: 'DELETE', value: null } as const),
      );
      await admin.incrementalAlterConfigs([{ resourceType: 'BROKER', resourceName: '1', configs }]);
    };
    const outcomes = (): Promise<string[]> =>
      Promise.all([OWN, OTHER, THIRD].map((from) => send(socketFrom(from, port))));
    await store(true);
    expect(await outcomes()).toEqual(['closed', 'closed', 'served']);
    await restart();
    expect(await outcomes()).toEqual(['closed', 'closed', 'served']);
    await store(false);
    expect(await outcomes()).toEqual(['served', 'served', 'served']);
  });

  test('serves an excluded address probes and metrics, but not the console', async () => {
    const { httpPort } = await limitedController({ ...ONLY_THIRD, 'quorate.console.allowAnonymous': 'true' });
    const statuses = (from: string) =>
      Promise.all(['/livez', '/metrics', '/api/topics'].map((path) => statusOf(from, httpPort, path)));
    expect(await statuses(OTHER)).toEqual([200, 200, 403]);
    for (const from of [THIRD, OWN]) expect(await statuses(from)).toEqual([200, 200, 200]);
  });

  test("limits the messages of a login by its listener's size, but not those of a node", async () => {
    const { port, warnings } = await limitedController({
      ...WITH_PASSWORDS,
      'sasl.server.max.receive.size': '1000',
      'listener.name.controller.sasl.server.max.receive.size': '200',
    });
    const logIn = async (clientId: string, bytes: number): Promise<string> => {
      const socket = socketFrom(OWN, port);
      await send(socket, sized(encodeRequest('SaslHandshake', 1, 1, clientId, { mechanism: 'PLAIN' })));
      return send(
        socket,
        sized(encodeRequest('SaslAuthenticate', 1, 2, clientId, { authBytes: new Uint8Array(bytes) })),
      );
    };
    const outcomes = await Promise.all([logIn('tool', 100), logIn('tool', 300), logIn('quorate', 300)]);
    expect(outcomes).toEqual(['served', 'closed', 'served']);
    expect(warnings.filter((line) => line.includes('receive.size'))).toEqual([]);
  });
});
