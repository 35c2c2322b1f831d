/**
 * What a new connection with mutual TLS costs a controller with a Kafka file, divided by the cost in the last release.
 * Both run at the same time, and get their connections in alternating rounds.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, createSecureContext, type SecureContext } from 'node:tls';
import { must } from '../src/base/assert.ts';
import { OutgoingConnection } from '../src/net/kafka/outgoing-connection.ts';
import { CONTROLLERS } from '../src/server/kafka/refusals.ts';
import { freePorts } from '../test/e2e/cluster.ts';
import { buildLastRelease } from '../test/e2e/last-release.ts';
import { QUORATE } from '../test/e2e/program.ts';
import { until } from '../test/e2e/until.ts';
import { type Content, issue, type KeyType, keyFor } from '../test/net/tls/any-certificate.ts';
import { processorMs } from './fixture.ts';
import { ms, quantile } from './table.ts';

type Note = (what: string, value: string, goal?: string) => void;

const KEY_TYPES: readonly KeyType[] = ['RSA 2048', 'P-256'];
const WARM_UP_ROUNDS = 2;
const ROUNDS = 10;
const CONNECTIONS = 200;

interface Controller {
  readonly pid: number;
  readonly port: number;
}

interface Cost {
  readonly 'processor time': number;
  readonly 'time until the second response, p50': number;
}

export async function connections(note: Note): Promise<void> {
  const dir = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
  try {
    const released = await buildLastRelease(dir);
    for (const keyType of KEY_TYPES) {
      const folder = join(dir, keyType.replace(' ', '-'));
      const client = writeCertificates(folder, keyType);
      const pairs = await withController(QUORATE, folder, client, (current) =>
        withController(released, folder, client, (old) => alternate(current, old, client)),
      );
      for (const what of ['processor time', 'time until the second response, p50'] as const) {
        const ratios = pairs.map(([current, old]) => current[what] / old[what]);
        const [low, middle, high] = [0.25, 0.5, 0.75].map((q) => quantile(ratios, q).toFixed(2));
        const [current, old] = ([0, 1] as const).map((side) => pairs.map((pair) => pair[side][what]));
        const medians = `${ms(quantile(current ?? [], 0.5))} against ${ms(quantile(old ?? [], 0.5))}`;
        const figure = `${middle} (quartiles ${low} and ${high}; ${medians})`;
        note(`a connection with ${keyType}, ${what}, divided by that of the last release`, figure, '≤ 1.05');
      }
    }
  } finally {
    rmSync(dir, { recursive: true });
  }
}

/** Returns the same for a client. */
function writeCertificates(folder: string, keyType: KeyType): SecureContext {
  const authority: Content = { name: [[['CN', 'ca']]], key: keyFor(keyType, 'ca'), isAuthority: true };
  const pair = keyFor(keyType, 'node');
  const cert = `${issue({ name: [[['CN', 'node']]], key: pair, hosts: ['127.0.0.1'] }, authority)}`;
  const [key, ca] = [pair.privateKey.export({ type: 'pkcs8', format: 'pem' }), `${issue(authority)}`];
  mkdirSync(folder);
  writeFileSync(join(folder, 'node.pem'), `${key}${cert}`);
  writeFileSync(join(folder, 'ca.crt'), ca);
  return createSecureContext({ key, cert, ca });
}

async function withController<T>(
  program: string,
  folder: string,
  client: SecureContext,
  work: (controller: Controller) => Promise<T>,
): Promise<T> {
  const [port = 0] = await freePorts(1);
  const file = join(folder, `${port}.properties`);
  const lines = [
    ...['process.roles=controller', 'node.id=1', `controller.quorum.voters=1@127.0.0.1:${port}`],
    ...[`listeners=CONTROLLER://127.0.0.1:${port}`, 'controller.listener.names=CONTROLLER'],
    ...['listener.security.protocol.map=CONTROLLER:SSL', 'ssl.client.auth=required'],
    ...['ssl.keystore.type=PEM', `ssl.keystore.location=${join(folder, 'node.pem')}`],
    ...['ssl.truststore.type=PEM', `ssl.truststore.location=${join(folder, 'ca.crt')}`],
    `log.dirs=${join(folder, `data-${port}`)}`,
  ];
  writeFileSync(file, `${lines.join('\n')}\n`);
  const start = (...args: readonly string[]) =>
    spawn(program, [...args, '-c', file], { stdio: ['ignore', 'ignore', 'inherit'] });
  await once(start('storage', 'format', '-t', 'AAAAAAAAQACAAAAAAAAAAQ', '--release-version', '4.4'), 'exit');
  const child = start('controller');
  const ended = once(child, 'exit');
  try {
    await until(() => visit(port, client).then(() => true), 'the controller', 60_000);
    return await work({ pid: must(child.pid, 'it has started'), port });
  } finally {
    child.kill();
    await ended;
  }
}

async function alternate(current: Controller, old: Controller, client: SecureContext): Promise<[Cost, Cost][]> {
  const pairs: [Cost, Cost][] = [];
  for (let round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
    const isCurrentFirst = round % 2 === 0;
    const first = await costAt(isCurrentFirst ? current : old, client);
    const second = await costAt(isCurrentFirst ? old : current, client);
    if (round >= 0) pairs.push(isCurrentFirst ? [first, second] : [second, first]);
  }
  return pairs;
}

async function costAt({ pid, port }: Controller, client: SecureContext): Promise<Cost> {
  const before = processorMs([pid]);
  const times: number[] = [];
  for (let count = 0; count < CONNECTIONS; count++) {
    const startedMs = performance.now();
    await visit(port, client);
    times.push(performance.now() - startedMs);
  }
  return {
    'processor time': (processorMs([pid]) - before) / CONNECTIONS,
    'time until the second response, p50': quantile(times, 0.5),
  };
}

/** Connects as a tool does. The second request needs a principal. */
async function visit(port: number, secureContext: SecureContext): Promise<void> {
  const connection = OutgoingConnection.withoutLogin(connect({ host: '127.0.0.1', port, secureContext }), 'bench');
  try {
    await connection.refreshVersions();
    const { errorCode, errorMessage } = await connection.request('DescribeCluster', { endpointType: CONTROLLERS });
    if (errorCode !== 0) throw new Error(`the controller refuses the request: ${errorMessage}`);
  } finally {
    connection.close();
  }
}
