/**
 * The procedures for certificates in docs/security.md, and the console, on the cluster of docs/production.md.
 * CERTIFICATE_SECONDS sets how long the certificates of the first test last.
 */
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { get } from 'node:https';
import { json } from 'node:stream/consumers';
import { type ConnectionOptions, connect } from 'node:tls';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { Authority } from '../../../../src/net/tls/authority.ts';
import type { Outcome } from '../../../e2e/program.ts';
import { pause, until } from '../../../e2e/until.ts';
import { nodePem } from '../../../net/tls/renewal-cases.ts';
import type { LoadProcess } from '../load/load-process.ts';
import { sentWithoutSsh } from '../production/manual-files.ts';
import { ProductionNodes } from '../production/production-nodes.ts';

const LIFE_MS = 1000 * Number(process.env.CERTIFICATE_SECONDS ?? 120);
const PORTS = [9092, 9093, 9094, 9190];
const POLL = { timeout: 30_000, interval: 1_000 };
const NODE_PEM = '/etc/quorate/node.pem';

let nodes: ProductionNodes;
let load: LoadProcess;
let firstExpiryMs = 0;

describe.skipIf(kafkaProblem() !== null || process.platform !== 'linux')('a cluster with certificates', () => {
  beforeAll(async () => {
    nodes = await ProductionNodes.install();
    firstExpiryMs = await issueAll(LIFE_MS);
    await nodes.startAll();
    load = await nodes.startLoad();
  }, 300_000);
  afterAll(() => nodes?.destroy());

  test('serves all clients through three renewals, and a fail-over after the first expiry', {
    timeout: LIFE_MS + 300_000,
  }, async () => {
    for (const lifeLeft of [0.6, 0.3, 0]) {
      await pause(Math.max(0, firstExpiryMs - lifeLeft * LIFE_MS - Date.now()));
      await issueAll(LIFE_MS);
      await untilServed();
    }
    expect(counts('kafka-broker-started')).toEqual([1, 1, 1]);
    // The other brokers must open new connections for their metadata and their replicas.
    await nodes.stop(3, 'SIGTERM');
    await startAndLead(3);
    await expectUnharmed();
    expect(counts('failed authentication')).toEqual([0, 0, 0]);
  });

  test('is unharmed by a half-written file and by a certificate with another name', async () => {
    await follow('certs renew', [1]);
    await follow('node.pem');
    await untilServed();
    const before = await served();
    writeFileSync(nodes.path(2, NODE_PEM), read(2, NODE_PEM).slice(0, -200));
    await issue(3, 'controller-3-new', Date.now() + LIFE_MS);
    for (const line of ['certificates-refused', 'Refused the TLS files'])
      await until(() => [2, 3].every((id) => nodes.log(id).includes(line)), line);
    // A change of configs makes Kafka look at its stores, and new leaders make it create replica fetchers.
    outputOf(await nodes.quorate('configs alter --broker 2 --add-config log.cleaner.backoff.ms=14000'));
    for (const verb of ['demote --yes', 'promote']) outputOf(await nodes.quorate(`brokers ${verb} 1`));
    await expectUnharmed();
    expect(await served()).toEqual(before);
    await follow('node.pem', [2, 3]);
  });

  test('shows groups, lag, sizes and messages in the console, under the ACLs of the user', async () => {
    const group = { items: [{ id: 'app', members: 1, topics: 1, lag: expect.any(Number) }] };
    expect(await consoleShows('admin', 'groups')).toMatchObject(group);
    expect(await consoleShows('admin', 'sizes/orders')).toHaveProperty(
      'topics.0.partitions.0.bytes',
      expect.any(Number),
    );
    const allow = async (what: string): Promise<string> =>
      outputOf(await nodes.quorate(`acls add --allow-principal User:CN=alice ${what}`));
    outputOf(await nodes.quorate('certs issue read-only --name alice --dir /root/certs'));
    await allow('--operation Describe --cluster');
    await expect.poll(() => consoleShows('alice', 'groups'), POLL).toMatchObject({ total: 0 });
    expect(JSON.stringify(await consoleShows('alice', 'messages/orders/0'))).toContain('DESCRIBE on TOPIC orders');
    await allow('--consumer --topic orders --group app');
    await expect.poll(() => consoleShows('alice', 'groups'), POLL).toMatchObject(group);
    expect(await consoleShows('alice', 'messages/orders/0')).toHaveProperty('items.0.offset');
  });

  test("has doctor check Kafka with the unit's variables", async () => {
    const { stdout } = await nodes.shell(2, 'quorate doctor -c /etc/quorate/server.properties');
    expect(stdout).toContain(` in ${nodes.path(2, '/opt/kafka')}`);
    expect(stdout).not.toMatch(/^(problem|warning) +(java|kafka|settings)/m);
  });

  test('gets a new authority without a restart', async () => {
    const starts = counts('kafka-broker-started');
    await follow('mv /root/certs', [1]);
    load.stop();
    await follow('cat old-certs/ca.crt');
    load = await nodes.startLoad();
    await untilTrusted('certs', true);
    await follow('node.pem');
    await untilServed();
    await expectUnharmed();
    load.stop();
    await untilTrusted('old-certs', true);
    await follow('cat certs/ca.crt');
    await untilTrusted('old-certs', false);
    await nodes.untilHealthy();
    expect(counts('kafka-broker-started')).toEqual(starts);
  });

  test('recovers when all certificates have expired, and restarts no running broker', async () => {
    const starts = counts('kafka-broker-started').slice(0, 2);
    const expiryMs = await issueAll(15_000);
    await untilServed();
    await pause(Math.max(0, expiryMs + 1_000 - Date.now()));
    await expect(served()).rejects.toThrow('expired');
    await nodes.stop(3, 'SIGKILL');
    // The outage lasts longer than a broker's session.
    await pause(15_000);
    await follow('certs renew', [1]);
    await follow('node.pem');
    await startAndLead(3);
    load = await nodes.startLoad();
    await expectUnharmed();
    expect(counts('kafka-broker-started').slice(0, 2)).toEqual(starts);
  });
});

function read(id: number, path: string): string {
  return readFileSync(nodes.path(id, path), 'utf8');
}

function counts(text: string): readonly number[] {
  return nodes.ids.map((id) => nodes.log(id).split(text).length - 1);
}

function outputOf({ code, stdout, stderr }: Outcome): string {
  expect(code, stdout + stderr).toBe(0);
  return stdout;
}

/** Runs the first command about renewals in the manual that contains this text. */
async function follow(part: string, ids: readonly number[] = nodes.ids): Promise<void> {
  const [, section = ''] = readFileSync('docs/security.md', 'utf8').split('## Renew certificates');
  const command = section.match(/(?<=^ {4}).+|cat [^`\n]+/gm)?.find((line) => line.includes(part));
  if (command === undefined) throw new Error(`docs/security.md has no command with "${part}"`);
  const line = command.includes('| ssh ') ? sentWithoutSsh(command) : command;
  for (const id of ids) outputOf(await nodes.shell(id, line));
}

async function issue(id: number, commonName: string, expiryMs: number): Promise<void> {
  const files = { certificate: '/root/certs/ca.crt', key: '/root/certs/ca.key' };
  const authority = Authority.open(
    { certificate: read(1, files.certificate), key: read(1, files.key) },
    files,
    Date.now(),
  );
  const pem = await nodePem(authority, { commonName, hosts: [nodes.host(id)], validTo: new Date(expiryMs) });
  writeFileSync(nodes.path(id, NODE_PEM), pem);
}

/** Returns when they expire. */
async function issueAll(lifeMs: number): Promise<number> {
  const expiryMs = Date.now() + lifeMs;
  await Promise.all(nodes.ids.map((id) => issue(id, `controller-${id}`, expiryMs)));
  return expiryMs;
}

function loginOf(user: string, folder = 'certs'): Pick<ConnectionOptions, 'ca' | 'cert' | 'key'> {
  const file = `/root/${folder}/${user}`;
  return { ca: read(1, '/etc/quorate/ca.crt'), cert: read(1, `${file}.crt`), key: read(1, `${file}.key`) };
}

/** With TLS 1.2, the handshake ends only when the server has accepted the client's certificate. */
async function serialAt(id: number, port: number, folder?: string): Promise<string> {
  const address = { host: nodes.host(id), port: nodes.port(port) };
  const socket = connect({ ...address, ...loginOf('admin', folder), maxVersion: 'TLSv1.2' });
  try {
    await once(socket, 'secureConnect');
    return socket.getPeerCertificate().serialNumber;
  } finally {
    socket.destroy();
  }
}

function served(): Promise<readonly string[]> {
  return Promise.all(nodes.ids.flatMap((id) => PORTS.map((port) => serialAt(id, port))));
}

async function untilServed(): Promise<void> {
  const inFiles = nodes.ids.flatMap((id) => PORTS.map(() => new X509Certificate(read(id, NODE_PEM)).serialNumber));
  await expect.poll(served, POLL).toEqual(inFiles);
}

/** Waits until all brokers accept, or all reject, the admin of this folder. */
async function untilTrusted(folder: string, isTrusted: boolean): Promise<void> {
  await expect
    .poll(() => Promise.allSettled(nodes.ids.map((id) => serialAt(id, 9094, folder))), POLL)
    .toMatchObject(nodes.ids.map(() => ({ status: isTrusted ? 'fulfilled' : 'rejected' })));
}

async function startAndLead(id: number): Promise<void> {
  const { length } = nodes.log(id);
  nodes.startByQuorate(id);
  await until(() => nodes.log(id).includes('kafka-broker-ready', length), 'the broker');
  await nodes.untilHealthy();
  const { leaderId } = JSON.parse(outputOf(await nodes.quorate('quorum describe --status --json')));
  if (leaderId !== id) outputOf(await nodes.quorate(`quorum transfer-leader --to ${id}`));
}

async function expectUnharmed(): Promise<void> {
  const audit = await load.execute('audit');
  console.log(JSON.stringify(audit));
  expect(audit).toMatchObject({ lost: 0, failed: 0, failedNewClients: 0 });
  await nodes.untilHealthy();
}

async function consoleShows(user: string, path: string): Promise<unknown> {
  const request = get(`https://${nodes.host(2)}:${nodes.port(9190)}/api/kafka/${path}`, {
    ...loginOf(user),
    agent: false,
  });
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  return json(response);
}
