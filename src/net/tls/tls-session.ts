/** What a Java principal builder can read of a client's TLS session. */

export interface TlsSession {
  readonly protocol: string | null;
  readonly cipherSuite: string | undefined;
  /** The client's chain, as base64. It is empty unless TLS has verified it. */
  readonly certificates: readonly string[];
}
