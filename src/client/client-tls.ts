/** How a client secures its connections and logs in: with certificate files, and with a user and password. */
import type { QuorateError } from '../base/error.ts';
import type { ClientLogin } from '../base/sasl.ts';
import type { JavaTls } from '../base/tls/java-tls.ts';
import { ChannelTls } from '../net/channel/channel-tls.ts';
import { TlsSource } from '../net/tls/tls-source.ts';

/** PEM files. They are reloaded when they change, and used for new connections. */
export interface ClientTls {
  /** The authorities to trust for controllers. Default: those that come with Node. */
  readonly caFile?: string | null;
  /** The client's own certificate, for a cluster with mtls; requires `keyFile`. Default: none. */
  readonly certificateFile?: string | null;
  /** The private key of that certificate; may be the same file. Default: none. */
  readonly keyFile?: string | null;
  /** The password of an encrypted key. Default: none. */
  readonly keyPassword?: string | null;
  /** Whether the certificate of a controller must name the host that was connected to. Default: true. */
  readonly checkHostName?: boolean;
  /** The command line sets this for a Kafka file, whose certificates follow Java's rules. Default: Node's rules. */
  readonly java?: JavaTls | undefined;
}

/** What a client needs for a secured cluster. */
export interface SecurityOptions {
  /** Certificates, if the controllers use TLS. Default: plain text. */
  readonly tls?: ClientTls;
  /** The credentials, if the controllers require them (SASL). Default: none. */
  readonly sasl?: ClientLogin;
}

/** The security of one client's connections. */
export class ClientSecurity {
  readonly channels: ChannelTls;
  readonly #source: TlsSource | null;

  /**
   * Throws INVALID_ARGUMENT with the name of a file that cannot be used. `onRefused`: new files cannot be used, and the
   * old ones stay in use.
   */
  constructor({ tls, sasl }: SecurityOptions, onRefused: (error: QuorateError) => void) {
    this.#source = tls === undefined ? null : sourceOf(tls, onRefused);
    this.channels = new ChannelTls(this.#source, sasl);
  }

  /** Stops checking the files. */
  close(): void {
    this.#source?.close();
  }
}

function sourceOf(tls: ClientTls, onRefused: (error: QuorateError) => void): TlsSource {
  const { caFile = null, certificateFile = null, keyFile = null, keyPassword = null, checkHostName = true } = tls;
  const files = { caFile, certificateFile, keyFile, keyPassword, checkHostName, java: tls.java };
  return new TlsSource(files, { reloaded: () => {}, refused: onRefused });
}
