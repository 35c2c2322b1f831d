/** OAuth without a server: the suite signs its own tokens, and Kafka's validator reads the key from a file. */
import { sign } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { keyFor } from '../../net/tls/any-certificate.ts';

const [ISSUER, AUDIENCE, KEY_ID] = ['ports', 'kafka', 'only'];
const CLASSES = 'org.apache.kafka.common.security.oauthbearer';

/** The first message of a login by OAUTHBEARER. `further`: the JSON of one more claim. */
export function oauthMessage(user: string, { further = '0', isForged = false } = {}): Buffer {
  const issued = Math.floor(Date.now() / 1000);
  const claims = JSON.stringify({ sub: user, iss: ISSUER, aud: AUDIENCE, iat: issued, exp: issued + 3_600 });
  const parts = [JSON.stringify({ alg: 'RS256', kid: KEY_ID }), `${claims.slice(0, -1)},"further":${further}}`];
  const signed = parts.map((part) => Buffer.from(part).toString('base64url')).join('.');
  const { privateKey } = keyFor('RSA 2048', isForged ? 'forged tokens' : 'tokens');
  const signature = sign('sha256', Buffer.from(signed), privateKey).toString('base64url');
  return Buffer.from(`n,,\x01auth=Bearer ${signed}.${signature}\x01\x01`);
}

/** Writes the issuer's key. Returns the settings of the listener, and the option that Java needs for them. */
export function writeIssuer(dir: string): { readonly lines: readonly string[]; readonly javaOption: string } {
  const file = join(dir, 'jwks.json');
  const key = { ...keyFor('RSA 2048', 'tokens').publicKey.export({ format: 'jwk' }), kid: KEY_ID, alg: 'RS256' };
  writeFileSync(file, JSON.stringify({ keys: [key] }));
  const [url, prefix] = [pathToFileURL(file).href, 'listener.name.controller.oauthbearer.sasl'];
  return {
    lines: [
      `${prefix}.jaas.config=${CLASSES}.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="unused";`,
      `${prefix}.server.callback.handler.class=${CLASSES}.OAuthBearerValidatorCallbackHandler`,
      `sasl.oauthbearer.jwks.endpoint.url=${url}`,
      `sasl.oauthbearer.expected.issuer=${ISSUER}`,
      `sasl.oauthbearer.expected.audience=${AUDIENCE}`,
    ],
    javaOption: `-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=${url}`,
  };
}
