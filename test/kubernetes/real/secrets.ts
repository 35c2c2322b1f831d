/** The content of the Secrets that the values `sasl.secret` and `tls.secret` name. */
import { createPrivateKey } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Authority } from '../../../src/net/tls/authority.ts';

const DAY_MS = 86_400_000;

/** Returns a function that writes the files below the root of a container. The certificate names `hosts`. */
export async function createSecrets(hosts: readonly string[]): Promise<(root: string) => void> {
  const [validFrom, validTo] = [new Date(Date.now() - DAY_MS), new Date(Date.now() + 90 * DAY_MS)];
  const authority = await Authority.create('test', validFrom, validTo);
  const { certificate, key } = await authority.issue({ commonName: 'quorate', hosts, validFrom, validTo });
  const files = {
    'tls/ca.crt': authority.own.certificate,
    'tls/tls.crt': certificate,
    'tls/tls.key': createPrivateKey(key).export({ type: 'pkcs8', format: 'pem' }),
    'sasl/node': 'password-of-node',
    'sasl/broker': 'password-of-broker',
    'sasl/app': 'password-of-app',
    'sasl/prometheus': 'password-of-prometheus',
  };
  return (root) => {
    for (const [name, text] of Object.entries(files)) {
      const path = join(root, 'etc/quorate', name);
      mkdirSync(join(path, '..'), { recursive: true });
      writeFileSync(path, text);
    }
  };
}
