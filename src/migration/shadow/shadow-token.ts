/**
 * Keeps the other users of a machine out of a shadow. A shadow with credentials shows what they could not get from
 * Kafka, so without a protection of its own it asks for a random token: in the console's address, and as the password
 * of commands.
 */
import { randomBytes } from 'node:crypto';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ClientCredentials } from '../../client/admin.ts';
import type { NodeConfig } from '../../config/config.ts';
import { isSameSecret } from '../../net/sasl/plain-exchange.ts';
import { TOKEN_PARAMETER } from '../../server/console/query.ts';
import type { Route } from '../../server/http/http-route.ts';
import { json, refusal } from '../../server/http/json-response.ts';

const USER = 'shadow';
const TOKEN_BYTES = 24;
const NO_TOKEN = `this shadow needs its token: open the address with ?${TOKEN_PARAMETER}= that it has printed at its start`;

/** null: Kafka gives everybody the same, or the shadow's own settings decide who may read it. */
export function newToken({ security }: NodeConfig, { tls, sasl }: ClientCredentials): string | null {
  const own = security.listeners.QUORATE;
  const isGuarded =
    own.protocol === 'mtls' || own.sasl !== null || security.authorizer === 'acls' || security.plugins !== undefined;
  const hasCredentials = sasl !== null || typeof tls?.certificateFile === 'string';
  return hasCredentials && !isGuarded ? randomBytes(TOKEN_BYTES).toString('base64url') : null;
}

/** The port for commands takes the token as a password. It is no credential of the node, so no broker gets it. */
export function withTokenLogin(config: NodeConfig, token: string): NodeConfig {
  const sasl = { mechanisms: ['PLAIN'], controller: null, users: [{ name: USER, password: token }] } as const;
  return {
    ...config,
    ports: config.ports.map((port) => ({ ...port, security: { ...port.security, sasl } })),
    security: { ...config.security, superUsers: [`User:${USER}`] },
  };
}

/** The same route, but only for requests with the token. Others get the page, metrics, and the status of a probe. */
export function behindToken(route: Route, token: string): Route {
  if (!route.path.startsWith('/api/')) return route;
  const handle: Route['handle'] = async (request) => {
    const hasToken = isSameSecret(request.query.get(TOKEN_PARAMETER) ?? '', token);
    if (!hasToken && route.isProbe !== true) return refusal('CLUSTER_AUTHORIZATION_FAILED', NO_TOKEN, 403);
    const response = await route.handle(request);
    return hasToken || 'events' in response ? response : json({ message: NO_TOKEN }, response.status);
  };
  return { ...route, handle };
}

/** A file for `--command-config` that only this user can read. On a command line, every user would see the token. */
export function tokenFile({ security }: NodeConfig, token: string): Disposable & { readonly path: string } {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'quorate-shadow-'));
  const path = join(folder.path, 'client.properties');
  const lines = [
    `security.protocol=${security.listeners.QUORATE.protocol === 'plaintext' ? 'SASL_PLAINTEXT' : 'SASL_SSL'}`,
    'sasl.mechanism=PLAIN',
    `sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="${USER}" password="${token}";`,
  ];
  writeFileSync(path, `${lines.join('\n')}\n`, { mode: 0o600 });
  return { path, [Symbol.dispose]: folder.remove };
}
