/**
 * Reads key stores in the format PKCS12 (RFC 7292), with the ciphers of node-forge. Its own reader is not used: it
 * rejects stores that have a secret key, knows only one password, and changes the bytes of some certificates.
 */
import { createHmac, createPrivateKey, type KeyObject, type X509Certificate } from 'node:crypto';
import type * as Forge from 'node-forge';
import { type Asn1, fromDer, loadForge, octetsOf, oidOf, part, partsOf, toDer } from './asn1.ts';
import { membersOf } from './der.ts';
import { certificateFromDer } from './read-certificates.ts';
import type { KeyEntry, StoreContent } from './store-content.ts';

const ENCRYPTED_DATA = '1.2.840.113549.1.7.6';
const PBES2 = '1.2.840.113549.1.5.13';
const KEY_BAG = '1.2.840.113549.1.12.10.1.1';
const ENCRYPTED_KEY_BAG = '1.2.840.113549.1.12.10.1.2';
const CERTIFICATE_BAG = '1.2.840.113549.1.12.10.1.3';
const FRIENDLY_NAME = '1.2.840.113549.1.9.20';
/** The attributes that tie a key to its certificate: localKeyId and friendlyName. */
const ENTRY_IDS = ['1.2.840.113549.1.9.21', FRIENDLY_NAME];
/** The attribute with which Java marks a trusted entry. */
const TRUSTED = '2.16.840.1.113894.746875.1.1';
const MAC_HASHES = ['sha1', 'sha256', 'sha384', 'sha512', 'md5'] as const;
/** Tells the key derivation that the key is for a MAC. */
const MAC_KEY = 3;

interface Bag {
  readonly type: string;
  readonly value: Asn1;
  /** The values in DER, by OID. */
  readonly attributes: ReadonlyMap<string, Buffer>;
}

interface CertificateBag extends Bag {
  readonly certificate: X509Certificate;
}

/** Without a password the MAC is not checked, as in Java. Bags other than private keys and certificates are skipped. */
export function readPkcs12(bytes: Buffer, password: string | null): StoreContent | null {
  const store = fromDer(bytes);
  const content = octetsOf(part(store, 1, 1, 0));
  const mac = partsOf(store)[2];
  if (mac !== undefined && password !== null && !matchesMac(mac, content, password)) return null;
  const bags: Bag[] = [];
  for (const section of partsOf(fromDer(content))) {
    const list = openSection(section, password ?? '');
    if (list === null) return null;
    bags.push(...partsOf(list).map(readBag));
  }
  const certificates = bags
    .filter(({ type }) => type === CERTIFICATE_BAG)
    .map((bag) => ({ ...bag, certificate: certificateFromDer(octetsOf(part(bag.value, 1, 0))) }));
  const keys = bags
    .filter(({ type }) => type === KEY_BAG || type === ENCRYPTED_KEY_BAG)
    .flatMap((bag) => keyEntry(bag, certificates) ?? []);
  const marked = certificates.filter(({ attributes }) => attributes.has(TRUSTED));
  // openssl does not mark trusted entries.
  const trusted = marked.length === 0 && keys.length === 0 ? certificates : marked;
  return { keys, trusted: trusted.map(({ certificate }) => certificate) };
}

function matchesMac(mac: Asn1, content: Buffer, password: string): boolean {
  const { md, pkcs12, pki, util } = loadForge();
  const algorithm = oidOf(part(mac, 0, 0, 0));
  const name = MAC_HASHES.find((each) => pki.oids[each] === algorithm);
  if (name === undefined) throw new Error(`its MAC has the unknown algorithm ${algorithm}`);
  const expected = octetsOf(part(mac, 0, 1));
  const salt = util.createBuffer(octetsOf(part(mac, 1)).toString('binary'));
  const count = partsOf(mac)[2];
  const rounds = count === undefined ? 1 : Number.parseInt(octetsOf(count).toString('hex'), 16);
  const hash = md[name].create();
  const key = pkcs12.generateKey(password, salt, MAC_KEY, rounds, hash.digestLength, hash);
  return createHmac(name, Buffer.from(key.getBytes(), 'binary')).update(content).digest().equals(expected);
}

/** The list of bags in one section of the store; null: the password is wrong. */
function openSection(section: Asn1, password: string): Asn1 | null {
  if (oidOf(part(section, 0)) !== ENCRYPTED_DATA) return fromDer(octetsOf(part(section, 1, 0)));
  const encrypted = part(section, 1, 0, 1);
  return decrypt(part(encrypted, 1), octetsOf(part(encrypted, 2)), password);
}

function readBag(bag: Asn1): Bag {
  const list = partsOf(bag)[2];
  const attributes = list === undefined ? [] : partsOf(list);
  return {
    type: oidOf(part(bag, 0)),
    value: part(bag, 1, 0),
    attributes: new Map(attributes.map((each) => [oidOf(part(each, 0)), toDer(part(each, 1))])),
  };
}

/** null: the store has no certificate. */
function keyEntry(key: Bag, certificates: readonly CertificateBag[]): KeyEntry | null {
  const withSame = (id: string): readonly CertificateBag[] =>
    certificates.filter(({ attributes }) => {
      const value = attributes.get(id);
      return value !== undefined && key.attributes.get(id)?.equals(value) === true;
    });
  const [own] = [...ENTRY_IDS.flatMap(withSame), ...certificates];
  if (own === undefined) return null;
  const all = certificates.map(({ certificate }) => certificate);
  const alias = Buffer.from(membersOf(key.attributes.get(FRIENDLY_NAME))[0]?.content ?? [])
    .swap16()
    .toString('utf16le');
  return { alias, chain: chainOf(own.certificate, all), decrypt: (password) => decryptKey(key, password) };
}

/** Each certificate is followed by that of its issuer, as TLS requires. */
function chainOf(own: X509Certificate, all: readonly X509Certificate[]): KeyEntry['chain'] {
  const chain: [X509Certificate, ...X509Certificate[]] = [own];
  for (let last = own; !last.checkIssued(last);) {
    const issuer = all.find((other) => !chain.includes(other) && last.checkIssued(other));
    if (issuer === undefined) break;
    chain.push(issuer);
    last = issuer;
  }
  return chain;
}

function decryptKey({ type, value }: Bag, password: string): KeyObject | null {
  const key = type === KEY_BAG ? value : decrypt(part(value, 0), octetsOf(part(value, 1)), password);
  return key === null ? null : createPrivateKey({ key: toDer(key), format: 'der', type: 'pkcs8' });
}

/** The part of forge that its types lack. */
interface PasswordCiphers {
  readonly pbe: { getCipher(oid: string, parameters: Asn1, password: string): Forge.cipher.BlockCipher };
}

/** null: the password is wrong. */
function decrypt(algorithm: Asn1, encrypted: Buffer, password: string): Asn1 | null {
  const { pki, util } = loadForge();
  const oid = oidOf(part(algorithm, 0));
  // PBES2 derives its key from the password in UTF-8. For the older ciphers, forge converts it to UTF-16.
  const secret = oid === PBES2 ? util.encodeUtf8(password) : password;
  const cipher = (pki as typeof pki & PasswordCiphers).pbe.getCipher(oid, part(algorithm, 1), secret);
  cipher.update(util.createBuffer(encrypted.toString('binary')));
  if (!cipher.finish()) return null;
  try {
    return fromDer(Buffer.from(cipher.output.getBytes(), 'binary'));
  } catch {
    // A wrong password gives random bytes, whose padding is sometimes valid.
    return null;
  }
}
