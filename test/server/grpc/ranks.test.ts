/** Which calls give a connection a rank, with which it gets more time and is closed later. */
import { once } from 'node:events';
import { type ClientHttp2Stream, connect as connectHttp2 } from 'node:http2';
import { connect } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { type Account, accountOf } from '../../../src/net/budget/connection-budget.ts';
import { BROKER_SERVICE, HEALTH_SERVICE, RAFT_SERVICE } from '../../../src/net/channel/service-definitions.ts';
import { PeerFrames } from '../../../src/net/peer/peer-frames.ts';
import { encodeRequestFrame } from '../../../src/net/peer/raft-messages.ts';
import { RaftStreams } from '../../../src/net/peer/raft-streams.ts';
import { GREETINGS } from '../../../src/net/port/detect-protocol.ts';
import { type Arrival, Port } from '../../../src/net/port/port.ts';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import { until } from '../../e2e/until.ts';
import { FETCH, quiet, startListener } from './fake-service.ts';

/** Every client has this name. Only `User:node` has roles. */
async function listenerFor(name: string): Promise<{ port: number; account: Promise<Account>; requests: unknown[] }> {
  const roles = { controller: ['User:node'], broker: ['User:node'], admin: [], readOnly: [] };
  const rules = { roles, principalRules: [], superUsers: [] };
  const [raft, requests]: [RaftStreams, unknown[]] = [new RaftStreams(quiet), []];
  raft.attach({
    request: (_replyTo, request) => void requests.push(request),
    requestCancelled: quiet,
    responseInTransit: quiet,
    response: quiet,
    responseArriving: quiet,
    requestFailed: quiet,
    connectionLost: quiet,
  });
  const authorizer = new Authorizer(rules, quiet, { acls: null, anonymous: name });
  const listener = await startListener({ raft, authorizer, identifyPeer: () => 'voter at its address' });
  onTestFinished(() => listener.close(0));
  const arrived = Promise.withResolvers<Account>();
  const grpc = (arrival: Arrival): void => {
    listener.take(arrival);
    arrived.resolve(accountOf(arrival.socket));
  };
  const port = await Port.open({
    host: '127.0.0.1',
    port: 0,
    tls: null,
    mutual: false,
    handlers: { grpc },
    log: quiet,
  });
  onTestFinished(() => port.close());
  return { port: port.number, account: arrived.promise, requests };
}

function call(port: number, path: string): ClientHttp2Stream {
  const session = connectHttp2(`http://127.0.0.1:${port}`).on('error', quiet);
  onTestFinished(() => session.destroy());
  return session.request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc' }).resume();
}

test.each([
  ['User:bob', HEALTH_SERVICE.Check.path, 'new'],
  ['User:bob', RAFT_SERVICE.Fetch.path, 'new'],
  ['User:node', RAFT_SERVICE.Fetch.path, 'client'],
  ['User:node', BROKER_SERVICE.Session.path, 'client'],
])('gives %s for a call of %s without a request the rank %s', async (name, path, rank) => {
  const { port, account } = await listenerFor(name);
  const stream = call(port, path);
  await once(stream.end(path === HEALTH_SERVICE.Check.path ? Buffer.alloc(5) : undefined), 'close');
  expect((await account).rank).toBe(rank);
});

test("takes a connection for a controller's only after a permitted request", async () => {
  const { port, account, requests } = await listenerFor('User:node');
  const socket = connect(port, '127.0.0.1');
  onTestFinished(() => void socket.destroy());
  socket.write(GREETINGS.peer);
  await until(() => socket.read(GREETINGS.peer.length) !== null, 'the greeting');
  expect((await account).rank).toBe('new');
  new PeerFrames(socket, { frame: quiet, closed: quiet }).send('fetch', encodeRequestFrame(1, FETCH));
  await until(() => requests.length === 1, 'the request');
  expect((await account).rank).toBe('member');
});

test("does not take a connection for a controller's because of bytes that are no request", async () => {
  const { port, account } = await listenerFor('User:node');
  const socket = connect(port, '127.0.0.1');
  socket.write(GREETINGS.peer);
  await until(() => socket.read(GREETINGS.peer.length) !== null, 'the greeting');
  new PeerFrames(socket, { frame: quiet, closed: quiet }).send('fetch', Buffer.of(0xff));
  await once(socket, 'close');
  expect((await account).rank).toBe('client');
});
