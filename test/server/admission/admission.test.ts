/** The limits at a real port whose handlers echo, with a clock, names and metadata that the test controls. */
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Log } from '../../../src/base/log.ts';
import type { Lag } from '../../../src/controller/access/client.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import { defaultNode } from '../../../src/migration/shadow/shadow-config.ts';
import { accountOf } from '../../../src/net/budget/connection-budget.ts';
import { type Arrival, Port } from '../../../src/net/port/port.ts';
import { TlsSource } from '../../../src/net/tls/tls-source.ts';
import { Admission } from '../../../src/server/admission/admission.ts';
import { until } from '../../e2e/until.ts';
import { KEYS_TIMEOUT_MS, TestCertificates } from '../../net/tls/test-certificates.ts';
import { HAS_ADDRESSES, OF_TOOL, OTHER, OWN, send, socketFrom, THIRD, versionsRequest } from './clients.ts';

const PER_IP = 'max.connections.per.ip';
const OVERRIDES = 'max.connections.per.ip.overrides';
const ONLY_THIRD = { [PER_IP]: '0', [OVERRIDES]: `${THIRD}:10` };
const OF_NODES = ['QPR1', 'QPC1', 'PRI * HTTP/2.0', versionsRequest('quorate'), versionsRequest('raft-client-2')];

interface Options {
  readonly voters?: readonly string[];
  readonly addresses?: Record<string, string>;
  readonly lag?: Lag;
  readonly tls?: TlsSource;
  readonly host?: string;
}

async function limitedPort(values: Record<string, string>, options: Options = {}) {
  const { voters = [], addresses = {}, tls = null, host = OWN } = options;
  const world = { nowMs: 0, lag: options.lag ?? null, state: new MetadataState() };
  const [lines, accepted, served]: [string[], Socket[], Socket[]] = [[], [], []];
  const log: Log = (_level, event, detail) => void lines.push(`${event}: ${detail?.message}`);
  const admission = new Admission({
    config: { ...defaultNode(), controllers: [], connectionLimits: { values, ignored: [] } },
    listeners: ['CONTROLLER'],
    metadata: {
      state: () => world.state,
      lag: () => world.lag,
      voterAddresses: () => voters.map((voter) => ({ host: voter, port: 1 })),
    },
    names: {
      addressesOf: (name) => (addresses[name] ? Promise.resolve([addresses[name]]) : Promise.reject(`no ${name}`)),
    },
    log,
    nowMs: () => world.nowMs,
  });
  const echo = ({ socket }: Arrival): void => void served.push(socket.pipe(socket));
  const checksFor = (socket: Socket) => {
    accepted.push(socket);
    return admission.checksFor('CONTROLLER', socket);
  };
  const port = await Port.open({
    host,
    port: 0,
    tls,
    mutual: false,
    handlers: { grpc: echo, kafka: echo },
    checksFor,
    log,
  });
  onTestFinished(() => port.close());
  const from = (address: string): Socket => socketFrom(address, port.number);
  return {
    world,
    lines,
    served,
    from,
    ask: (address: string, bytes?: Uint8Array | string) => send(from(address), bytes),
    untilAccepted: (count: number) => until(() => accepted.length === count, `${count} connections`),
    /** For each accepted connection. */
    areOpen: () => accepted.map(({ destroyed }) => !destroyed),
    checkAt: (nowMs: number): void => {
      world.nowMs = nowMs;
      admission.check();
    },
  };
}

describe.runIf(HAS_ADDRESSES)('the limits at a port', () => {
  test.each([OWN, ''])("close every protocol of an excluded address at the host '%s', with one line", async (host) => {
    const { ask, lines } = await limitedPort(ONLY_THIRD, { host });
    for (const bytes of [OF_TOOL, ...OF_NODES]) {
      expect(await ask(OTHER, bytes)).toBe('closed');
      expect(await ask(THIRD, bytes)).toBe('served');
    }
    expect(lines).toEqual([
      `connection-limited: a connection from ${OTHER} is closed, because the limit of ${PER_IP} is 0`,
    ]);
  });

  test.each([
    ['this machine', OWN, {}],
    ['a voter', OTHER, { voters: [OTHER] }],
    ['a voter with a name', OTHER, { voters: ['c2'], addresses: { c2: OTHER } }],
  ])('let the programs of a node in from %s, but no other client', async (_name, address, options) => {
    const closed = { ...ONLY_THIRD, 'max.connections': '0', 'connections.max.idle.ms': '1' };
    const { ask, checkAt, areOpen } = await limitedPort(closed, options);
    for (const bytes of OF_NODES) expect(await ask(address, bytes)).toBe('served');
    expect(await ask(address)).toBe('closed');
    for (const nowMs of [1000, 2000]) checkAt(nowMs);
    expect(areOpen()).toEqual([...OF_NODES.map(() => true), false]);
  });

  test('let a voter in again whose name has got another address', async () => {
    const addresses = { c2: '127.0.0.9' };
    const { ask, checkAt } = await limitedPort(ONLY_THIRD, { voters: ['c2'], addresses });
    addresses.c2 = OTHER;
    expect(await ask(OTHER, 'QPR1')).toBe('closed');
    checkAt(0);
    expect(await ask(OTHER, 'QPR1')).toBe('served');
  });

  test('report a host without an address once, and allow it when it has one', async () => {
    const addresses: Record<string, string> = {};
    const { ask, checkAt, lines } = await limitedPort({ [PER_IP]: '0', [OVERRIDES]: 'tools:5' }, { addresses });
    for (const nowMs of [0, 1000]) {
      checkAt(nowMs);
      expect(await ask(OTHER)).toBe('closed');
    }
    addresses.tools = OTHER;
    checkAt(2000);
    expect(await ask(OTHER)).toBe('served');
    expect(lines.filter((line) => line.startsWith('connection-host-unknown'))).toHaveLength(1);
  });

  test("stop counting the node of a broker once it is served, until the broker's address is excluded", async () => {
    const { ask, served, world } = await limitedPort({ [PER_IP]: '2' });
    for (const bytes of ['QPC1', versionsRequest('raft-client-7')]) expect(await ask(OTHER, bytes)).toBe('served');
    expect(await ask(OTHER, 'QPC1')).toBe('closed');
    for (const socket of served.slice(1)) accountOf(socket).notePermitted('member');
    for (const bytes of [...OF_NODES, OF_TOOL, OF_TOOL]) expect(await ask(OTHER, bytes)).toBe('served');
    expect(await ask(OTHER)).toBe('closed');
    world.state.configs.set('BROKER', '', OVERRIDES, `${OTHER}:0`);
    expect(await ask(OTHER, 'QPC1')).toBe('closed');
  });

  test('let connections wait in their order until others close, but not for ever', async () => {
    const { ask, from, served, untilAccepted, checkAt, lines } = await limitedPort({ 'max.connections': '1' });
    const [first, second] = [from(OTHER), from(THIRD)];
    expect(await send(first)).toBe('served');
    const secondOutcome = send(second);
    await untilAccepted(2);
    const lastOutcome = ask(OWN);
    await until(() => lines.length === 2, 'two connections that wait');
    first.destroy();
    expect(await secondOutcome).toBe('served');
    checkAt(30_000);
    expect(await lastOutcome).toBe('closed');
    expect(served).toHaveLength(2);
  });

  test('let addresses take turns, however many connections one of them has', async () => {
    const { ask, from, served, untilAccepted } = await limitedPort({ 'max.connections': '1' });
    expect(await ask(OTHER)).toBe('served');
    for (let count = 0; count < 5; count++) void ask(OTHER);
    await untilAccepted(6);
    const outcome = send(from(THIRD));
    await untilAccepted(7);
    for (const turn of [0, 1]) {
      served[turn]?.destroy();
      await until(() => served.length === turn + 2, 'the next connection');
    }
    expect(served.map(({ remoteAddress }) => remoteAddress)).toEqual([OTHER, OTHER, THIRD]);
    expect(await outcome).toBe('served');
  });

  test.each([OTHER, OWN])('give no turn to a connection from %s whose client has left', async (address) => {
    const { ask, from, served, untilAccepted, areOpen, lines } = await limitedPort({ 'max.connections': '1' });
    expect(await ask(THIRD)).toBe('served');
    const leaving = from(address);
    void send(leaving);
    await until(() => lines.length === 1, 'a connection that waits');
    leaving.destroy();
    await until(() => areOpen()[1] === false, 'its end');
    const outcome = ask(address);
    await untilAccepted(3);
    served[0]?.destroy();
    expect(await outcome).toBe('served');
    expect(served).toHaveLength(2);
  });

  test("close an idle connection after Kafka's ten minutes, unless the file turns that off", async () => {
    const [usual, unlimited] = [await limitedPort({}), await limitedPort({ 'connections.max.idle.ms': '-1' })];
    for (const { ask, checkAt, areOpen } of [usual, unlimited]) {
      expect([await ask(OTHER), await ask(OWN, 'QPR1')]).toEqual(['served', 'served']);
      for (const nowMs of [0, 540_000]) checkAt(nowMs);
      expect(areOpen()).toEqual([true, true]);
      checkAt(600_000);
    }
    expect([usual.areOpen(), unlimited.areOpen()]).toEqual([
      [false, true],
      [true, true],
    ]);
  });

  test('count the connections from before a change, and close none of them', async () => {
    const { ask, world, checkAt, areOpen } = await limitedPort({});
    for (const address of [OTHER, THIRD]) expect(await ask(address)).toBe('served');
    world.state.configs.set('BROKER', '', OVERRIDES, `${OTHER}:0,${THIRD}:2`);
    expect([await ask(OTHER), await ask(THIRD), await ask(THIRD)]).toEqual(['closed', 'served', 'closed']);
    checkAt(1000);
    expect(areOpen()).toEqual([true, true, false, true, false]);
  });

  test('follow each change of a quota', async () => {
    const { ask, world } = await limitedPort({});
    for (const [rate, outcome] of [
      [0, 'closed'],
      [5, 'served'],
      [0, 'closed'],
      [null, 'served'],
    ] as const) {
      world.state.clientQuotas.change([{ type: 'ip', name: OTHER }], 'connection_creation_rate', rate);
      expect(await ask(OTHER)).toBe(outcome);
    }
  });

  test('close the connections of excluded addresses that came in before the node had caught up', async () => {
    const { ask, world, checkAt, areOpen } = await limitedPort({}, { lag: 'no leader' });
    for (const address of [OTHER, THIRD, OWN]) expect(await ask(address)).toBe('served');
    expect(await ask(OWN, 'QPR1')).toBe('served');
    world.state.configs.replace('BROKER', '', new Map(Object.entries(ONLY_THIRD)));
    checkAt(0);
    expect(areOpen()).toEqual([true, true, true, true]);
    world.lag = null;
    checkAt(200);
    expect(areOpen()).toEqual([false, true, false, true]);
  });

  test('close an idle connection, and keep a busy one', async () => {
    const { ask, from, checkAt, areOpen } = await limitedPort({ 'connections.max.idle.ms': '4000' });
    expect(await ask(OTHER)).toBe('served');
    const busy = from(OTHER);
    for (const nowMs of [0, 3000]) {
      expect(await send(busy)).toBe('served');
      checkAt(nowMs);
    }
    expect(areOpen()).toEqual([true, true]);
    checkAt(4000);
    expect(areOpen()).toEqual([false, true]);
  });

  test('refuse before the TLS handshake, and go on with one that has waited', {
    timeout: KEYS_TIMEOUT_MS,
  }, async () => {
    const certificates = await TestCertificates.create();
    const tls = new TlsSource(await certificates.files('server'), { reloaded: () => {}, refused: () => {} });
    onTestFinished(() => {
      tls.close();
      certificates.remove();
    });
    const values = { ...ONLY_THIRD, 'max.connections': '1', 'connections.max.idle.ms': '4000' };
    const { from, untilAccepted, checkAt, areOpen, lines } = await limitedPort(values, { tls });
    const secure = (address: string) => connectTls({ socket: from(address), rejectUnauthorized: false });
    await expect(once(secure(OTHER), 'secureConnect')).rejects.toThrow();
    const first = secure(THIRD);
    expect(await send(first)).toBe('served');
    const waiting = send(secure(THIRD));
    await untilAccepted(3);
    expect(await send(secure(OWN), 'QPR1')).toBe('served');
    for (const nowMs of [0, 4000]) {
      expect(await send(first)).toBe('served');
      checkAt(nowMs);
    }
    expect(areOpen()).toEqual([false, true, true, true]);
    checkAt(8000);
    expect(await waiting).toBe('served');
    expect(lines.map((line) => line.split(':')[0])).toEqual(['connection-limited', 'connection-limited']);
  });
});
