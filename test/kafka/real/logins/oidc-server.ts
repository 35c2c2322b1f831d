/** A real OpenID Connect server on the loopback. It issues signed access tokens for a client's id and secret. */
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type RequestListener, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';

/** The package has no types. */
const PACKAGE: string = 'oidc-provider';
interface OidcPackage {
  readonly default: new (issuer: string, options: object) => { callback(): RequestListener };
}

export const AUDIENCE = 'kafka';

/** The secret of a client is `of-NAME`. */
export async function startOidcServer(
  names: readonly string[],
  lifetimeMs: number,
): Promise<{ url: string; server: Server }> {
  const { default: Provider }: OidcPackage = await import(PACKAGE);
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const key = generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' });
  const grants = { grant_types: ['client_credentials'], redirect_uris: [], response_types: [] };
  const provider = new Provider(url, {
    clients: names.map((name) => ({ client_id: name, client_secret: `of-${name}`, ...grants })),
    jwks: { keys: [key] },
    ttl: { ClientCredentials: lifetimeMs / 1000 },
    // The tokens of users in many groups have several kilobytes.
    extraTokenClaims: () => ({ groups: Array.from({ length: 500 }, (_, index) => `group-${index}`) }),
    features: {
      devInteractions: { enabled: false },
      clientCredentials: { enabled: true },
      resourceIndicators: {
        defaultResource: () => 'urn:kafka',
        getResourceServerInfo: () => ({ scope: 'all', audience: AUDIENCE, accessTokenFormat: 'jwt' }),
      },
    },
  });
  server.on('request', provider.callback());
  return { url, server };
}
