/**
 * Certificates that can be replaced while they are in use. Keeps the last valid content of the files, and checks them
 * with a timer.
 *
 * 1. There is always something valid to use: files that cannot be read, do not belong together or have expired are
 *    reported, and change nothing.
 * 2. Files are read only if they have not changed between two checks, so that a certificate and a key that are replaced
 *    one after the other are read as a pair.
 * 3. The same invalid files are reported once, and unchanged content is not reported at all.
 * 4. Refused files are read again at every check: the problem may have been their owner, their mode or the time, and
 *    none of these shows in what is compared between checks.
 * 5. A node's own files must also pass `check-renewal.ts`. Clients in its process use what the node has accepted.
 * 6. If a listener's files are replaced by others, only the clients of that listener follow. Other listeners and
 *    brokers may have the same files in the configuration, and keep them.
 */
import { stat } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import { QuorateError, systemCodeOf } from '../../base/error.ts';
import { readReference } from '../../base/file-reference.ts';
import { checkRenewal, type Renewal } from './check-renewal.ts';
import type { TlsContext } from './tls-context.ts';
import { type CertificateSummary, readTlsFiles, type TlsFiles, type TlsMaterial } from './tls-files.ts';

export interface TlsSourceEvents {
  /** New files are in use. */
  reloaded(certificate: CertificateSummary | null): void;
  /** New files were refused; the old ones stay in use. */
  refused(error: QuorateError): void;
  /** Only for a node's own files: rejects with a QuorateError if other nodes would not accept the new ones. */
  tryOthers?(renewal: Renewal): Promise<void>;
}

/** How often the files are checked. */
const POLL_INTERVAL_MS = 2_000;

/** The open sources of a node's own files, with the files that its configuration names. */
const OF_NODE = new Map<TlsSource, TlsFiles>();

/** What a node in this process has accepted of these files, or else their content. Throws INVALID_ARGUMENT. */
export function tlsMaterialInUse(files: TlsFiles): TlsMaterial {
  const { context, certificate } = nodeSourceOf(files) ?? readTlsFiles(files, Date.now());
  return { context, certificate };
}

/** A listener checks its files itself, for its own purposes. */
function nodeSourceOf(files: TlsFiles): TlsSource | undefined {
  if (files.purposes !== undefined) return undefined;
  const same = [...OF_NODE].filter(([, own]) => isDeepStrictEqual(inputsOf(own), inputsOf(files)));
  // The clients of a listener get the very same object `java` from the configuration (invariant 6).
  const ofListener = same.findLast(([, own]) => own.java !== undefined && own.java === files.java);
  // The last one is that of the controller, whose checks are the strictest.
  return (ofListener ?? same.findLast(([source]) => isDeepStrictEqual(inputsOf(source.files), inputsOf(files))))?.[0];
}

/** All that the material depends on. */
function inputsOf({ certificateFile, keyFile, keyPassword, caFile, java }: TlsFiles): readonly unknown[] {
  return [certificateFile, keyFile, keyPassword, caFile, java && { ...java, keys: null, requestsCertificate: null }];
}

export class TlsSource {
  #files: TlsFiles;
  readonly #events: TlsSourceEvents;
  readonly #listeners = new Set<(context: TlsContext) => void>();
  readonly #timer: NodeJS.Timeout;
  #material: TlsMaterial;
  /** The state of the files when they were last read, and at the last check. */
  #read = '';
  #seen = '';
  /** Why the last files are not in use; null: they are. */
  #refusal: string | null = null;
  #isPolling = false;
  #closed = false;

  /** A source for the files of a listener or broker (invariant 5). */
  static ofNode(files: TlsFiles, events: TlsSourceEvents, pollIntervalMs?: number): TlsSource {
    const source = new TlsSource({ purposes: [], ...files }, events, pollIntervalMs);
    OF_NODE.set(source, files);
    return source;
  }

  /** Like {@link ofNode}. `replacement`: the files to begin with, as after {@link replace}. */
  static ofListener(files: TlsFiles, replacement: TlsFiles | null, events: TlsSourceEvents): TlsSource {
    const source = TlsSource.ofNode(replacement ?? files, events);
    OF_NODE.set(source, files);
    return source;
  }

  /**
   * Reads the files. Throws INVALID_ARGUMENT with the name of the file if they cannot be used. `pollIntervalMs`: how
   * often they are checked (default 2000).
   */
  constructor(files: TlsFiles, events: TlsSourceEvents, pollIntervalMs: number = POLL_INTERVAL_MS) {
    this.#files = files;
    this.#events = events;
    this.#material = tlsMaterialInUse(files);
    this.#timer = setInterval(() => void this.#poll(), pollIntervalMs);
    this.#timer.unref();
  }

  /** The files that are checked. */
  get files(): TlsFiles {
    return this.#files;
  }

  /** The material in use; a new object after each reload. */
  get context(): TlsContext {
    return this.#material.context;
  }

  /** The own certificate; null: there is none. */
  get certificate(): CertificateSummary | null {
    return this.#material.certificate;
  }

  /** Whether the certificate of a server must name the host that was connected to. */
  get checkHostName(): boolean {
    return this.#files.checkHostName ?? true;
  }

  /** Whether a listener asks for a certificate although it needs none. */
  get requestsCertificate(): boolean {
    return this.#files.java?.requestsCertificate ?? false;
  }

  /** Calls back with every new context, until the source is closed. */
  onReload(listener: (context: TlsContext) => void): void {
    this.#listeners.add(listener);
  }

  /** Uses and checks other files from now on. The caller has read and tried them. */
  replace(files: TlsFiles, material: TlsMaterial): void {
    this.#files = files;
    [this.#read, this.#seen, this.#refusal] = ['', '', null];
    this.#use(material);
  }

  /** Stops checking the files. The material in use stays usable. */
  close(): void {
    this.#closed = true;
    OF_NODE.delete(this);
    clearInterval(this.#timer);
    this.#listeners.clear();
  }

  async #poll(): Promise<void> {
    const ofNode = nodeSourceOf(this.#files);
    if (ofNode !== undefined) return this.#use(ofNode.#material);
    // Only one check runs at a time, even if the file system hangs.
    if (this.#isPolling) return;
    this.#isPolling = true;
    const look = await fingerprint(this.#files);
    const isUnchanged = look === this.#seen;
    this.#seen = look;
    if (!this.#closed && isUnchanged && (look !== this.#read || this.#refusal !== null)) await this.#reload(look);
    this.#isPolling = false;
  }

  async #reload(look: string): Promise<void> {
    const reported = look === this.#read ? this.#refusal : null;
    this.#read = look;
    const files = this.#files;
    const isWanted = (): boolean => !this.#closed && files === this.#files;
    let next: TlsMaterial;
    try {
      next = readTlsFiles(files, Date.now());
      if (OF_NODE.has(this) && !isDeepStrictEqual(next, this.#material)) {
        const renewal = { files, old: this.#material.context, next: next.context };
        await checkRenewal(renewal, Date.now());
        await this.#events.tryOthers?.(renewal);
      }
    } catch (thrown) {
      if (!(thrown instanceof QuorateError)) throw thrown;
      this.#refusal = thrown.message;
      if (isWanted() && thrown.message !== reported) this.#events.refused(thrown);
      return;
    }
    this.#refusal = null;
    if (isWanted()) this.#use(next);
  }

  #use(material: TlsMaterial): void {
    if (isDeepStrictEqual(material, this.#material)) return;
    this.#material = material;
    for (const listener of this.#listeners) listener(material.context);
    this.#events.reloaded(material.certificate);
  }
}

/** Describes the state of the files, to notice changes. A missing file is a state too. */
async function fingerprint({ certificateFile, keyFile, caFile, java }: TlsFiles): Promise<string> {
  const looks = [certificateFile, keyFile, caFile ?? java?.defaultTrustStore ?? null].map(async (file) => {
    const path = file === null ? null : readReference(file).path;
    if (path === null) return '';
    try {
      const { ino, size, mtimeMs } = await stat(path);
      return `${ino} ${size} ${mtimeMs}`;
    } catch (thrown) {
      return systemCodeOf(thrown) ?? String(thrown);
    }
  });
  return (await Promise.all(looks)).join('\n');
}
