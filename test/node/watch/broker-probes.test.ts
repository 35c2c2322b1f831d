import { once } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';
import { createSecureContext, createServer as createTlsServer } from 'node:tls';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { TICK_MS } from '../../../src/base/brokers/watch-times.ts';
import type { BrokerListener, SecurityProtocol } from '../../../src/metadata/records.ts';
import { BrokerProbes } from '../../../src/node/watch/broker-probes.ts';
import type { DelayMeter } from '../../../src/node/watch/delay-meter.ts';
import type { ProbeNetwork } from '../../../src/node/watch/probe-network.ts';
import { replicaListeners } from '../../../src/node/watch/replica-listeners.ts';
import { listening } from '../../brokers/mock-broker.ts';
import { until } from '../../e2e/until.ts';
import { issued, KEYS_TIMEOUT_MS, newAuthority } from '../../net/tls/test-certificates.ts';
import { ManualContext } from './manual-context.ts';
import { PingedBroker } from './pinged-broker.ts';

const INTERVAL_MS = 2 * TICK_MS;
const SLOW_GAP_MS = 3_000;

async function probing(server: Server, securityProtocol: SecurityProtocol = 'PLAINTEXT') {
  const listener = { name: 'REPLICAS', securityProtocol, ...(await listening(server)) };
  const context = new ManualContext();
  const probes = new BrokerProbes({ name: 'REPLICAS', ownBrokerId: null }, context);
  onTestFinished(() => probes.update([]));
  const register = (brokerEpoch: number, at: BrokerListener = listener): void =>
    probes.update([{ brokerId: 1, brokerEpoch, listeners: [at] }]);
  register(7);
  const tick = (ms = INTERVAL_MS): void => {
    context.nowMs += ms;
    probes.tick(context.nowMs);
  };
  /** Ticks without moving the clock until the condition is true. */
  const settle = (condition: () => boolean, what: string): Promise<void> =>
    until(() => {
      if (!condition()) tick(0);
      return condition();
    }, what);
  const succeed = (afterMs = INTERVAL_MS): Promise<void> => {
    const before = context.successes;
    tick(afterMs);
    return settle(() => context.successes > before, 'a response');
  };
  const seen = () => probes.sightings(context.nowMs);
  return { listener, context, register, tick, settle, succeed, seen };
}

test.each([
  ['PLAINTEXT', 0],
  ['SASL_PLAINTEXT', 0x7fff],
] as const)('keeps one connection to a listener with %s, and sends version %i', async (protocol, version) => {
  const broker = new PingedBroker();
  const { listener, register, succeed, seen } = await probing(createServer(broker.accept), protocol);
  for (let count = 0; count < 3; count++) {
    // Each reply names the broker again.
    register(7);
    await succeed();
  }
  const address = `127.0.0.1:${listener.port}`;
  expect(seen()).toEqual([{ brokerId: 1, brokerEpoch: 7, address, hasResponded: true, waitingMs: 0, slowForMs: 0 }]);
  expect([broker.sockets.length, broker.versions]).toEqual([1, [version, version, version]]);
});

test('sends a request at every second tick', async () => {
  const { context, tick, succeed, seen } = await probing(createServer(new PingedBroker().accept));
  await succeed();
  const waitsMs = [1, 2].map(() => {
    tick(TICK_MS);
    context.nowMs += 1;
    return seen()[0]?.waitingMs;
  });
  expect(waitsMs).toEqual([0, 1]);
});

test('sees a mended link on a second connection, and closes the first', async () => {
  const broker = new PingedBroker();
  const { context, tick, succeed, seen } = await probing(createServer(broker.accept));
  await succeed();
  broker.isSilent = true;
  tick();
  await until(() => broker.versions.length === 2, 'the lost request');
  broker.isSilent = false;
  tick();
  expect(seen()).toMatchObject([{ waitingMs: 600 }]);
  await until(() => context.successes === 2 && broker.sockets[0]?.destroyed === true, 'the second connection');
  expect([seen()[0]?.waitingMs, broker.openConnections]).toEqual([0, 1]);
});

test('keeps the first connection for a late response, and opens few more to a frozen broker', async () => {
  const broker = new PingedBroker();
  const { context, tick, succeed, seen } = await probing(createServer(broker.accept));
  await succeed();
  broker.isSilent = true;
  tick();
  tick();
  await until(() => broker.versions.length === 3, 'the second connection');
  for (let count = 0; count < 5; count++) tick();
  expect(seen()).toMatchObject([{ waitingMs: 2_600 }]);
  expect(seen()[0]?.isUnreachable).toBeUndefined();
  broker.respondLate();
  await until(() => context.successes === 2 && broker.openConnections === 1, 'the late response');
  expect([broker.sockets.length, broker.sockets[0]?.destroyed]).toEqual([2, false]);
});

test.each([
  { delaysMs: [5_000], gapMs: 300 },
  { delaysMs: [260, 260], gapMs: SLOW_GAP_MS },
  { delaysMs: [260, 260, 0], gapMs: 300 },
])('after responses that took $delaysMs ms, the next probe begins after $gapMs ms', async ({ delaysMs, gapMs }) => {
  const { context, tick, succeed, seen } = await probing(createServer(new PingedBroker().accept));
  await succeed();
  for (const delayMs of delaysMs) {
    const before = context.successes;
    tick(SLOW_GAP_MS);
    context.nowMs += delayMs;
    await until(() => context.successes > before, 'the slow response');
  }
  for (const ms of [gapMs - 1, 1, 10]) tick(ms);
  expect(seen()[0]?.waitingMs).toBe(10);
});

test.each([
  { delaysMs: [0], timeoutMs: 300 },
  { delaysMs: [250], timeoutMs: 300 },
  { delaysMs: [260], timeoutMs: 3_000 },
  { delaysMs: [260, 1_900], timeoutMs: 3_000 },
  { delaysMs: [300, 550, 0], timeoutMs: 300 },
])('after responses that took $delaysMs ms, a connection may take $timeoutMs ms', async ({ delaysMs, timeoutMs }) => {
  const broker = new PingedBroker();
  const { context, tick, succeed, seen } = await probing(createServer(broker.accept));
  await succeed();
  for (const delayMs of delaysMs) {
    const before = context.successes;
    tick(SLOW_GAP_MS);
    // Nothing is read between two ticks, so the response comes this much later.
    tick(delayMs);
    await until(() => context.successes > before, 'the slow response');
  }
  tick(SLOW_GAP_MS);
  // The second connection begins now. This test does not let it be accepted.
  tick(timeoutMs);
  tick(timeoutMs - 1);
  expect(seen()[0]?.isUnreachable).toBeUndefined();
  tick(1);
  expect(seen()[0]?.isUnreachable).toBe(true);
  expect(seen()[0]?.isRefused).toBeUndefined();
});

describe('the probe of a port for clients', () => {
  const [REPLICAS, CLIENTS] = [9094, 9092];

  /** Broker 1 responds at each port after `delaysMs`. */
  function bothPorts(ownBrokerId: number | null) {
    const delaysMs = new Map([REPLICAS, CLIENTS].map((port) => [port, 0]));
    const sent: number[] = [];
    const opened: number[] = [];
    const pending = new Set<{ readonly dueMs: number; run(): void }>();
    const clock = new ManualContext();
    const schedule = (ms: number, run: () => void): void => void pending.add({ dueMs: clock.nowMs + ms, run });
    const network: ProbeNetwork = {
      lookUp: (host, done) => schedule(0, () => done([host])),
      connect: ({ port }, _ip, events) => {
        let isClosed = false;
        const connection = {
          isConnected: false,
          isUsed: false,
          ping: () => {
            connection.isUsed = true;
            sent.push(port);
            schedule(delaysMs.get(port) ?? 0, () => isClosed || events.responded(0));
          },
          close: () => {
            isClosed = true;
          },
        };
        opened.push(port);
        schedule(0, () => {
          connection.isConnected = true;
          events.accepted();
        });
        return connection;
      },
    };
    const context = { ...clock, network, noteSuccess: (meter: DelayMeter) => clock.noteSuccess(meter) };
    const choice = { name: `${REPLICAS}`, ownBrokerId };
    const replicas = new BrokerProbes(choice, context);
    const clients = new BrokerProbes(choice, context, replicas);
    const listeners = [REPLICAS, CLIENTS].map(
      (port): BrokerListener => ({ name: `${port}`, host: 'kafka-1', port, securityProtocol: 'PLAINTEXT' }),
    );
    for (const probes of [replicas, clients]) probes.update([{ brokerId: 1, brokerEpoch: 7, listeners }]);
    /** Returns the ports that have had requests meanwhile. */
    const pass = (ms: number): ReadonlySet<number> => {
      for (const endMs = clock.nowMs + ms; clock.nowMs < endMs; clock.nowMs += TICK_MS) {
        for (const probes of [replicas, clients]) probes.tick(clock.nowMs);
        for (const event of pending) if (event.dueMs <= clock.nowMs && pending.delete(event)) event.run();
      }
      return new Set(sent.splice(0));
    };
    pass(2_000);
    return { delaysMs, opened, pass, seen: () => clients.sightings(clock.nowMs) };
  }

  test('rests while the link is slow, and goes on with its connection after the first prompt response', () => {
    const { delaysMs, opened, pass, seen } = bothPorts(null);
    delaysMs.set(REPLICAS, 1_000).set(CLIENTS, 1_000);
    pass(5_000);
    expect([pass(60_000), seen()]).toEqual([new Set([REPLICAS]), []]);
    opened.length = 0;
    delaysMs.set(REPLICAS, 0).set(CLIENTS, 0);
    expect(pass(1_000 + SLOW_GAP_MS + TICK_MS)).toContain(CLIENTS);
    expect([seen(), opened]).toMatchObject([[{ waitingMs: 0 }], []]);
  });

  test('does not rest after a single slow response', () => {
    const { delaysMs, pass, seen } = bothPorts(null);
    delaysMs.set(REPLICAS, 2_000);
    for (let passedMs = 0; passedMs < 4_000; passedMs += TICK_MS) {
      if (passedMs === 1_000) delaysMs.set(REPLICAS, 0);
      pass(TICK_MS);
      expect(seen()).toHaveLength(1);
    }
  });

  test('goes on counting a wait that began before the link became slow', () => {
    const { delaysMs, pass, seen } = bothPorts(null);
    delaysMs.set(REPLICAS, 1_000).set(CLIENTS, Number.POSITIVE_INFINITY);
    pass(20_000);
    expect(seen()[0]?.waitingMs).toBeGreaterThan(19_000);
  });

  test("does not rest at the node's own broker, which no link leads to", () => {
    const { delaysMs, pass } = bothPorts(1);
    delaysMs.set(REPLICAS, 1_000);
    pass(5_000);
    expect(pass(5_000)).toContain(CLIENTS);
  });
});

test('a refused port is a wait, also for the next registration, until the broker listens again', async () => {
  const broker = new PingedBroker();
  const server = createServer(broker.accept);
  const { listener, register, tick, settle, succeed, seen } = await probing(server);
  await succeed();
  server.close();
  broker.closeConnections();
  for (let count = 0; count < 4; count++) tick();
  expect(seen()).toMatchObject([{ hasResponded: true, waitingMs: 1_400 }]);
  await settle(() => seen()[0]?.isUnreachable === true, 'a refused connection');
  register(8);
  expect(seen()).toMatchObject([{ brokerEpoch: 8, hasResponded: false, waitingMs: 0 }]);
  await once(server.listen(listener.port, listener.host), 'listening');
  await settle(() => seen()[0]?.hasResponded === true, 'the new registration');
  register(9, { ...listener, host: 'localhost' });
  expect(seen()).toEqual([]);
});

test('says that a closed port refuses connections, until the broker listens again', async () => {
  const broker = new PingedBroker();
  const server = createServer(broker.accept);
  const { listener, tick, succeed, seen } = await probing(server);
  await succeed();
  server.close();
  broker.closeConnections();
  await until(() => {
    tick(10);
    return seen()[0]?.isRefused === true;
  }, 'a refused connection');
  expect(seen()[0]?.isUnreachable).toBe(true);
  await once(server.listen(listener.port, listener.host), 'listening');
  await succeed();
  expect(seen()[0]?.isRefused).toBeUndefined();
});

test('leaves out an address that has never responded, and tries it more and more rarely', async () => {
  let connections = 0;
  const { tick, seen } = await probing(
    createServer((socket) => {
      connections++;
      socket.destroy();
    }),
  );
  for (let second = 0; second < 600; second++) {
    tick(1_000);
    await new Promise(setImmediate);
  }
  expect(seen()).toEqual([]);
  expect(connections).toBeGreaterThan(0);
  expect(connections).toBeLessThan(35);
});

test('gets a response within two ticks after a long lock-out', async () => {
  const broker = new PingedBroker();
  let accept = broker.accept;
  const { context, tick, succeed } = await probing(createServer((socket) => accept(socket)));
  await succeed();
  let resets = 0;
  accept = (socket) => void socket.once('data', () => socket.resetAndDestroy().once('close', () => resets++));
  broker.closeConnections();
  context.nowMs += 60_000;
  await until(() => {
    if (resets < 2) tick();
    return resets >= 2;
  }, 'two resets');
  // The reset has arrived, and one turn reads it.
  await new Promise(setImmediate);
  accept = broker.accept;
  await succeed();
});

test('sends nothing while a quota throttles it', async () => {
  const broker = new PingedBroker();
  broker.throttleMs = 1_000;
  const { tick, succeed, seen } = await probing(createServer(broker.accept));
  await succeed();
  for (let count = 0; count < 2; count++) tick();
  expect(seen()).toMatchObject([{ waitingMs: 0 }]);
  await succeed();
  expect(broker.versions).toHaveLength(2);
});

test('a program that is no broker is left out', async () => {
  const { context, settle, seen } = await probing(createServer((socket) => socket.resume().end('SSH-2.0\r\n')));
  await settle(() => context.events.length > 0, 'the log line');
  expect([seen(), context.events]).toEqual([[], ['probe-failed']]);
});

describe.each(['TLSv1.2', 'TLSv1.3'] as const)('a listener that demands a certificate in %s', (maxVersion) => {
  let keys: { readonly cert: string; readonly key: string; readonly ca: string };
  beforeAll(async () => {
    const authority = await newAuthority('authority');
    const { certificate: cert, key } = await issued(authority, 'broker');
    keys = { cert, key, ca: authority.own.certificate };
  }, KEYS_TIMEOUT_MS);

  /** A broker that has responded once. While it is slow, it accepts connections and reads nothing from them. */
  async function slowBroker() {
    const broker = new PingedBroker();
    const tls = createTlsServer({ ...keys, maxVersion, requestCert: true }, broker.accept);
    const state = { isSlow: false, connections: 0, handshakes: [] as Socket[] };
    const server = createServer((socket) => {
      state.connections++;
      onTestFinished(() => void socket.destroy());
      if (!state.isSlow) tls.emit('connection', socket);
      else socket.once('readable', () => socket.readableLength > 0 && state.handshakes.push(socket));
    });
    const probe = await probing(server, 'SSL');
    probe.context.certificate = createSecureContext(keys);
    await probe.succeed();
    [state.isSlow, broker.isSilent] = [true, true];
    return { ...probe, broker, tls, server, state };
  }

  test('gets one handshake in a minute of silence, and its late response counts', async () => {
    const { context, tick, settle, tls, broker, state } = await slowBroker();
    tick();
    while (context.nowMs < 60_000) {
      const before = state.connections;
      await until(() => {
        if (state.connections === before) tick(3_000);
        return state.connections > before;
      }, 'a test of the link');
    }
    expect(state.handshakes).toHaveLength(1);
    broker.isSilent = false;
    tls.emit('connection', state.handshakes[0]);
    await settle(() => context.successes > 1, 'the late response');
  });

  test('gets a handshake as soon as its link is mended', async () => {
    const { listener, tick, settle, succeed, seen, broker, server, state } = await slowBroker();
    server.close();
    tick();
    tick();
    await settle(() => seen()[0]?.isUnreachable === true && broker.versions.length === 2, 'the lost request');
    [state.isSlow, broker.isSilent] = [false, false];
    await once(server.listen(listener.port, listener.host), 'listening');
    await succeed();
  });

  test('responds to one, and is left out and not seen as silent when it rejects the node', async () => {
    const broker = new PingedBroker();
    const server = createTlsServer({ ...keys, maxVersion, requestCert: true }, broker.accept);
    const { context, tick, succeed, seen } = await probing(server, 'SSL');
    context.certificate = createSecureContext(keys);
    await succeed();
    context.certificate = null;
    broker.closeConnections();
    await until(() => {
      tick(10);
      return context.events.length > 0;
    }, 'the rejection');
    expect([seen(), context.events]).toEqual([[], ['probe-failed']]);
    context.certificate = createSecureContext(keys);
    await succeed(10_000);
    expect(seen()).toMatchObject([{ hasResponded: true, waitingMs: 0 }]);
  });
});

describe('the choice of a listener', () => {
  const at = (name: string, host: string): BrokerListener => ({ name, host, port: 9092, securityProtocol: 'SSL' });
  const chosen = (name: string | null, ...brokers: (readonly BrokerListener[])[]): readonly string[] => {
    const watched = brokers.map((listeners, index) => ({ brokerId: index + 1, brokerEpoch: 1, listeners }));
    return [...replicaListeners(watched, { name, ownBrokerId: 1 })].map(([id, listener]) => `${id} ${listener.name}`);
  };

  test("takes the one in the node's file", () => {
    expect(chosen('B', [at('INTERNAL', 'a'), at('B', 'b')])).toEqual(['1 B']);
  });

  test('otherwise prefers a usual name, and an address that other machines can reach', () => {
    const first = [at('PLAINTEXT', 'a'), at('INTERNAL', 'b')];
    expect(chosen(null, first, [at('INTERNAL', 'localhost'), at('X', 'c')])).toEqual(['1 INTERNAL', '2 X']);
  });

  test("skips a loopback address that several brokers have, except for the node's own broker", () => {
    const brokers = [[at('A', 'localhost')], [at('A', 'localhost')], [at('A', '127.0.0.3')]];
    expect(chosen('A', ...brokers)).toEqual(['1 A', '3 A']);
  });
});
