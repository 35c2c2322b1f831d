import { once } from 'node:events';
import { connect as connectHttp2 } from 'node:http2';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { status as Status } from '@grpc/grpc-js';
import { expect, onTestFinished, test } from 'vitest';
import { ADMIN_SERVICE } from '../../../src/net/channel/service-definitions.ts';
import { withLogin, withoutCertificate } from '../../../src/net/port/client-identity.ts';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import { quiet, startListener } from './fake-service.ts';

test('keeps the logins of two connections apart that come from the same address and port', async () => {
  const roles = { controller: [], broker: [], admin: [], readOnly: [] };
  const rules = { roles, principalRules: [], superUsers: ['User:admin'] };
  const listener = await startListener({ authorizer: new Authorizer(rules, quiet) });
  onTestFinished(() => listener.close(0));
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');

  /** Returns a function that makes a call as this user, and returns its status. */
  async function connectAs(user: string): Promise<() => Promise<number>> {
    const own = connect((server.address() as AddressInfo).port, '127.0.0.1');
    const socket = await new Promise<Socket>((resolve) => server.once('connection', resolve));
    // That happens if a client connects from one port to two addresses of a controller.
    Object.defineProperty(socket, 'remotePort', { value: 40_000 });
    const verified = { user, login: { mechanism: 'PLAIN' }, isCurrent: () => true };
    listener.take({ socket, identity: withLogin(withoutCertificate(socket), verified) });
    const session = connectHttp2('http://controller', { createConnection: () => own });
    onTestFinished(() => session.destroy());
    const head = { ':method': 'POST', ':path': ADMIN_SERVICE.DescribeCluster.path, 'content-type': 'application/grpc' };
    return () =>
      new Promise((resolve) => {
        const read = (headers: Record<string, unknown>): void => {
          if ('grpc-status' in headers) resolve(Number(headers['grpc-status']));
        };
        session.request(head).on('response', read).on('trailers', read).resume().end(Buffer.alloc(5));
      });
  }

  const callAsBob = await connectAs('bob');
  const callAsAdmin = await connectAs('admin');
  expect(await callAsAdmin()).toBe(Status.OK);
  expect(await callAsBob()).toBe(Status.PERMISSION_DENIED);
});
