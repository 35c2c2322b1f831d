/** Chooses among several private keys in a store, as Kafka's default key manager (SunX509) does. */
import type { KeyEntry } from '../store-content.ts';
import { isSameName, type JavaTrust } from './java-trust.ts';

/** Java asks its key manager for the types in this order. */
const KEY_TYPES = ['ec', 'ed25519', 'ed448', 'rsa', 'rsa-pss', 'dsa'];
/** The size of a HashMap with up to twelve entries. */
const BUCKETS = 16;

/** A Java client skips keys whose issuers the server has not named. The own trust store stands for the server's. */
export function javaChoice(keys: readonly KeyEntry[], trust: JavaTrust): KeyEntry | undefined {
  const named = keys.filter(({ chain }) =>
    chain.some(({ issuer }) => trust.entries.some(({ subject }) => isSameName(subject, issuer))),
  );
  const typeRank = ({ chain: [own] }: KeyEntry): number => KEY_TYPES.indexOf(own.publicKey.asymmetricKeyType ?? '');
  return (named.length > 0 ? named : keys).toSorted(
    (a, b) => typeRank(a) - typeRank(b) || bucketOf(a) - bucketOf(b),
  )[0];
}

/** Among keys of one type, Java takes the first alias of a HashMap. */
function bucketOf({ alias }: KeyEntry): number {
  const units = alias.toLowerCase().split('');
  const hash = units.reduce((sum, unit) => (Math.imul(sum, 31) + unit.charCodeAt(0)) | 0, 0);
  return (hash ^ (hash >>> 16)) & (BUCKETS - 1);
}
