/** Authorities and certificates for tests. Keys are slow to generate, so all certificates of an authority share one. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import forge from 'node-forge';
import type { JavaTls } from '../../../src/base/tls/java-tls.ts';
import { Authority, type CertificateAndKey } from '../../../src/net/tls/authority.ts';
import type { TlsFiles } from '../../../src/net/tls/tls-files.ts';
import { newKeys } from './test-keys.ts';

const DAY_MS = 86_400_000;
/** How long a busy machine may take to make keys. */
export const KEYS_TIMEOUT_MS = 120_000;

/** As from a Kafka file that names only its stores. */
export const JAVA_DEFAULTS: JavaTls = {
  protocol: null,
  protocols: [],
  cipherSuites: [],
  defaultTrustStore: null,
  requestsCertificate: false,
  keys: { certificateFile: 'chain', keyFile: 'key', caFile: 'trust', protocols: 'protocols', cipherSuites: 'suites' },
};

/** A directory with the certificates of one authority. */
export class TestCertificates {
  readonly dir: string = mkdtempSync(join(tmpdir(), 'quorate-certs-'));
  readonly #authority: Authority;

  /** Writes `ca.crt`. */
  static async create(): Promise<TestCertificates> {
    return new TestCertificates(await newAuthority('Test authority'));
  }

  private constructor(authority: Authority) {
    this.#authority = authority;
    this.write('ca.crt', authority.own.certificate);
  }

  /** A certificate for clients, and for a server at 127.0.0.1, valid until `days` from now. */
  issue(commonName: string, days = 1, validFrom?: Date): Promise<CertificateAndKey> {
    return issued(this.#authority, commonName, days, validFrom);
  }

  /** Writes `<name>.crt` and `<name>.key`, and gives the files of a client or listener that has them. */
  async files(name: string, commonName: string = name, days = 1): Promise<TlsFiles> {
    return this.put(name, await this.issue(commonName, days));
  }

  put(name: string, { certificate, key }: CertificateAndKey): TlsFiles {
    const certificateFile = this.write(`${name}.crt`, certificate);
    const keyFile = this.write(`${name}.key`, key);
    return { certificateFile, keyFile, keyPassword: null, caFile: this.path('ca.crt') };
  }

  write(name: string, text: string): string {
    writeFileSync(this.path(name), text);
    return this.path(name);
  }

  path(name: string): string {
    return join(this.dir, name);
  }

  remove(): void {
    rmSync(this.dir, { recursive: true, force: true });
  }
}

export async function newAuthority(name: string): Promise<Authority> {
  const keys = await newKeys();
  const [from, to] = [new Date(Date.now() - 10 * DAY_MS), new Date(Date.now() + 10 * DAY_MS)];
  return Authority.create(name, from, to, () => Promise.resolve(keys));
}

/** A certificate of any authority, as {@link TestCertificates.issue} makes them. */
export function issued(
  authority: Authority,
  commonName: string,
  days = 1,
  validFrom: Date = new Date(Date.now() - 10 * DAY_MS),
): Promise<CertificateAndKey> {
  const validTo = new Date(Date.now() + days * DAY_MS);
  return authority.issue({ commonName, hosts: ['127.0.0.1'], validFrom, validTo });
}

/**
 * A certificate without a subject, as from issuers that identify clients only by alternative names. The key size is
 * given in bits.
 */
export function namelessCertificate(authority: Authority, bits = 2048): Promise<CertificateAndKey> {
  return madeElsewhere(authority, [], [AT_THIS_MACHINE], bits);
}

const AT_THIS_MACHINE = { name: 'subjectAltName', altNames: [{ type: 7, ip: '127.0.0.1' }] };

export interface NamePart {
  readonly name?: string;
  /** An object identifier, in place of a name. */
  readonly type?: string;
  readonly value: string;
  /** The ASN.1 string type of the value. */
  readonly valueTagClass?: forge.asn1.Type;
}

/** A certificate with the attributes and extensions that other tools add, in node-forge's notation. */
export async function madeElsewhere(
  { own }: Authority,
  subject: readonly NamePart[],
  extensions: readonly object[] = [AT_THIS_MACHINE],
  bits = 2048,
): Promise<CertificateAndKey> {
  const { publicKey, privateKey } = await newKeys(bits);
  const certificate = forge.pki.createCertificate();
  certificate.publicKey = forge.pki.publicKeyFromPem(publicKey);
  certificate.serialNumber = '4d';
  certificate.validity.notBefore = new Date(Date.now() - DAY_MS);
  certificate.validity.notAfter = new Date(Date.now() + DAY_MS);
  // The types have another enumeration for the tag.
  certificate.setSubject(subject as unknown as forge.pki.CertificateField[]);
  certificate.setIssuer(forge.pki.certificateFromPem(own.certificate).subject.attributes);
  certificate.setExtensions([...extensions]);
  certificate.sign(forge.pki.privateKeyFromPem(own.key), forge.md.sha256.create());
  return { certificate: forge.pki.certificateToPem(certificate).replaceAll('\r', ''), key: privateKey };
}

/**
 * An intermediate authority as Go tools create it: its name has non-ASCII characters, and its key identifier is a
 * truncated hash other than SHA-1.
 */
export async function issuingAuthority(root: Authority): Promise<Authority> {
  const { asn1, util } = forge;
  const keyIdentifier = asn1.create(
    asn1.Class.UNIVERSAL,
    asn1.Type.OCTETSTRING,
    false,
    util.hexToBytes('a5'.repeat(20)),
  );
  const own = await madeElsewhere(
    root,
    [
      { name: 'organizationName', value: 'Müller & Söhne', valueTagClass: asn1.Type.UTF8 },
      { name: 'commonName', value: 'Issuing', valueTagClass: asn1.Type.PRINTABLESTRING },
    ],
    [
      { name: 'basicConstraints', critical: true, cA: true },
      { name: 'keyUsage', critical: true, keyCertSign: true },
      { id: '2.5.29.14', value: asn1.toDer(keyIdentifier).getBytes() },
    ],
  );
  return Authority.open(own, { certificate: 'issuing.crt', key: 'issuing.key' }, Date.now());
}
