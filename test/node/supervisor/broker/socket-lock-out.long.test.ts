/** The means `pidfd`, on a small server. `test/kafka/real/node-means.test.ts` has Kafka in its place. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { HELD_AFTER_MS } from '../../../../src/base/brokers/broker-evidence.ts';
import { chooseSocketShutdown } from '../../../../src/node/supervisor/broker/socket-shutdown.ts';
import { MAX_HELD } from '../../../../src/node/supervisor/broker/sockets/diversion.ts';
import type { OffsetTarget } from '../../../../src/node/supervisor/broker/sockets/offset-probe.ts';
import { PidfdSockets } from '../../../../src/node/supervisor/broker/sockets/pidfd-sockets.ts';
import { SocketCalls } from '../../../../src/node/supervisor/broker/sockets/socket-calls.ts';
import { freePorts } from '../../../e2e/cluster.ts';
import { until } from '../../../e2e/until.ts';
import { isServed, open, servedProcess } from './served-process.ts';

/** Prints and echoes lines, and dials on request. Its metadata offset counts the connection's queries. */
const SERVER = `
  const [host, backlog, port] = process.argv.slice(1);
  for (let i = 0; i < 800; i++) fs.openSync('/dev/null');
  net.createServer((socket, count = 0) => socket.on('error', () => {}).on('data', (data) => {
    if (data[0] === 0) return socket.write(Buffer.from([0,0,0,22, ...data.subarray(8, 12), 0,0,1,0,0,0,0,1,1,8,0,0,0,0,0,0,0, ++count]));
    const [word, to] = String(data).trim().split(' ');
    if (word === 'dial') net.connect(+to, '127.0.0.1').on('error', () => console.log('lost', to));
    else console.log(word);
    setImmediate(() => socket.write(data));
  })).listen(+port, host, +backlog, () => console.log(port));`;

const sockets = await chooseSocketShutdown();
const start = (host = '127.0.0.1', backlog = 50) =>
  servedProcess([process.execPath, '-e', SERVER, host, `${backlog}`], sockets);

function targetAt(
  port: number,
  host = '127.0.0.1',
  securityProtocol: 'PLAINTEXT' | 'SASL_PLAINTEXT' = 'PLAINTEXT',
): OffsetTarget {
  return {
    listener: { name: 'A', host: 'advertised', port: 1, securityProtocol },
    local: { host, port },
    secureContext: null,
  };
}

describe.skipIf(sockets.means !== 'pidfd')('a node that can copy descriptors', () => {
  test.for([
    ['127.0.0.1', '127.0.0.1'],
    ['0.0.0.0', '127.0.0.1'],
    ['::ffff:127.0.0.1', '127.0.0.1'],
    ['::', '127.0.0.1'],
    ['::', '::1'],
    ['::1', '::1'],
  ] as const)('lets only its own probe reach a listener at %s from %s, twice', async ([bound, host], { skip }) => {
    if (bound.includes(':') && !JSON.stringify(networkInterfaces()).includes('"::1"')) skip('there is no IPv6');
    const { broker, port, events } = await start(bound);
    for (let round = 0; round < 2; round++) {
      const old = await open(port, host);
      expect(await isServed(old)).toBe(true);
      expect([await broker.lockOut(), await broker.lockOut(), broker.isLockedOut]).toEqual([true, true, true]);
      expect(await isServed(old)).toBe(false);
      for (let count = 1; count <= 20; count++) {
        expect(await isServed(await open(port, host))).toBe(false);
        expect(await broker.metadataOffset(targetAt(port, host))).toBe(count);
      }
      broker.letIn();
    }
    const round = [
      { event: 'kafka-clients-disconnected', means: 'pidfd' },
      { event: 'kafka-clients-let-in', afterMs: expect.any(Number) },
    ];
    expect(events).toEqual([...round, ...round]);
  });

  test('discards what waits for a frozen broker, and gets its offset when it wakes up', async () => {
    const { broker, port, lines, freeze, signal } = await start();
    const accepted = await open(port);
    await isServed(accepted, 'first');
    await broker.metadataOffset(targetAt(port, '127.0.0.1', 'SASL_PLAINTEXT'));
    await freeze();
    const waiting = [isServed(accepted), isServed(await open(port))];
    await broker.lockOut();
    expect(await Promise.all(waiting)).toEqual([false, false]);
    const sweeps = vi.spyOn(SocketCalls.prototype, 'backlogLength');
    onTestFinished(() => sweeps.mockRestore());
    const offset = broker.metadataOffset(targetAt(port));
    await until(() => sweeps.mock.results.some(({ value }) => value === 1), 'a sweep beside the probe');
    signal('SIGCONT');
    expect(await offset).toBe(1);
    broker.letIn();
    await isServed(await open(port), 'late');
    await until(() => lines.includes('late'), 'the next request');
    expect(lines).toEqual(['first', 'late']);
  });

  test('asks only once on a connection with SASL, and ends a query when it lets the clients in', async () => {
    const { broker, port, freeze } = await start();
    const read = (): Promise<number | null> => broker.metadataOffset(targetAt(port, 'localhost', 'SASL_PLAINTEXT'));
    await broker.lockOut();
    await until(async () => (await read()) === 1, 'the right address of the name');
    expect([await read(), await broker.metadataOffset(targetAt(port))]).toEqual([1, 1]);
    await freeze();
    const offset = broker.metadataOffset(targetAt(port));
    broker.letIn();
    expect(await offset).toBeNull();
  });

  test('touches no connection if a lock-out is cancelled at its start', async () => {
    const { broker, port, events } = await start();
    const client = await open(port);
    await isServed(client);
    const result = broker.lockOut();
    broker.letIn();
    expect([await result, await isServed(client), await isServed(await open(port)), events]).toEqual([
      false,
      true,
      true,
      [],
    ]);
  });

  test('holds a limited number of idle connections, and frees the port when the broker dies', async () => {
    const { broker, port, signal } = await start();
    await broker.lockOut();
    const idle = [await open(port)];
    while (idle.length <= MAX_HELD) idle.push(await open(port));
    await until(() => idle[0]?.destroyed === true, 'the oldest to close');
    expect(idle.filter(({ destroyed }) => destroyed)).toHaveLength(1);
    signal('SIGKILL');
    await until(() => idle.every(({ destroyed }) => destroyed), 'all to close');
    await expect(open(port)).rejects.toMatchObject({ code: 'ECONNREFUSED' });
    expect(broker.isLockedOut).toBe(false);
  });

  test('sweeps at a pace that is no sign of a crash if the kernel refuses the diversion', async () => {
    const refusal = vi.spyOn(SocketCalls.prototype, 'attachProgram').mockImplementation(() => {
      throw new Error('not in this kernel');
    });
    onTestFinished(() => refusal.mockRestore());
    const { broker, port, events } = await start();
    expect([await broker.lockOut(), await broker.metadataOffset(targetAt(port))]).toEqual([true, 1]);
    expect(events).toMatchObject([{ notDiverted: 'not in this kernel' }]);
    const startMs = performance.now();
    for (let count = 0; count < 4; count++) {
      const idle = await open(port);
      await new Promise((resolve) => idle.once('close', resolve));
    }
    expect(performance.now() - startMs).toBeGreaterThan(3 * HELD_AFTER_MS);
    expect(await broker.metadataOffset(targetAt(port))).toBe(2);
  });

  test('gives the clients back by its death, although a later child lives on', async () => {
    const [port = 0] = await freePorts(1);
    const script = `
      import { spawn } from 'node:child_process';
      import { PidfdSockets } from './dist/node/supervisor/broker/sockets/pidfd-sockets.js';
      import { SocketCalls } from './dist/node/supervisor/broker/sockets/socket-calls.js';
      const server = spawn(process.execPath, ['-e', process.argv[1], '127.0.0.1', '50', '${port}']);
      await new Promise((resolve) => server.stdout.once('data', resolve));
      await new PidfdSockets(new SocketCalls(), { runningPid: server.pid }).divert([${port}], new AbortController().signal);
      spawn('sleep', ['600']);
      console.log('diverted');`;
    const quiet = `process.stdout.on('error', () => {}); ${SERVER}`;
    const node = spawn(process.execPath, ['--input-type=module', '-e', script, quiet], { detached: true });
    onTestFinished(() => void process.kill(-(node.pid ?? Number.NaN), 'SIGKILL'));
    await once(node.stdout, 'data');
    expect(await isServed(await open(port))).toBe(false);
    node.kill('SIGKILL');
    await once(node, 'exit');
    for (let count = 0; count < 10; count++) expect(await isServed(await open(port))).toBe(true);
  });

  test("resets the broker's connections to one address, also those that are still connecting", async () => {
    const [{ broker, port, lines }, hung] = [await start(), await start('127.0.0.1', 1)];
    await hung.freeze();
    const client = await open(port);
    for (const to of [port, hung.port, hung.port, hung.port, hung.port]) await isServed(client, `dial ${to}`);
    expect(readFileSync('/proc/net/tcp', 'utf8')).toContain(`${hung.port.toString(16).toUpperCase()} 02 `);
    await broker.disconnectFrom([
      { host: 'localhost', port: hung.port },
      { host: '127.0.0.2', port },
    ]);
    await until(() => lines.length >= 4, 'the errors');
    expect([[...lines], await isServed(client)]).toEqual([new Array(4).fill(`lost ${hung.port}`), true]);
  });

  test('keeps the connections to an address that a healthy broker has too, and logs only a reset', async () => {
    const [{ broker, port, events }, proxy] = [await start(), await start()];
    await isServed(await open(port), `dial ${proxy.port}`);
    const resets = vi.spyOn(SocketCalls.prototype, 'reset');
    onTestFinished(() => resets.mockRestore());
    const lost = [{ host: '127.0.0.1', port: proxy.port }];
    await broker.disconnectFrom(lost, [{ host: 'localhost', port: proxy.port }]);
    expect(resets).not.toHaveBeenCalled();
    await broker.disconnectFrom(lost, [{ host: 'localhost', port }]);
    expect(resets).toHaveBeenCalledOnce();
    const logged = events.filter(({ event }) => event === 'kafka-connections-reset');
    expect(logged).toMatchObject([{ addresses: [`127.0.0.1:${proxy.port}`] }]);
  });

  test('does not count a lock-out if a script without exec has started the broker', async () => {
    // The server ends when its input does, which is at the end of the script.
    const server = `process.stdin.on('end', () => process.exit()).resume(); ${SERVER}`;
    const script = [
      'bash',
      '-c',
      'exec 9> >("$@"); wait $!',
      'bash',
      process.execPath,
      '-e',
      server,
      '127.0.0.1',
      '50',
    ];
    const { broker, port, events } = await servedProcess(script, sockets);
    expect([await broker.lockOut(), broker.isLockedOut, await isServed(await open(port))]).toEqual([
      false,
      false,
      true,
    ]);
    expect(events).toMatchObject([
      { event: 'kafka-clients-not-disconnected', problem: expect.stringContaining('exec') },
    ]);
  });

  test('shuts down the connections and the listener of a frozen broker', async () => {
    const { broker, port, freeze } = await start();
    const client = await open(port);
    await isServed(client);
    await freeze();
    await new PidfdSockets(new SocketCalls(), { runningPid: broker.pid ?? null }, vi.fn()).shutDown();
    expect(await isServed(client)).toBe(false);
    await expect(open(port)).rejects.toMatchObject({ code: 'ECONNREFUSED' });
  });
});
