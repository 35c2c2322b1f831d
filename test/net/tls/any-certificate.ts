/** Writes certificates with any content, also such as no tool would issue today. */
import { createHash, generateKeyPairSync, type KeyObject, sign, X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { must } from '../../../src/base/assert.ts';
import { loadForge } from '../../../src/net/tls/asn1.ts';
import { encode, membersOf, TAGS } from '../../../src/net/tls/der.ts';

export const KEY_TYPES = {
  'RSA 512': () => generateKeyPairSync('rsa', { modulusLength: 512 }),
  'RSA 1024': () => generateKeyPairSync('rsa', { modulusLength: 1024 }),
  'RSA 2048': () => generateKeyPairSync('rsa', { modulusLength: 2048 }),
  'RSA 3072': () => generateKeyPairSync('rsa', { modulusLength: 3072 }),
  'P-192': () => generateKeyPairSync('ec', { namedCurve: 'prime192v1' }),
  'P-256': () => generateKeyPairSync('ec', { namedCurve: 'P-256' }),
  'P-384': () => generateKeyPairSync('ec', { namedCurve: 'P-384' }),
  'P-521': () => generateKeyPairSync('ec', { namedCurve: 'P-521' }),
  secp256k1: () => generateKeyPairSync('ec', { namedCurve: 'secp256k1' }),
  Ed25519: () => generateKeyPairSync('ed25519'),
  Ed448: () => generateKeyPairSync('ed448'),
} as const;
export type KeyType = keyof typeof KEY_TYPES;
export type Hash = 'md5' | 'sha1' | 'sha256' | 'sha384';

const ATTRIBUTES = {
  CN: '2.5.4.3',
  O: '2.5.4.10',
  OU: '2.5.4.11',
  C: '2.5.4.6',
  DC: '0.9.2342.19200300.100.1.25',
  email: '1.2.840.113549.1.9.1',
} as const;
/** The least specific part is first. A part may have several values. */
export type Name = readonly (readonly (readonly [keyof typeof ATTRIBUTES, string])[])[];

const USAGES = { digitalSignature: 0x80, keyEncipherment: 0x20, keyAgreement: 0x08, keyCertSign: 0x04 } as const;
const PURPOSES = { server: '1.3.6.1.5.5.7.3.1', client: '1.3.6.1.5.5.7.3.2', any: '2.5.29.37.0' } as const;
const SIGNATURES: Readonly<Record<string, string>> = {
  'rsa md5': '1.2.840.113549.1.1.4',
  'rsa sha1': '1.2.840.113549.1.1.5',
  'rsa sha256': '1.2.840.113549.1.1.11',
  'rsa sha384': '1.2.840.113549.1.1.12',
  'ec sha1': '1.2.840.10045.4.1',
  'ec sha256': '1.2.840.10045.4.3.2',
  'ec sha384': '1.2.840.10045.4.3.3',
  ed25519: '1.3.101.112',
  ed448: '1.3.101.113',
};
const DAY_MS = 86_400_000;
/** One moment for all certificates, so that two with the same period never differ by a second. */
const NOW_MS = Date.now();
/** In days from now. */
const PERIODS = { current: [-400, 400], longer: [-1, 4000], past: [-800, -30], future: [30, 800] } as const;

interface KeyPair {
  readonly publicKey: KeyObject;
  readonly privateKey: KeyObject;
}

export interface Holder {
  readonly name: Name;
  readonly key: KeyPair;
}

export interface Content extends Holder {
  readonly period?: keyof typeof PERIODS | { readonly untilMs: number };
  readonly hash?: Hash;
  /** It has no extensions, whatever follows here. */
  readonly isFirstVersion?: boolean;
  /** Left out: it has no basic constraints. */
  readonly isAuthority?: boolean | undefined;
  readonly pathLength?: number | undefined;
  readonly usages?: readonly (keyof typeof USAGES)[] | undefined;
  readonly purposes?: readonly (keyof typeof PURPOSES)[] | undefined;
  readonly hosts?: readonly string[];
  readonly permittedDomain?: string | undefined;
  readonly hasKeyIds?: boolean;
  readonly hasUnknownCriticalExtension?: boolean;
  /** Further ones, from {@link extension}. */
  readonly extensions?: readonly Buffer[];
  /** These replace the encodings of the name and of the key. */
  readonly subjectBytes?: Buffer;
  readonly keyBytes?: Buffer;
}

const keys = new Map<string, KeyPair>();
let serialNumber = 0x1000;

/** RSA keys take long to make, so all set-ups share them. Within one, each `use` has another. */
export function keyFor(type: KeyType, use: string): KeyPair {
  const key = keys.get(`${type} ${use}`) ?? KEY_TYPES[type]();
  keys.set(`${type} ${use}`, key);
  return key;
}

export function issue(content: Content, issuer: Holder = content): X509Certificate {
  const type = issuer.key.privateKey.asymmetricKeyType ?? '';
  const isTiny = issuer.key.publicKey.asymmetricKeyDetails?.modulusLength === 512;
  const wanted = content.hash === undefined || (isTiny && content.hash === 'sha384') ? 'sha256' : content.hash;
  const hash = type.startsWith('ed') ? null : type === 'ec' && wanted === 'md5' ? 'sha1' : wanted;
  const id = oid(must(SIGNATURES[hash === null ? type : `${type} ${hash}`], `no signature for ${type}`));
  const algorithm = type === 'rsa' ? sequence(id, encode(0x05)) : sequence(id);
  const extensions = content.isFirstVersion ? [] : extensionsOf(content, issuer);
  const signed = sequence(
    ...(content.isFirstVersion ? [] : [encode(0xa0, integer(2))]),
    encode(TAGS.integer, Buffer.from(`10${(++serialNumber).toString(16).padStart(8, '0')}`, 'hex')),
    algorithm,
    nameOf(issuer.name),
    sequence(...datesOf(content).map(timeOf)),
    content.subjectBytes ?? nameOf(content.name),
    content.keyBytes ?? publicKeyOf(content),
    ...(extensions.length === 0 ? [] : [encode(0xa3, sequence(...extensions))]),
  );
  const signature = encode(0x03, Buffer.from([0]), sign(hash, signed, issuer.key.privateKey));
  const base64 = sequence(signed, algorithm, signature).toString('base64');
  return new X509Certificate(`-----BEGIN CERTIFICATE-----\n${base64}\n-----END CERTIFICATE-----\n`);
}

function datesOf({ period = 'current' }: Content): readonly number[] {
  if (typeof period === 'object') return [Date.now() - DAY_MS, period.untilMs];
  return PERIODS[period].map((days) => NOW_MS + days * DAY_MS);
}

function extensionsOf(content: Content, issuer: Holder): readonly Buffer[] {
  const { isAuthority, pathLength, usages, purposes, hosts = [], permittedDomain, hasKeyIds = true } = content;
  const limits = isAuthority ? [TRUE, ...(pathLength === undefined ? [] : [integer(pathLength)])] : [];
  const bits = usages?.reduce((sum, usage) => sum | USAGES[usage], 0) ?? 0;
  const unusedBits = Math.log2(bits & -bits);
  return [
    isAuthority !== undefined && extension('2.5.29.19', sequence(...limits), true),
    usages && extension('2.5.29.15', encode(0x03, Buffer.from([unusedBits, bits])), true),
    purposes && extension('2.5.29.37', sequence(...purposes.map((purpose) => oid(PURPOSES[purpose])))),
    hosts.length > 0 && extension('2.5.29.17', sequence(...hosts.map(hostOf)), content.name.length === 0),
    permittedDomain && extension('2.5.29.30', sequence(encode(0xa0, sequence(hostOf(permittedDomain)))), true),
    hasKeyIds && extension('2.5.29.14', encode(TAGS.octets, keyIdOf(content))),
    hasKeyIds && extension('2.5.29.35', sequence(encode(0x80, keyIdOf(issuer)))),
    content.hasUnknownCriticalExtension && extension('1.3.6.1.4.1.99999.1', sequence(), true),
    ...(content.extensions ?? []),
  ].filter((each) => Buffer.isBuffer(each));
}

const TRUE = encode(TAGS.boolean, Buffer.from([0xff]));

export function extension(id: string, value: Buffer, isCritical = false): Buffer {
  return sequence(oid(id), ...(isCritical ? [TRUE] : []), encode(TAGS.octets, value));
}

/** Of IPv6 it knows only the loopback address. */
function hostOf(host: string): Buffer {
  if (isIP(host) === 0) return encode(0x82, Buffer.from(host));
  return encode(0x87, Buffer.from(host === '::1' ? [...Array(15).fill(0), 1] : host.split('.').map(Number)));
}

function keyIdOf(holder: Holder): Buffer {
  const [, bits] = membersOf(publicKeyOf(holder));
  return createHash('sha1').update(must(bits, 'a key has bits').content.subarray(1)).digest();
}

function publicKeyOf({ key }: Holder): Buffer {
  return key.publicKey.export({ type: 'spki', format: 'der' });
}

function nameOf(name: Name): Buffer {
  const tagOf = (type: string): number => (type === 'C' ? 0x13 : type === 'DC' || type === 'email' ? 0x16 : 0x0c);
  const parts = name.map((values) =>
    values.map(([type, text]) => sequence(oid(ATTRIBUTES[type]), encode(tagOf(type), Buffer.from(text)))),
  );
  return sequence(...parts.map((values) => encode(0x31, ...values.toSorted(Buffer.compare))));
}

function timeOf(ms: number): Buffer {
  return encode(0x17, Buffer.from(`${new Date(ms).toISOString().replace(/\D/g, '').slice(2, 14)}Z`));
}

export function oid(dotted: string): Buffer {
  return encode(TAGS.oid, Buffer.from(loadForge().asn1.oidToDer(dotted).getBytes(), 'binary'));
}

export function integer(small: number): Buffer {
  return encode(TAGS.integer, Buffer.from([small]));
}

export function sequence(...parts: readonly Uint8Array[]): Buffer {
  return encode(TAGS.sequence, ...parts);
}
