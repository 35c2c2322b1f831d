/** What a Kafka file says about TLS besides its stores. With it, peers get Java's verdicts. */
export interface JavaTls {
  /** The value of `ssl.protocol`; null: Java's default. TLSv1.2 keeps outgoing connections at that version. */
  readonly protocol: string | null;
  /** By Java's names, such as TLSv1.3. Empty: Java's default. */
  readonly protocols: readonly string[];
  /** By Java's names, such as TLS_AES_256_GCM_SHA384. Empty: Java's default. */
  readonly cipherSuites: readonly string[];
  /** The store that Java trusts if the file names none; null: the file names one, or this machine has no Java. */
  readonly defaultTrustStore: string | null;
  /** A listener lets in clients without a certificate, but not those with one that it does not accept. */
  readonly requestsCertificate: boolean;
  /** The key in the file that each setting comes from, for messages. */
  readonly keys: {
    readonly certificateFile: string;
    readonly keyFile: string;
    readonly caFile: string;
    readonly protocols: string;
    readonly cipherSuites: string;
  };
}
