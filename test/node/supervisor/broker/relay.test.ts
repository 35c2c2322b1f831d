/** The relay through which a broker finds the leader while its own controller is paused. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { connect as connectTls, createServer as createTlsServer } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { must } from '../../../../src/base/assert.ts';
import { ChannelTls } from '../../../../src/net/channel/channel-tls.ts';
import { relayHeartbeat } from '../../../../src/node/supervisor/broker/leader-search.ts';
import { BootstrapRelay, type Heartbeat } from '../../../../src/node/supervisor/broker/relay/bootstrap-relay.ts';
import { RelayProcess } from '../../../../src/node/supervisor/broker/relay/relay-process.ts';
import type { ReportAccess } from '../../../../src/server/runtime/start-controller.ts';
import { TIMEOUT_MS, until } from '../../../e2e/until.ts';
import { issued, KEYS_TIMEOUT_MS, newAuthority } from '../../../net/tls/test-certificates.ts';

const HOST = '127.0.0.1';

async function addressOf(server: Server): Promise<string> {
  await once(server.listen(0, HOST), 'listening');
  onTestFinished(() => void server.close());
  return `${HOST}:${(server.address() as AddressInfo).port}`;
}

function voter(name: string): Promise<string> {
  return addressOf(createServer((socket) => socket.resume().write(name)));
}

async function relayFor(heartbeat: Heartbeat): Promise<{ relay: BootstrapRelay; port: number }> {
  const relay = new BootstrapRelay(await voter('own'), expect.unreachable);
  onTestFinished(() => relay.close());
  const port = await relay.listen(HOST, 0);
  relay.noteHeartbeat(heartbeat);
  return { relay, port };
}

/** The first bytes; null: the connection was closed. */
function greeting(socket: Socket): Promise<string | null> {
  return new Promise((resolve, reject) => {
    socket
      .on('data', (bytes) => resolve(String(bytes)))
      .on('close', () => resolve(null))
      .on('error', reject);
  });
}

test('connects the broker to the other voters in turn, but only while its controller is silent', async () => {
  const heartbeat = { voters: [await voter('2'), await voter('3')], certificates: null };
  const { relay, port } = await relayFor(heartbeat);
  const before = connect(port, HOST);
  expect(await greeting(before)).toBe('own');
  relay.noteSilence();
  expect(await greeting(before)).toBeNull();
  const sockets = [connect(port, HOST), connect(port, HOST)];
  expect((await Promise.all(sockets.map(greeting))).sort()).toEqual(['2', '3']);
  relay.noteHeartbeat(heartbeat);
  expect(await Promise.all([...sockets, connect(port, HOST)].map(greeting))).toEqual([null, null, 'own']);
});

test('stays with the own controller after a heartbeat without voters', async () => {
  const { relay, port } = await relayFor({ voters: [await voter('2')], certificates: null });
  relay.noteHeartbeat({ voters: [], certificates: null });
  relay.noteSilence();
  expect(await greeting(connect(port, HOST))).toBe('own');
});

test("shows the node's certificate only for a client that has it", { timeout: KEYS_TIMEOUT_MS }, async () => {
  const authority = await newAuthority('Test authority');
  const ca = authority.own.certificate;
  const contextOf = async (name: string): Promise<{ ca: string; cert: string; key: string }> => {
    const { certificate: cert, key } = await issued(authority, name);
    return { ca, cert, key };
  };
  const [own, other] = [await contextOf('node'), await contextOf('other')];
  const server = createTlsServer({ ...other, requestCert: true, rejectUnauthorized: false }, (socket) =>
    socket.resume().end(socket.getPeerX509Certificate()?.subject ?? 'anonymous'),
  );
  const certificates = { context: own, checkHostName: true };
  const { relay, port } = await relayFor({ voters: [await addressOf(server)], certificates });
  relay.noteSilence();
  const seen = await Promise.all([own, other, { ca }].map((context) => greeting(connectTls(port, HOST, context))));
  expect(seen).toEqual(['CN=node', 'anonymous', 'anonymous']);
});

test('names the other voters only while no controller of Kafka can be among them', () => {
  const voters = [1, 2].map((id) => ({ id, endpoints: [{ name: 'CONTROLLER', host: HOST, port: id }] }));
  const running = {
    clusterId: 'the-cluster',
    tls: new ChannelTls(null),
    voters: () => voters,
    addresses: () => [],
    leader: () => null,
    submit: () => {},
    noteBusyTopics: () => {},
  };
  const named = (access: ReportAccess | null, haveJoined: boolean): readonly string[] =>
    relayHeartbeat(
      { reportAccess: () => access, haveAllVotersJoined: () => haveJoined },
      { nodeId: 1, kafkaListenerName: 'CONTROLLER' },
    ).voters;
  expect([named(running, true), named(running, false), named(null, true)]).toEqual([[`${HOST}:2`], [], []]);
});

test('reports a relay that cannot listen, and gives the broker no address of it', async () => {
  const relay = await RelayProcess.start({ host: 'fe80::1', own: { host: HOST, port: 0 } });
  const problems: string[] = [];
  relay.serve(
    () => ({ voters: [], certificates: null }),
    (problem) => problems.push(problem),
  );
  relay.stop();
  expect([relay.addresses, problems]).toEqual([[], [expect.stringContaining('cannot listen at fe80::1')]]);
});

test('starts a relay that has died again, at those of its ports that are free', { timeout: TIMEOUT_MS }, async () => {
  const own = { host: HOST, port: Number((await voter('own')).split(':')[1]) };
  const relay = await RelayProcess.start({ host: HOST, own });
  const [taken = 0, ...free] = relay.addresses.map(({ port }) => port);
  const otherProgram = createServer();
  onTestFinished(() => {
    relay.stop();
    otherProgram.close();
  });
  const problems: string[] = [];
  relay.serve(
    () => ({ voters: [], certificates: null }),
    (problem) => {
      if (problems.push(problem) === 1) otherProgram.listen(taken, HOST);
    },
  );
  const killAndReach = async (problemCount: number, ports: readonly number[]): Promise<void> => {
    process.kill(must(relay.pid, 'the relay runs'), 'SIGKILL');
    await until(() => problems.length === problemCount, 'the reports');
    for (const port of ports) await until(async () => (await greeting(connect(port, HOST))) === 'own', `port ${port}`);
  };
  await killAndReach(2, free);
  otherProgram.close();
  await killAndReach(3, [taken, ...free]);
  expect(problems).toEqual([
    'it has ended with SIGKILL; it starts again in 100 ms',
    expect.stringContaining('EADDRINUSE'),
    'it has ended with SIGKILL; it starts again in 200 ms',
  ]);
});
