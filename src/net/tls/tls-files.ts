/**
 * Reads the files (PEM, JKS or PKCS12) of one listener or client, and checks them against each other before use, so
 * that errors are reported at once and not in a later handshake.
 */
import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createSecureContext, type SecureContextOptions } from 'node:tls';
import { messageOf, QuorateError, systemCodeOf } from '../../base/error.ts';
import { fileName, readReference } from '../../base/file-reference.ts';
import { readKeyStore } from './key-store.ts';
import { nameLine } from './subject.ts';

/** The certificate files of a listener or client. */
export interface TlsFiles {
  /** The own certificate, followed by those between it and its authority; null: none. Requires `keyFile`. */
  readonly certificateFile: string | null;
  /** The private key of the certificate; may be the same file. */
  readonly keyFile: string | null;
  /** Secret: the password of an encrypted key, or of its key store. */
  readonly keyPassword: string | null;
  /** The trusted authorities; null: those that come with Node. */
  readonly caFile: string | null;
  /** What the certificate must be valid for, if it is restricted to certain purposes. Default: anything. */
  readonly purposes?: readonly ('server' | 'client')[];
  /** Whether the certificate of a server must name the host that was connected to. Default: true. */
  readonly checkHostName?: boolean;
}

/** The content of the files. */
export interface TlsMaterial {
  /** For node:tls, as a server and as a client. */
  readonly context: SecureContextOptions;
  /** The own certificate, for logs; null: there is none. */
  readonly certificate: CertificateSummary | null;
}

export interface CertificateSummary {
  /** Empty: there is none. */
  readonly subject: string;
  readonly issuer: string;
  /** As ISO 8601. */
  readonly validTo: string;
}

/**
 * Trusts an authority in `caFile` even if its own issuer is missing: companies often provide only the issuing
 * authority.
 */
const TRUST: SecureContextOptions = { minVersion: 'TLSv1.2', allowPartialTrustChain: true };

export const PEM_CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

/**
 * Reads and checks the files at a time (milliseconds since 1970). Throws INVALID_ARGUMENT with the name of the file.
 */
export function readTlsFiles(files: TlsFiles, nowMs: number): TlsMaterial {
  const { certificateFile, keyFile, keyPassword, caFile, purposes = [] } = files;
  if ((certificateFile === null) !== (keyFile === null)) {
    const [given, missing] = certificateFile === null ? ['key', 'certificate'] : ['certificate', 'key'];
    throw refused(`a ${given} needs its ${missing}: give both files, or none`);
  }
  const ca = caFile === null ? null : readHeld(caFile, null, 'authorities').trusted;
  if (caFile !== null && ca !== null) certificatesIn(ca, caFile);
  const trust = ca === null ? TRUST : { ...TRUST, ca };
  if (certificateFile === null || keyFile === null) {
    checkUsable(trust, `the authorities in ${nameOf(caFile)}`);
    return { context: trust, certificate: null };
  }
  const held = readHeld(certificateFile, keyPassword, 'certificate');
  const { chain } = held;
  const keyText = (keyFile === certificateFile ? held : readHeld(keyFile, keyPassword, 'key')).readKey(keyPassword);
  const [own] = certificatesIn(chain, certificateFile);
  const key = readKey(keyText, keyFile, keyPassword);
  if (!own.checkPrivateKey(key)) {
    throw refused(`the key in ${nameOf(keyFile)} does not belong to the certificate in ${nameOf(certificateFile)}`);
  }
  checkDates(own, certificateFile, nowMs);
  for (const purpose of purposes) checkPurpose(own, certificateFile, purpose);
  // The key is passed on without its password, so that no log line or error can contain it.
  const pem = key.export({ type: 'pkcs8', format: 'pem' });
  const context: SecureContextOptions = { cert: chain, key: pem, ...trust };
  checkUsable(context, `the certificate in ${nameOf(certificateFile)}`);
  return {
    context,
    certificate: {
      subject: nameLine(own.subject),
      issuer: nameLine(own.issuer),
      validTo: new Date(own.validTo).toISOString(),
    },
  };
}

/** The content of a file in PEM form. A PEM file may have all three parts. */
interface Held {
  readonly chain: string;
  readonly trusted: string;
  readKey(password: string | null): string;
}

function readHeld(file: string, password: string | null, what: string): Held {
  const bytes = readBytes(file, what);
  const store = readKeyStore(bytes, nameOf(file), readReference(file).password ?? password);
  if (store === null) {
    const text = bytes.toString('utf8');
    return { chain: text, trusted: text, readKey: () => text };
  }
  return { ...store, chain: store.chain.join(''), trusted: store.trusted.join('') };
}

function nameOf(file: string | null): string {
  return fileName(file ?? '');
}

function readBytes(file: string, what: string): Buffer {
  const { path, text } = readReference(file);
  if (path === null) return Buffer.from(text ?? '');
  try {
    return readFileSync(path);
  } catch (thrown) {
    const missing = systemCodeOf(thrown) === 'ENOENT';
    throw refused(`cannot read the ${what} file ${path}: ${missing ? 'there is no such file' : messageOf(thrown)}`);
  }
}

function certificatesIn(text: string, file: string): readonly [X509Certificate, ...X509Certificate[]] {
  let all: X509Certificate[];
  try {
    all = (text.match(PEM_CERTIFICATE) ?? []).map((pem) => new X509Certificate(pem));
  } catch (thrown) {
    throw refused(`a certificate in ${nameOf(file)} cannot be read: ${messageOf(thrown)}`);
  }
  const [first, ...others] = all;
  if (first === undefined) throw refused(`${nameOf(file)} holds no certificate in PEM form`);
  return [first, ...others];
}

function readKey(key: string, file: string, password: string | null): KeyObject {
  try {
    return createPrivateKey(password === null ? { key } : { key, passphrase: password });
  } catch {
    // The system's message may contain the key.
    const why = password === null ? 'or the key needs a password and none is given' : 'or the password is wrong';
    throw refused(`${nameOf(file)} holds no private key in PEM form, ${why}`);
  }
}

function checkDates(certificate: X509Certificate, file: string, nowMs: number): void {
  const from = Date.parse(certificate.validFrom);
  const to = Date.parse(certificate.validTo);
  if (nowMs > to)
    throw refused(`the certificate in ${nameOf(file)} expired on ${new Date(to).toISOString()}: renew it`);
  if (nowMs < from) {
    const since = new Date(from).toISOString();
    throw refused(
      `the certificate in ${nameOf(file)} is valid only from ${since}: is the clock of this machine right?`,
    );
  }
}

/** Extended key usages. */
const USAGES = { server: '1.3.6.1.5.5.7.3.1', client: '1.3.6.1.5.5.7.3.2' } as const;

function checkPurpose(certificate: X509Certificate, file: string, purpose: 'server' | 'client'): void {
  // Node calls the extended usages `keyUsage`. Undefined, in spite of the types: there are no restrictions.
  const usages: readonly string[] | undefined = certificate.keyUsage;
  if (usages === undefined || usages.includes(USAGES[purpose])) return;
  const why =
    purpose === 'server'
      ? 'is not valid for servers, so clients would not trust it'
      : 'is for servers only, as is usual for public authorities, but controllers with mtls also use it as a client certificate';
  const todo =
    'use one that is valid for both servers and clients (extended key usage), such as those from `quorate certs init`';
  throw refused(`the certificate in ${nameOf(file)} ${why}: ${todo}`);
}

/** TLS has its own rules, such as a minimum length of keys. */
function checkUsable(context: SecureContextOptions, what: string): void {
  try {
    createSecureContext(context);
  } catch (thrown) {
    throw refused(`${what} cannot be used: ${messageOf(thrown)}`);
  }
}

function refused(message: string): QuorateError {
  return new QuorateError('INVALID_ARGUMENT', message);
}
