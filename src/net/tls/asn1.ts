/**
 * Loads node-forge, and reads parts of the ASN.1 values that it parses. The functions throw if a value has another
 * shape.
 */
import { createRequire } from 'node:module';
import type * as Forge from 'node-forge';

export type Asn1 = Forge.asn1.Asn1;

let loaded: typeof Forge | null = null;

/** Loads forge with the first key store: it takes a tenth of a second, and most commands do not need it. */
export function loadForge(): typeof Forge {
  if (loaded !== null) return loaded;
  loaded = createRequire(import.meta.url)('node-forge') as typeof Forge;
  // forge derives keys with the system's library only if it gets the name of the hash. Its own code takes up to a
  // second for a file, in which a controller would lose its leadership.
  const { pbkdf2 } = loaded.pkcs5;
  Object.assign(loaded.pkcs5, {
    pbkdf2: (password: string, salt: string, rounds: number, length: number, hash: { readonly algorithm: 'sha256' }) =>
      pbkdf2(password, salt, rounds, length, hash.algorithm),
  });
  return loaded;
}

export function fromDer(bytes: Buffer): Asn1 {
  return loadForge().asn1.fromDer(bytes.toString('binary'));
}

export function toDer(value: Asn1): Buffer {
  return Buffer.from(loadForge().asn1.toDer(value).getBytes(), 'binary');
}

/** The members of a sequence or set. */
export function partsOf({ value }: Asn1): readonly Asn1[] {
  if (typeof value === 'string') throw new Error('an ASN.1 value is not a sequence');
  return value;
}

/** Follows a path of positions through nested sequences. */
export function part(value: Asn1, ...path: readonly number[]): Asn1 {
  return path.reduce((outer, index) => {
    const inner = partsOf(outer)[index];
    if (inner === undefined) throw new Error('an ASN.1 sequence is too short');
    return inner;
  }, value);
}

/** The bytes of a string. Some programs write it in pieces. */
export function octetsOf({ value }: Asn1): Buffer {
  return typeof value === 'string' ? Buffer.from(value, 'binary') : Buffer.concat(value.map(octetsOf));
}

export function oidOf(value: Asn1): string {
  const { asn1, util } = loadForge();
  return asn1.derToOid(util.createBuffer(octetsOf(value).toString('binary')));
}
