/** What the readers of key stores return, whatever the format. */
import type { KeyObject, X509Certificate } from 'node:crypto';

export interface KeyEntry {
  readonly alias: string;
  /** The certificate of the key, followed by those between it and its authority. */
  readonly chain: readonly [X509Certificate, ...X509Certificate[]];
  /** Returns null if the password is wrong. It may differ from that of the store. */
  decrypt(password: string): KeyObject | null;
}

export interface StoreContent {
  readonly keys: readonly KeyEntry[];
  /** Certificates that are entries of their own. */
  readonly trusted: readonly X509Certificate[];
}

/** Returns null if the password is wrong or missing. Throws if the bytes cannot be parsed. */
export type StoreReader = (bytes: Buffer, password: string | null) => StoreContent | null;
