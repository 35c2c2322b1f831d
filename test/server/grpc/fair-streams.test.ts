import { connect, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { accountOf, ConnectionBudget } from '../../../src/net/budget/connection-budget.ts';
import { PeerFrames } from '../../../src/net/peer/peer-frames.ts';
import { withLogin } from '../../../src/net/port/client-identity.ts';
import { GREETINGS } from '../../../src/net/port/detect-protocol.ts';
import { type Arrival, Port } from '../../../src/net/port/port.ts';
import { encodeCommandFrame } from '../../../src/schema/command-frames.ts';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import { until } from '../../e2e/until.ts';
import { FakeService, quiet, startListener } from './fake-service.ts';

const LIST = encodeCommandFrame(0, { kind: 'ListTopics' });

interface Stream {
  /** The kinds of the frames that the client has received. */
  readonly received: readonly string[];
  readonly atServer: Socket;
}

/** Returns a function that opens a stream as a user, and waits for its first frame. */
async function listenerWith(maxCommandStreams: number): Promise<(user: string, kind?: 'session') => Promise<Stream>> {
  const roles = { controller: [], broker: [], admin: [], readOnly: ['User:*'] };
  const authorizer = new Authorizer({ roles, principalRules: [], superUsers: [] }, quiet);
  const service = new FakeService();
  service.respond = () => ({ kind: 'reply', reply: { kind: 'ListTopics', topics: [] } });
  const listener = await startListener({ service, authorizer, limits: { maxCommandStreams } });
  onTestFinished(() => listener.close(0));
  let arrived: (arrival: Arrival) => void = quiet;
  const budget = new ConnectionBudget({ maxConnections: 100, maxBytes: 1 << 20 });
  const handlers = { grpc: (arrival: Arrival) => arrived(arrival) };
  const port = await Port.open({ host: '127.0.0.1', port: 0, tls: null, mutual: false, handlers, budget, log: quiet });
  onTestFinished(() => port.close());
  return async (user, kind) => {
    const own = connect(port.number, '127.0.0.1');
    onTestFinished(() => void own.destroy());
    own.write(GREETINGS.client);
    const { socket, identity } = await new Promise<Arrival>((resolve) => {
      arrived = resolve;
    });
    accountOf(socket).notePrincipal(`User:${user}`);
    listener.take({
      socket,
      identity: withLogin(identity, { user, login: { mechanism: 'PLAIN' }, isCurrent: () => true }),
    });
    await until(() => own.read(GREETINGS.client.length) !== null, 'the greeting');
    const received: string[] = [];
    new PeerFrames(own, { frame: (each) => received.push(each), closed: quiet }).send(kind ?? 'commands', LIST);
    await until(() => received.length > 0, 'a response');
    return { received, atServer: socket };
  };
}

test('serves another user although one has taken all command streams', async () => {
  const open = await listenerWith(3);
  const oldest = await open('bob');
  for (let more = 0; more < 2; more++) await open('bob');
  expect((await open('bob')).received).toEqual(['refused']);
  expect((await open('alice')).received).toEqual(['commands']);
  await until(() => oldest.received.includes('refused'), 'the end of the oldest stream');
});

test("does not take a client for a broker because it opens a broker's stream", async () => {
  const open = await listenerWith(3);
  const { atServer } = await open('bob', 'session');
  expect(accountOf(atServer).rank).toBe('client');
});
