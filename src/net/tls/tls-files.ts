/**
 * Reads the files (PEM, JKS or PKCS12) of one listener or client, and checks them against each other before use, so
 * that errors are reported at once and not in a later handshake.
 */
import { constants, createPrivateKey, type KeyObject, type X509Certificate } from 'node:crypto';
import { messageOf, QuorateError, systemCodeOf } from '../../base/error.ts';
import { fileName, readReference } from '../../base/file-reference.ts';
import { readUserFile } from '../../base/io/user-file.ts';
import type { JavaTls } from '../../base/tls/java-tls.ts';
import { allowsPurpose, fieldsOf } from './certificate-fields.ts';
import { authoritiesAbove, type Expiry, earlierAuthority, expiryOf } from './chains.ts';
import { HANDSHAKE_SIGNATURES, keyProblem, signatureProblem } from './java/algorithms.ts';
import { cipherOptions } from './java/cipher-suites.ts';
import { javaChoice } from './java/key-choice.ts';
import { type KeyChoice, readKeyStore } from './key-store.ts';
import { certificatesOf } from './read-certificates.ts';
import { nameLine } from './subject.ts';
import { authoritiesIn, isTrustedItself, javaTrustIn, secureContextOf, type TlsContext } from './tls-context.ts';

/** The certificate files of a listener or client. */
export interface TlsFiles {
  /** The own certificate, followed by those between it and its authority; null: none. Requires `keyFile`. */
  readonly certificateFile: string | null;
  /** The private key of the certificate; may be the same file. */
  readonly keyFile: string | null;
  /** Secret: the password of an encrypted key, or of its key store. */
  readonly keyPassword: string | null;
  /** The trusted authorities; null: those that come with Node, or with Java for a Kafka file. */
  readonly caFile: string | null;
  /** What the certificate must be valid for, if it is restricted to certain purposes. Default: anything. */
  readonly purposes?: readonly ('server' | 'client')[];
  /** Whether the certificate of a server must name the host that was connected to. Default: true. */
  readonly checkHostName?: boolean;
  /** Only for a Kafka file. */
  readonly java?: JavaTls | undefined;
}

/** The content of the files. */
export interface TlsMaterial {
  /** For node:tls, as a server and as a client. */
  readonly context: TlsContext;
  /** The own certificate, for logs; null: there is none. */
  readonly certificate: CertificateSummary | null;
}

export interface CertificateSummary extends Expiry {
  readonly issuer: string;
  /** The authority in its chain that expires first, if that is before the certificate itself. */
  readonly authority?: Expiry;
}

/**
 * Trusts an authority in `caFile` even if its own issuer is missing: companies often provide only the issuing
 * authority.
 */
const TRUST: TlsContext = { minVersion: 'TLSv1.2', allowPartialTrustChain: true };

/** Node's defaults, without key exchange by RSA. They have no SHA-1 in handshakes either. */
const FORWARD_SECRET_CIPHERS = `${constants.defaultCipherList}:-kRSA`;

/**
 * Reads and checks the files at a time (milliseconds since 1970). Throws INVALID_ARGUMENT with the name of the file.
 */
export function readTlsFiles(files: TlsFiles, nowMs: number): TlsMaterial {
  const { certificateFile, keyFile, keyPassword, purposes = [], java } = files;
  if ((certificateFile === null) !== (keyFile === null)) {
    const [given, missing] = certificateFile === null ? ['key', 'certificate'] : ['certificate', 'key'];
    throw refused(`a ${given} needs its ${missing}: give both files, or none`);
  }
  const trust = {
    ...about(java?.keys.caFile, () => readTrust(files)),
    ...(java ? { ...cipherOptions(java), sigalgs: HANDSHAKE_SIGNATURES } : { ciphers: FORWARD_SECRET_CIPHERS }),
  };
  if (certificateFile === null || keyFile === null) {
    about(java?.keys.caFile, () => checkUsable(trust, `the CA certificates in ${nameOf(files.caFile)}`));
    return { context: trust, certificate: null };
  }
  const javaTrust = java === undefined ? null : javaTrustIn(trust.javaTrust ?? '');
  const choose: KeyChoice | undefined = javaTrust === null ? undefined : (keys) => javaChoice(keys, javaTrust);
  return about(java?.keys.certificateFile, () => {
    const held = readHeld(certificateFile, keyPassword, 'certificate', choose);
    const keyText = about(java?.keys.keyFile, () =>
      (keyFile === certificateFile ? held : readHeld(keyFile, keyPassword, 'key')).readKey(keyPassword),
    );
    const [own, ...issuers] = certificatesIn(held.chain, certificateFile);
    const key = about(java?.keys.keyFile, () => readKey(keyText, keyFile, keyPassword));
    if (!own.checkPrivateKey(key)) {
      throw refused(`the key in ${nameOf(keyFile)} does not belong to the certificate in ${nameOf(certificateFile)}`);
    }
    if (javaTrust !== null) checkAlgorithms(own, certificateFile);
    if (!isTrustedItself(trust, own.raw)) checkDates(own, certificateFile, nowMs);
    if (javaTrust === null) for (const purpose of purposes) checkPurpose(own, certificateFile, purpose);
    const known = authoritiesIn(trust, issuers);
    // OpenSSL would complete a single certificate with its copies of Java's authorities.
    const added = javaTrust !== null && issuers.length === 0 ? authoritiesAbove(own, known) : [];
    // The key is passed on without its password, so that no log line or error can contain it.
    const pem = key.export({ type: 'pkcs8', format: 'pem' });
    const context: TlsContext = { cert: [held.chain, ...added].join('\n'), key: pem, ...trust };
    checkUsable(context, `the certificate in ${nameOf(certificateFile)}`);
    const authority = earlierAuthority(own, known);
    return {
      context,
      certificate: { ...expiryOf(own), issuer: nameLine(own.issuer), ...(authority && { authority }) },
    };
  });
}

function readTrust({ caFile, java }: TlsFiles): TlsContext {
  const file = caFile ?? java?.defaultTrustStore ?? null;
  // Node does not list the authorities that its options add, so only OpenSSL can verify a chain against them.
  if (file === null) return TRUST;
  const { trusted } = readHeld(file, null, 'authorities');
  certificatesIn(trusted, file);
  if (java === undefined) return { ...TRUST, ca: trusted };
  return { ...TRUST, ca: javaTrustIn(trusted).forOpenSsl(), javaTrust: trusted };
}

/** An error about a value of a Kafka file. */
class KeyedError extends QuorateError {}

/** Begins the message of an error with the key in a Kafka file, unless it has one already. */
function about<T>(key: string | undefined, read: () => T): T {
  try {
    return read();
  } catch (thrown) {
    if (key === undefined || !(thrown instanceof QuorateError) || thrown instanceof KeyedError) throw thrown;
    throw new KeyedError(thrown.code, `${key}: ${thrown.message}`);
  }
}

/** The content of a file in PEM form. A PEM file may have all three parts. */
interface Held {
  readonly chain: string;
  readonly trusted: string;
  readKey(password: string | null): string;
}

function readHeld(file: string, password: string | null, what: string, choose?: KeyChoice): Held {
  const bytes = readBytes(file, what);
  const store = readKeyStore(bytes, nameOf(file), readReference(file).password ?? password, choose);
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
    return readUserFile(path, 'store');
  } catch (thrown) {
    const missing = systemCodeOf(thrown) === 'ENOENT';
    throw refused(`cannot read the ${what} file ${path}: ${missing ? 'there is no such file' : messageOf(thrown)}`);
  }
}

function certificatesIn(text: string, file: string): readonly [X509Certificate, ...X509Certificate[]] {
  let all: readonly X509Certificate[];
  try {
    all = certificatesOf(text);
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

/** Java's clients could not connect to a server with such a certificate. */
function checkAlgorithms(certificate: X509Certificate, file: string): void {
  const weakness = keyProblem(certificate) ?? signatureProblem(certificate);
  const todo = 'issue one with SHA-256, and with a key of RSA 2048 or P-256';
  if (weakness !== null) throw refused(`the certificate in ${nameOf(file)} ${weakness}: ${todo}`);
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

function checkPurpose(certificate: X509Certificate, file: string, purpose: 'server' | 'client'): void {
  if (allowsPurpose(fieldsOf(certificate.raw), purpose)) return;
  const why =
    purpose === 'server'
      ? 'is not valid for servers, so clients would not trust it'
      : 'is for servers only, as is usual for public CAs, but controllers with mtls also use it as a client certificate';
  const todo =
    'use one that is valid for both servers and clients (extended key usage), such as those from `quorate certs init`';
  throw refused(`the certificate in ${nameOf(file)} ${why}: ${todo}`);
}

/** TLS has its own rules, such as a minimum length of keys. */
function checkUsable(context: TlsContext, what: string): void {
  try {
    secureContextOf(context);
  } catch (thrown) {
    throw refused(`${what} cannot be used: ${messageOf(thrown)}`);
  }
}

function refused(message: string): QuorateError {
  return new QuorateError('INVALID_ARGUMENT', message);
}
