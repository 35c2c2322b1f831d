/** The program `quorate shadow`, against a made-up controller that speaks Kafka's protocol. */
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { APIS } from '../../src/net/kafka/wire/apis.ts';
import { decodeRequest, encodeResponse, type Request } from '../../src/net/kafka/wire/frames.ts';
import { recordWriter } from '../../src/net/kafka/wire/records.ts';
import {
  batch,
  bytesOf,
  CLUSTER_ID,
  fetchResponse,
  type RecordValue,
  uuidOf,
} from '../migration/follower/core/kafka-messages.ts';
import { freePorts } from './cluster.ts';
import { Program, run } from './program.ts';

const CONTROLLER_REGISTRATION = 70;
/** As long as Kafka holds a fetch. */
const FETCH_WAIT_MS = 500;

function feature(name: string, featureLevel: number): RecordValue {
  return (writer) => recordWriter('FeatureLevelRecord', 0)(writer, { name, featureLevel });
}

/** The only voter and the leader of its quorum. */
class MadeUpController {
  readonly records: RecordValue[] = [feature('metadata.version', 21)];
  readonly requests: Request[] = [];
  port = 0;

  static async start(): Promise<MadeUpController> {
    const controller = new MadeUpController();
    const server = createServer((socket) => controller.#serve(socket));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    controller.port = (server.address() as AddressInfo).port;
    onTestFinished(() => void server.close());
    return controller;
  }

  get args(): readonly string[] {
    return ['shadow', '--bootstrap-controller', `127.0.0.1:${this.port}`];
  }

  #serve(socket: Socket): void {
    socket.on('error', () => socket.destroy());
    socket.on('data', (bytes: Buffer) => {
      const request = decodeRequest(bytes.subarray(4));
      this.requests.push(request);
      const send = (): void => {
        const response = Buffer.concat([Buffer.alloc(4), this.#respond(request)]);
        response.writeInt32BE(response.length - 4);
        socket.write(response);
      };
      setTimeout(send, request.api === 'Fetch' ? FETCH_WAIT_MS : 0);
    });
  }

  #respond(request: Request): Uint8Array {
    const { apiVersion: version, correlationId: id } = request;
    const leader = { leaderId: 1, leaderEpoch: 1, highWatermark: this.records.length };
    const address = { host: '127.0.0.1', port: this.port };
    if (request.api === 'Fetch') {
      const from = request.body.topics[0]?.partitions[0]?.fetchOffset ?? 0;
      const records = bytesOf(this.records.map((record, at) => batch(at, 1, [record])).slice(from));
      const nodeEndpoints = [{ nodeId: 1, ...address, rack: null }];
      const isCurrent = request.body.topics[0]?.partitions[0]?.currentLeaderEpoch === 1;
      const outcome = isCurrent ? { records } : ({ error: 'FENCED_LEADER_EPOCH' } as const);
      return encodeResponse('Fetch', version, id, { ...fetchResponse({ ...leader, ...outcome }), nodeEndpoints });
    }
    if (request.api === 'DescribeQuorum') {
      const voter = { replicaId: 1, replicaDirectoryId: uuidOf(1), logEndOffset: this.records.length };
      const partition = { partitionIndex: 0, errorCode: 0, ...leader, currentVoters: [voter], observers: [] };
      return encodeResponse('DescribeQuorum', version, id, {
        errorCode: 0,
        topics: [{ topicName: '__cluster_metadata', partitions: [partition] }],
        nodes: [{ nodeId: 1, listeners: [{ name: 'CONTROLLER', ...address }] }],
      });
    }
    if (request.api === 'DescribeCluster')
      return encodeResponse('DescribeCluster', version, id, { errorCode: 0, clusterId: CLUSTER_ID, brokers: [] });
    const served = [APIS.Fetch, APIS.DescribeQuorum, APIS.DescribeCluster];
    const apiKeys = served.map(({ key, versions }) => ({
      apiKey: key,
      minVersion: versions[0],
      maxVersion: versions[1],
    }));
    const registration = { apiKey: CONTROLLER_REGISTRATION, minVersion: 0, maxVersion: 0 };
    return encodeResponse('ApiVersions', version, id, { errorCode: 0, apiKeys: [...apiKeys, registration] });
  }
}

async function startShadow(args: readonly string[], files: Readonly<Record<string, string>> = {}) {
  const dir = mkdtempSync(join(tmpdir(), 'quorate-shadow-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, name), text);
  const [listen = '', http = ''] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const program = Program.quorate([...args, '--listen', listen, '--http', http], { cwd: dir });
  onTestFinished(() => program.stop('SIGKILL').then(() => rmSync(dir, { recursive: true })));
  await program.prints(/Can move: +yes/);
  return { program, dir, listen, http };
}

test('a shadow only reads, as replica -1, and leaves no file', async () => {
  const kafka = await MadeUpController.start();
  const { program, dir, listen, http } = await startShadow(kafka.args);
  expect(await run(['cluster', 'health', '--bootstrap-server', listen])).toMatchObject({ code: 0 });
  expect(program.stderr).toContain(`http://${http}/`);
  const second = await run([...kafka.args, '--listen', listen]);
  expect(second).toMatchObject({ code: 2, stderr: expect.stringContaining(listen) });
  expect(await program.stop()).toEqual({ code: 0, signal: null });
  expect(readdirSync(dir)).toEqual([]);
  const apis = new Set(kafka.requests.map(({ api }) => api));
  expect(apis).toEqual(new Set(['ApiVersions', 'DescribeCluster', 'DescribeQuorum', 'Fetch']));
  const ids = kafka.requests.flatMap((request) => (request.api === 'Fetch' ? request.body.replicaState.replicaId : []));
  expect(new Set(ids)).toEqual(new Set([-1]));
});

test('a shadow reports an unknown feature and an unknown record, and keeps serving', async () => {
  const kafka = await MadeUpController.start();
  const { program, listen } = await startShadow(kafka.args);
  kafka.records.push(feature('future.version', 1));
  await program.prints(/Can move: +no\n.*future\.version/);
  expect(program.stdout.match(/What will differ/g)).toHaveLength(1);
  const checked = await run([...kafka.args, '--check', '--json']);
  expect(JSON.parse(checked.stdout).differences).toContainEqual(expect.stringContaining('kafka-dump-log'));
  expect(checked.code).toBe(10);
  expect(JSON.parse(checked.stdout)).toMatchObject({ canMove: false, obstacles: [{ code: 'unsupported-feature' }] });
  kafka.records.push((writer) => writer.data(Uint8Array.of(1, 99, 0, 0)));
  await program.prints(/record at offset 2 cannot be used: .*the record type 99 is not known.* Use a release/);
  expect(await run(['topics', 'list', '--bootstrap-server', listen])).toMatchObject({ code: 0 });
  expect(await program.stop()).toEqual({ code: 0, signal: null });
});

test('a shadow takes the protection of a configuration, but not its directory or addresses', async () => {
  const kafka = await MadeUpController.start();
  const yaml = `controllers: [{ id: 1, dir: data, listeners: { QUORATE: "127.0.0.1:${kafka.port}" } }]
security:
  listeners: { QUORATE: { sasl: { mechanisms: [PLAIN], users: [{ name: admin, password: admin-secret }] } } }
  client: { sasl: { name: admin, password: admin-secret } }
  roles: { admin: ["User:admin"] }
`;
  const { dir, listen, http } = await startShadow([...kafka.args, '-c', 'cluster.yaml'], { 'cluster.yaml': yaml });
  const health = ['cluster', 'health', '--bootstrap-server', listen];
  expect(await run(health)).toMatchObject({ code: 5 });
  expect(await run([...health, '-c', join(dir, 'cluster.yaml')])).toMatchObject({ code: 0 });
  expect((await fetch(`http://${http}/metrics`)).status).toBe(401);
  expect(readdirSync(dir)).toEqual(['cluster.yaml']);
});

test('a shadow names an address at which nothing listens', async () => {
  const [closed = ''] = (await freePorts(1)).map((port) => `127.0.0.1:${port}`);
  const refused = expect.stringContaining(`${closed}: nothing accepts connections there`);
  expect(await run(['shadow', '--bootstrap-controller', closed])).toMatchObject({ code: 3, stderr: refused });
  const both = `${closed},127.0.0.1:${(await MadeUpController.start()).port}`;
  expect(await run(['shadow', '--check', '--bootstrap-controller', both])).toMatchObject({ code: 0, stderr: refused });
  expect(await run(['shadow'])).toMatchObject({ code: 2, stderr: expect.stringContaining('--bootstrap-controller') });
});
