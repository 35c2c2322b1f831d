/** The parts of Keycloak that Strimzi's plug-ins use, on the loopback. A test can make it slow or silent. */
import { generateKeyPairSync, sign } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import { pause, until } from '../../../e2e/until.ts';

const HOUR_S = 3_600;
/** Every user gets these. */
const GRANTS = [{ rsname: 'Cluster:*', scopes: ['Describe'] }];

export class MockKeycloak {
  url = '';
  /** For tokens and grants. */
  delayMs = 0;
  /** While true, no request gets its response. */
  isSilent = false;
  /** How many requests have no response yet. */
  waiting = 0;
  readonly #keys = generateKeyPairSync('rsa', { modulusLength: 2048 });

  /** It ends with the test. */
  static async start(): Promise<MockKeycloak> {
    const mock = new MockKeycloak();
    const server = createServer(async (request, response) => {
      mock.waiting++;
      const body = await mock.#responseTo(request);
      mock.waiting--;
      response.writeHead(body === null ? 401 : 200, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    mock.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    onTestFinished(() => {
      mock.isSilent = false;
      server.close().closeAllConnections();
    });
    return mock;
  }

  tokenOf(user: string, lifetimeS: number = HOUR_S): string {
    const nowS = Math.floor(Date.now() / 1000);
    const claims = { sub: user, iss: this.url, typ: 'Bearer', iat: nowS - HOUR_S, exp: nowS + lifetimeS };
    const parts = [{ alg: 'RS256', kid: 'key' }, claims];
    const signed = parts.map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
    return `${signed}.${sign('sha256', Buffer.from(signed), this.#keys.privateKey).toString('base64url')}`;
  }

  /** The secret of a client is `of-NAME`. null: it has sent another. */
  async #responseTo(request: IncomingMessage): Promise<object | null> {
    const form = await text(request);
    await until(() => !this.isSilent, 'the end of the silence', Number.POSITIVE_INFINITY);
    if (request.url === '/jwks')
      return { keys: [{ ...this.#keys.publicKey.export({ format: 'jwk' }), kid: 'key', use: 'sig', alg: 'RS256' }] };
    await pause(this.delayMs);
    if (form.includes('uma-ticket')) return GRANTS;
    const [user = '', secret] = atob(request.headers.authorization?.slice('Basic '.length) ?? '').split(':');
    return secret === `of-${user}` ? { access_token: this.tokenOf(user), expires_in: HOUR_S } : null;
  }
}
