/**
 * Owns the certificates of one listener, and makes them follow the node's configs in the metadata.
 *
 * Invariants:
 * 1. Until the node has caught up, the configs at the end of its own log count. Its state may be that of an old
 *    snapshot, with an authority that was removed since.
 * 2. Stores that cannot be used change nothing. They are logged once for each reason, and tried again.
 * 3. A start waits for no other node. So it uses the stored stores at once, and tries them against the voters until it
 *    has caught up. If that fails, it goes back to those of the file.
 * 4. A voter that has failed a trial counts until it passes one. Otherwise, a restart would lock it out.
 */
import { isDeepStrictEqual } from 'node:util';
import { usageError } from '../../../base/common-errors.ts';
import { caught, QuorateError } from '../../../base/error.ts';
import type { Log } from '../../../base/log.ts';
import type { NodeConfig, PortConfig } from '../../../config/config.ts';
import type { StoredConfigs } from '../../../config/kafka/stored/stored-stores.ts';
import type { TlsContext } from '../../../net/tls/tls-context.ts';
import { TlsSource, type TlsSourceEvents } from '../../../net/tls/tls-source.ts';
import { onTick } from '../loop/shared-tick.ts';
import { type LostVoters, lostVoters, tryRenewal } from '../try-certificates.ts';
import {
  configNames,
  type LoadedStores,
  listenerOf,
  loadStores,
  obeysStoredStores,
  storeConfigsOf,
  tlsFilesOf,
  tryOnThisNode,
} from './stored-listener.ts';

const RETRY_MS = 2_000;
const NONE: StoredConfigs = new Map();

/** Returns the configs of this node; null: it has not caught up. */
export type CurrentConfigs = () => StoredConfigs | null;

export class ListenerStores {
  readonly source: TlsSource;
  readonly #config: NodeConfig;
  readonly #port: PortConfig;
  readonly #log: Log;
  #wanted: StoredConfigs;
  #inUse: StoredConfigs = NONE;
  /** The stored stores that the start uses without a verdict (invariant 3); null: there are none. */
  #onTrial: LoadedStores | null = null;
  #lost: LostVoters = new Map();
  #refusal: string | null = null;
  #retryAtMs = 0;
  #isChecking = false;
  #isClosed = false;
  #stopChecks: () => void = () => {};

  /** `ofNode`: the node's configs in its own log. Throws INVALID_ARGUMENT if there are no usable stores at all. */
  constructor(config: NodeConfig, port: PortConfig, ofNode: StoredConfigs, log: Log) {
    [this.#config, this.#port, this.#log] = [config, port, log];
    this.#wanted = storeConfigsOf(config, port, ofNode);
    const loaded = this.#wanted.size === 0 ? null : caught(() => this.#load(this.#wanted));
    if (loaded instanceof QuorateError) this.#refuse(loaded);
    else if (loaded !== null) [this.#onTrial, this.#inUse] = [loaded, this.#wanted];
    const events: TlsSourceEvents = {
      reloaded: (certificate) => log('info', 'certificates-reloaded', { ...certificate }),
      refused: (error) => log('error', 'certificates-refused', { message: error.message }),
      tryOthers: (renewal) => tryRenewal(config, port, renewal),
    };
    this.source = TlsSource.ofListener(tlsFilesOf(config, port), this.#onTrial?.files ?? null, events);
    log('info', 'certificates-loaded', { protocol: port.security.protocol, ...this.source.certificate });
  }

  /** Why the stores in use are not those that the metadata asks for; null: they are, or the trial is under way. */
  get problem(): string | null {
    if (this.#refusal === null) return null;
    const what = configNames(this.#port, this.#wanted) || `the deletion of ${configNames(this.#port, this.#inUse)}`;
    return `${what} in the metadata: ${this.#refusal}`;
  }

  /** Call this once, before the port is opened. */
  async start(current: CurrentConfigs): Promise<void> {
    if (!obeysStoredStores(this.#config, this.#port)) return;
    await this.#tryStart((old, next) => tryOnThisNode(this.#config, { written: this.#port, old, next }, Date.now()));
    if (this.#onTrial !== null) this.#logInUse();
    if (!this.#isClosed) this.#stopChecks = onTick(() => void this.#check(current()));
  }

  close(): void {
    this.#isClosed = true;
    this.#stopChecks();
    this.source.close();
  }

  async #check(ofNode: StoredConfigs | null): Promise<void> {
    if (this.#isChecking) return;
    const wanted = ofNode === null ? this.#wanted : storeConfigsOf(this.#config, this.#port, ofNode);
    if (!isDeepStrictEqual(wanted, this.#wanted))
      [this.#wanted, this.#lost, this.#refusal, this.#retryAtMs] = [wanted, new Map(), null, 0];
    const isSettled = this.#onTrial === null && isDeepStrictEqual(wanted, this.#inUse);
    if (isSettled || performance.now() < this.#retryAtMs) return;
    this.#isChecking = true;
    if (!isDeepStrictEqual(wanted, this.#inUse)) await this.#tryChange();
    else {
      await this.#tryStart((old, next) => this.#tryVoters(old, next, ofNode === null));
      if (ofNode !== null) this.#onTrial = null;
    }
    this.#retryAtMs = performance.now() + RETRY_MS;
    this.#isChecking = false;
  }

  /** Invariant 3. */
  async #tryStart(trial: (old: TlsContext, next: LoadedStores) => Promise<void>): Promise<void> {
    if (this.#onTrial === null) return;
    const written = caught(() => this.#load(NONE));
    // There is nothing to go back to.
    if (written instanceof QuorateError) return;
    const error = await failureOf(trial(written.context, { ...this.#onTrial, context: this.source.context }));
    if (error === null || this.#isClosed) return;
    this.#use(NONE, written);
    this.#refuse(error);
  }

  async #tryChange(): Promise<void> {
    const error = await failureOf(this.#change());
    if (error !== null && !this.#isClosed) this.#refuse(error);
  }

  async #change(): Promise<void> {
    const [old, next] = [this.source.context, this.#load(this.#wanted)];
    await tryOnThisNode(this.#config, { written: this.#port, old, next }, Date.now());
    await this.#tryVoters(old, next, false);
    if (this.#isClosed) return;
    this.#use(this.#wanted, next);
    this.#logInUse();
  }

  async #tryVoters(old: TlsContext, { context: next }: LoadedStores, needsMajority: boolean): Promise<void> {
    this.#lost = await lostVoters(this.#config, this.#port, { old, next, earlier: this.#lost, needsMajority });
    const [first] = this.#lost.values();
    if (first !== undefined) throw usageError(`${first}. All voters must trust each other first`);
  }

  #load(stored: StoredConfigs): LoadedStores {
    return loadStores(this.#config, this.#port, stored, Date.now());
  }

  #use(stored: StoredConfigs, { files, context, certificate }: LoadedStores): void {
    [this.#inUse, this.#onTrial, this.#refusal] = [stored, null, null];
    this.source.replace(files, { context, certificate });
  }

  #logInUse(): void {
    const [listener, configs] = [listenerOf(this.#port), configNames(this.#port, this.#inUse)];
    this.#log('info', 'stored-stores-used', { listener, configs });
  }

  #refuse({ message: reason }: QuorateError): void {
    if (reason === this.#refusal) return;
    this.#refusal = reason;
    const [listener, configs] = [listenerOf(this.#port), configNames(this.#port, this.#wanted)];
    const kept = this.#inUse.size === 0 ? "the stores of the node's file" : 'the stores that were stored before';
    this.#log('error', 'stored-stores-refused', { listener, configs, message: `${kept} stay in use: ${reason}` });
  }
}

async function failureOf(work: Promise<void>): Promise<QuorateError | null> {
  try {
    await work;
    return null;
  } catch (thrown) {
    if (thrown instanceof QuorateError) return thrown;
    throw thrown;
  }
}
