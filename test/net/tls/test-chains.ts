/** A root, an issuer and a node, chains that differ from the usual ones, and what a listener says about them. */
import type { X509Certificate } from 'node:crypto';
import { referenceToText } from '../../../src/base/file-reference.ts';
import type { JavaTls } from '../../../src/base/tls/java-tls.ts';
import { readTlsFiles, type TlsMaterial } from '../../../src/net/tls/tls-files.ts';
import { tryHandshake } from '../../../src/net/tls/try-handshake.ts';
import { type Content, issue, keyFor } from './any-certificate.ts';
import { JAVA_DEFAULTS } from './test-certificates.ts';

export const ROOT: Content = { name: [[['CN', 'root']]], key: keyFor('RSA 2048', 'root'), isAuthority: true };
export const ISSUER: Content = { name: [[['CN', 'issuer']]], key: keyFor('P-256', 'issuer'), isAuthority: true };
export const NODE: Content = { name: [[['CN', 'node']]], key: keyFor('P-256', 'node'), hosts: ['kafka-1'] };

export type Chain = readonly X509Certificate[];

export function read(own: Chain, trusted: Chain, java: Partial<JavaTls> | null = {}): TlsMaterial {
  const key = String(NODE.key.privateKey.export({ type: 'pkcs8', format: 'pem' }));
  const [certificateFile, keyFile, caFile] = [own.join(''), key, trusted.join('')].map(referenceToText) as [
    string,
    string,
    string,
  ];
  const files = {
    certificateFile,
    keyFile,
    caFile,
    keyPassword: null,
    ...(java && { java: { ...JAVA_DEFAULTS, ...java } }),
  };
  return readTlsFiles(files, Date.now());
}

/** What a listener says about a client that presents this chain, whether or not Quorate would load it. */
export async function verdictOn(chain: Chain, trusted: Chain, java: Partial<JavaTls> | null = {}): Promise<string> {
  const own = issue(NODE);
  const server = read([own], trusted, java).context;
  const client = { ...read([own], [own]).context, cert: chain.join('') };
  return (await tryHandshake({ client, server, host: null, mutual: true }))?.problem ?? 'accepted';
}

export const rootWith = (differences: Partial<Content>): Chain => [issue({ ...ROOT, ...differences })];
export const nodeWith = (differences: Partial<Content>, issuer = ROOT): Chain => [
  issue({ ...NODE, ...differences }, issuer),
];
export const below = (differences: Partial<Content> = {}): Chain => [
  issue(NODE, ISSUER),
  issue({ ...ISSUER, ...differences }, ROOT),
];
