/**
 * Three controllers with mutual TLS and a real broker, while 100 addresses send costly handshakes and key updates to
 * each controller (`clients.ts`). Meanwhile the broker restarts, and a client with a long RSA chain connects.
 */
import { spawn } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { connect as connectTcp } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect, createSecureContext, type SecureContext } from 'node:tls';
import { messageOf } from '../../src/base/error.ts';
import { OutgoingConnection } from '../../src/net/kafka/outgoing-connection.ts';
import { CONTROLLERS } from '../../src/server/kafka/refusals.ts';
import { KafkaProcesses } from '../../test/kafka/real/kafka-processes.ts';
import { type Content, issue } from '../../test/net/tls/any-certificate.ts';
import { WITH_STALL_PROBE } from '../../test/ports/costly/costly-node.ts';
import { ms, spread } from '../table.ts';

type Note = (what: string, value: string, goal?: string) => void;

const SECONDS = Number(process.env.QUORATE_BENCH_FLOOD_SECONDS ?? 600);
const HOST = '127.0.0.1';
const BROKER = 101;
const RESTARTS = 3;

export async function flood(note: Note): Promise<void> {
  using dir = mkdtempDisposableSync(join(tmpdir(), 'quorate-bench-'));
  const { lines, client } = writeCertificates(dir.path);
  const wrapperOf = (): readonly string[] => ['env', `NODE_OPTIONS=${WITH_STALL_PROBE.join(' ')}`];
  const cluster = await KafkaProcesses.start(3, lines, 'quorate', [], { wrapperOf });
  try {
    await cluster.startBroker(BROKER, { properties: lines });
    await measure(cluster, client, note);
  } finally {
    await cluster.destroy();
  }
}

async function measure(cluster: KafkaProcesses, client: SecureContext, note: Note): Promise<void> {
  const ports = cluster.controllers.split(',').map((address) => Number(address.split(':')[1]));
  const calmRestartMs = await restartBroker(cluster);
  const known = await Promise.all(ports.map((port) => getIn(port, client)));
  const logs = (): readonly string[] => cluster.controllerIds.map((id) => cluster.log(`controller-${id}`));
  const [electionsBefore, logsBefore] = [cluster.elections(), logs()];
  const program = join(import.meta.dirname, `clients${extname(import.meta.filename)}`);
  const floods = ['handshakes', 'key updates'].map((kind) => {
    const child = spawn(process.execPath, [program, kind, ...ports.map(String)], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    return { kind, child, connections: text(child.stdout) };
  });
  const endMs = performance.now() + 1000 * SECONDS;
  const repeat = async (gapMs: number, work: () => Promise<unknown>): Promise<readonly number[]> => {
    const durations: number[] = [];
    for (; performance.now() < endMs; await sleep(gapMs)) durations.push(await timed(work));
    return durations;
  };
  const restartMeanwhile = async (): Promise<readonly number[]> => {
    const durations: number[] = [];
    while (durations.length < RESTARTS) {
      await sleep((1000 * SECONDS) / (2 * RESTARTS));
      durations.push(await restartBroker(cluster));
    }
    return durations;
  };
  const [entries, failures]: [number[], string[]] = [[], []];
  let newAddresses = 0;
  const tryNewAddress = async (port: number): Promise<void> => {
    const [startMs, count] = [performance.now(), newAddresses++];
    try {
      (await getIn(port, client, `127.1.${Math.floor(count / 250)}.${1 + (count % 250)}`)).close();
      entries.push(performance.now() - startMs);
    } catch (thrown) {
      failures.push(`${Math.round(SECONDS + (startMs - endMs) / 1000)} s (${messageOf(thrown)})`);
    }
  };
  const [restarts, , waits] = await Promise.all([
    restartMeanwhile(),
    Promise.all(ports.map((port) => repeat(5000, () => tryNewAddress(port)))),
    Promise.all(known.map((connection) => repeat(20, () => describe(connection)))),
  ]).finally(() => {
    for (const { child } of floods) child.kill();
  });
  for (const connection of known) connection.close();
  const stalls = logs().flatMap((log, at) => [...log.slice(logsBefore[at]?.length).matchAll(/^stall of (\d+) ms/gm)]);
  const longest = (values: readonly number[]): string => ms(values.reduce((a, b) => Math.max(a, b), 0));
  for (const { kind, connections } of floods)
    note(`flood of ${SECONDS} s: connections with ${kind}`, (await connections).trim());
  note('flood: elections', String(cluster.elections() - electionsBefore), '0');
  note('flood: longest stall, in processor time', longest(stalls.map(([, each]) => Number(each))), '≤ 200 ms');
  note('flood: longest wait for a response on an open connection', longest(waits.flat()));
  note(`flood: ${entries.length} clients at new addresses get in with four RSA 4096 certificates`, spread(entries));
  note('flood: such clients that do not get in, by their start', failures.join(', ') || 'none');
  note('flood: a broker stops, starts and serves', `${spread(restarts)}; before the flood ${ms(calmRestartMs)}`);
}

/** Returns the lines for the nodes' files, and the same chain for a client. */
function writeCertificates(dir: string): { readonly lines: readonly string[]; readonly client: SecureContext } {
  const holder = (name: string, more: Partial<Content>): Content => ({
    name: [[['CN', name]]],
    key: generateKeyPairSync('rsa', { modulusLength: 4096 }),
    ...more,
  });
  const authority = (name: string): Content => holder(name, { isAuthority: true });
  const [node, root] = [holder('node', { hosts: [HOST] }), authority('root')];
  const holders = [node, authority('issuing'), authority('policy'), root];
  const cert = holders.map((each, at) => issue(each, holders[at + 1] ?? root)).join('');
  const [key, ca] = [node.key.privateKey.export({ type: 'pkcs8', format: 'pem' }), `${issue(root)}`];
  writeFileSync(join(dir, 'node.pem'), `${key}${cert}`);
  writeFileSync(join(dir, 'ca.crt'), ca);
  const lines = [
    ...['listener.security.protocol.map=CONTROLLER:SSL,PLAINTEXT:PLAINTEXT', 'ssl.client.auth=required'],
    ...['ssl.keystore.type=PEM', `ssl.keystore.location=${join(dir, 'node.pem')}`],
    ...['ssl.truststore.type=PEM', `ssl.truststore.location=${join(dir, 'ca.crt')}`],
  ];
  return { lines, client: createSecureContext({ key, cert, ca }) };
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work();
  return performance.now() - startMs;
}

function restartBroker(cluster: KafkaProcesses): Promise<number> {
  return timed(async () => {
    await cluster.kill(`broker-${BROKER}`, 'SIGTERM');
    await cluster.startBroker(BROKER);
  });
}

async function getIn(port: number, secureContext: SecureContext, localAddress = HOST): Promise<OutgoingConnection> {
  const socket = connectTcp({ host: HOST, port, localAddress });
  const connection = OutgoingConnection.withoutLogin(connect({ socket, host: HOST, secureContext }), 'bench');
  await connection.refreshVersions();
  await describe(connection);
  return connection;
}

/** This request needs a principal. */
async function describe(connection: OutgoingConnection): Promise<void> {
  const { errorCode, errorMessage } = await connection.request('DescribeCluster', { endpointType: CONTROLLERS });
  if (errorCode !== 0) throw new Error(`the controller refuses the request: ${errorMessage}`);
}
