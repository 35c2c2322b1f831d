/**
 * Kerberos without a server: the suite has the key of the service, and issues its own tickets (RFC 4120). The cipher
 * is aes128-cts-hmac-sha256-128 (RFC 8009).
 */
import { createCipheriv, createHmac, randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { encode, TAGS } from '../../../src/net/tls/der.ts';
import { integer, oid, sequence } from '../../net/tls/any-certificate.ts';
import { sized, uint } from './bytes.ts';
import { LOOPBACK } from './values.ts';

const REALM = 'PORTS.INVALID';
const SERVICE = ['kafka', 'localhost'];
const SERVICE_KEY = Buffer.alloc(16, 'service');
const [VERSION, CIPHER, BLOCK_BYTES] = [5, 19, 16];
const USAGES = { ticket: 2, authenticator: 11 } as const;
const APPLICATION = { token: 0x60, ticket: 0x61, authenticator: 0x62, ticketPart: 0x63, request: 0x6e } as const;

/** A sequence whose members have these numbers. */
function fields(members: Readonly<Record<number, Buffer>>): Buffer {
  return sequence(...Object.entries(members).map(([number, value]) => encode(0xa0 + Number(number), value)));
}

const octets = (bytes: Buffer): Buffer => encode(TAGS.octets, bytes);
const text = (value: string): Buffer => encode(0x1b, Buffer.from(value));
const nameOf = (parts: readonly string[]): Buffer => fields({ 0: integer(1), 1: sequence(...parts.map(text)) });
const timeOf = (ms: number): Buffer =>
  encode(0x18, Buffer.from(new Date(ms).toISOString().replace(/[-:T]|\.\d+/g, '')));
const NO_FLAGS = encode(0x03, uint(5, 0));

function sealed(key: Buffer, usage: number, content: Buffer): Buffer {
  const mac = (secret: Buffer, ...parts: readonly Buffer[]): Buffer =>
    createHmac('sha256', secret).update(Buffer.concat(parts)).digest().subarray(0, BLOCK_BYTES);
  const keyFor = (purpose: number): Buffer =>
    mac(key, uint(4, 1), uint(4, usage), Buffer.of(purpose, 0), uint(4, 8 * BLOCK_BYTES));
  const start = Buffer.alloc(BLOCK_BYTES);
  // The reader ignores what follows the content. With whole blocks, ciphertext stealing only swaps the last two.
  const padding = Buffer.alloc(BLOCK_BYTES - (content.length % BLOCK_BYTES));
  const cipher = createCipheriv('aes-128-cbc', keyFor(0xaa), start).setAutoPadding(false);
  const blocks = cipher.update(Buffer.concat([randomBytes(BLOCK_BYTES), content, padding]));
  const [last, before] = [blocks.subarray(-BLOCK_BYTES), blocks.subarray(-2 * BLOCK_BYTES, -BLOCK_BYTES)];
  const parts = [blocks.subarray(0, -2 * BLOCK_BYTES), last, before];
  return fields({ 0: integer(CIPHER), 2: octets(Buffer.concat([...parts, mac(keyFor(0x55), start, ...parts)])) });
}

/** What a client encrypts itself, and can therefore fill with anything. `claims`: entries of authorization data. */
export function authenticatorOf(user: string, claims = 0): Buffer {
  // RFC 4121: no channel bindings, and the flags for integrity and confidentiality.
  const checksum = Buffer.concat([Buffer.of(16, 0, 0, 0), Buffer.alloc(16), Buffer.of(0x30, 0, 0, 0)]);
  const claim = fields({ 0: integer(100), 1: octets(Buffer.of(1)) });
  const content = fields({
    0: integer(VERSION),
    1: text(REALM),
    2: nameOf([user]),
    3: fields({ 0: encode(TAGS.integer, uint(3, 0x8003)), 1: octets(checksum) }),
    4: integer(0),
    5: timeOf(Date.now()),
    7: integer(1),
    ...(claims > 0 && { 8: sequence(Buffer.alloc(claims * claim.length, claim)) }),
  });
  return encode(APPLICATION.authenticator, content);
}

/** An authenticator that says that it has `length` bytes. */
export function withLength(authenticator: Buffer, length: number): Buffer {
  return Buffer.concat([Buffer.of(APPLICATION.authenticator, 0x84), uint(4, length), authenticator]);
}

/** The first message of a login by GSSAPI, with a valid ticket. */
export function kerberosMessage(user: string, authenticator: Buffer = authenticatorOf(user)): Buffer {
  const sessionKey = randomBytes(BLOCK_BYTES);
  const secrets = fields({
    0: NO_FLAGS,
    1: fields({ 0: integer(CIPHER), 1: octets(sessionKey) }),
    2: text(REALM),
    3: nameOf([user]),
    4: fields({ 0: integer(1), 1: octets(Buffer.of()) }),
    5: timeOf(Date.now()),
    7: timeOf(Date.now() + 3_600_000),
  });
  const ticket = fields({
    0: integer(VERSION),
    1: text(REALM),
    2: nameOf(SERVICE),
    3: sealed(SERVICE_KEY, USAGES.ticket, encode(APPLICATION.ticketPart, secrets)),
  });
  const request = fields({
    0: integer(VERSION),
    1: integer(APPLICATION.request & 0x1f),
    2: NO_FLAGS,
    3: encode(APPLICATION.ticket, ticket),
    4: sealed(sessionKey, USAGES.authenticator, authenticator),
  });
  return encode(APPLICATION.token, oid('1.2.840.113554.1.2.2'), uint(2, 0x0100), encode(APPLICATION.request, request));
}

/** Writes the service's keytab. Returns its entry for JAAS, and the option with which Java finds the realm. */
export function writeRealm(dir: string): { readonly loginModule: string; readonly javaOption: string } {
  const [keytab, config] = [join(dir, 'service.keytab'), join(dir, 'krb5.conf')];
  const names = [REALM, ...SERVICE].map((part) => sized(2, Buffer.from(part)));
  const [nameType, issued, keyVersion] = [uint(4, 1), uint(4, 0), uint(1, 1)];
  const key = [uint(2, CIPHER), sized(2, SERVICE_KEY)];
  const entry = sized(4, uint(2, SERVICE.length), ...names, nameType, issued, keyVersion, ...key);
  writeFileSync(keytab, Buffer.concat([uint(2, 0x0502), entry]), { mode: 0o600 });
  // A service that only accepts tickets never asks the server.
  writeFileSync(config, `[libdefaults]\ndefault_realm = ${REALM}\n[realms]\n${REALM} = {\nkdc = ${LOOPBACK}\n}\n`);
  const options = `isInitiator=false storeKey=true useKeyTab=true keyTab="${keytab}"`;
  return {
    loginModule: `com.sun.security.auth.module.Krb5LoginModule required ${options} principal="${SERVICE.join('/')}@${REALM}";`,
    javaOption: `-Djava.security.krb5.conf=${config}`,
  };
}
