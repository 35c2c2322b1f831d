/**
 * Keeps one idle connection to each listener of each active broker, and reports what happens to it. The system closes
 * it when the broker's process dies, so nothing is polled. No byte is sent, so no TLS or SASL handshake can fail.
 * One listener is not enough: a proxy that connects to the broker only at the first byte never closes the connection.
 */

import { isIP } from 'node:net';
import { setTimeout as after } from 'node:timers/promises';
import { DROPS_AS_REFUSAL, HELD_AFTER_MS, type ListenerEvidence } from '../../base/brokers/broker-evidence.ts';
import { type Address, addressText } from '../../config/address.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { NameLookups, type Names } from '../../net/channel/name-lookups.ts';
import { brokerAddressesOf } from '../broker-addresses.ts';
import { dial } from './dial.ts';

/** A live listener may end the idle connection this often, and never looks like one that drops connections. */
export const HARMLESS_RESET_INTERVAL_MS = 1.5 * HELD_AFTER_MS;
const CONNECT_TIMEOUT_MS = 2_000;
/** Keeps the connection in the tables of firewalls and load balancers. */
const KEEP_ALIVE_MS = 60_000;
/** Pauses between searches for a listener. Kafka's brokers open theirs only after they are unfenced. */
const PAUSES_MS: readonly number[] = [100, 200, 400, 800, 1_600, 3_200, 10_000, 60_000];
const LONGEST_PAUSE_MS = 300_000;
/** How many listeners of a broker are watched, and how many addresses of each are tried. */
const MAX_ADDRESSES = 8;

type Watched = Pick<BrokerRegistration, 'brokerId' | 'brokerEpoch' | 'listeners'>;
type Report = (kind: ListenerEvidence['kind']) => void;

/** How a connection ended. `held`: after it had been open for a while; `failed`: without a response. */
type Ending = 'held' | 'dropped' | 'refused' | 'failed';

export class ListenerWatch {
  readonly #report: (evidence: ListenerEvidence) => void;
  readonly #names: Names;
  readonly #watches = new Map<number, { readonly brokerEpoch: number; readonly stop: AbortController }>();
  #brokers: readonly Watched[] = [];
  /** One name at a time, because look-ups run on the threads that write the log. */
  #lookups: Promise<unknown> = Promise.resolve();

  constructor(report: (evidence: ListenerEvidence) => void, names: Names = new NameLookups()) {
    this.#report = report;
    this.#names = names;
  }

  /** Watches exactly these brokers from now on. Costs nothing if it is the same array as before. */
  update(brokers: readonly Watched[]): void {
    if (brokers === this.#brokers) return;
    this.#brokers = brokers;
    const epochs = new Map(brokers.map(({ brokerId, brokerEpoch }) => [brokerId, brokerEpoch]));
    for (const [brokerId, { brokerEpoch, stop }] of this.#watches) {
      if (epochs.get(brokerId) === brokerEpoch) continue;
      stop.abort();
      this.#watches.delete(brokerId);
    }
    for (const broker of brokers) {
      if (this.#watches.has(broker.brokerId)) continue;
      const stop = new AbortController();
      this.#watches.set(broker.brokerId, { brokerEpoch: broker.brokerEpoch, stop });
      const { brokerId, brokerEpoch, listeners } = broker;
      // Listeners with different names may be advertised at the same address.
      const byAddress = new Map(listeners.filter(({ port }) => port !== 0).map((each) => [addressText(each), each]));
      for (const [address, listener] of [...byAddress].slice(0, MAX_ADDRESSES))
        void this.#watch(listener, (kind) => this.#report({ kind, brokerId, brokerEpoch, address }), stop.signal);
    }
  }

  close(): void {
    this.update([]);
  }

  async #watch(listener: Address, report: Report, signal: AbortSignal): Promise<void> {
    for (let searches = 0; !signal.aborted; searches++) {
      if (await this.#search(listener, report, signal)) searches = 0;
      // The pause only rejects when the watch is stopped, which also ends the loop.
      await after(PAUSES_MS[searches] ?? LONGEST_PAUSE_MS, null, { signal, ref: false }).catch(() => null);
    }
  }

  /** Tries the listener's addresses, and stays with the first that holds a connection. Returns whether one did. */
  async #search(listener: Address, report: Report, signal: AbortSignal): Promise<boolean> {
    for (const host of await this.#addressesOf(listener.host, signal)) {
      const address = { host, port: listener.port };
      if ((await hold(address, report, signal)) !== 'held') continue;
      await reconnect(address, report, signal);
      return true;
    }
    return false;
  }

  async #addressesOf(host: string, signal: AbortSignal): Promise<readonly string[]> {
    const isName = isIP(host) === 0;
    const turn = isName ? this.#lookups : Promise.resolve();
    const found = turn.then(() => (signal.aborted ? [] : brokerAddressesOf(host, this.#names)));
    if (isName) this.#lookups = found;
    return (await found).slice(0, MAX_ADDRESSES);
  }
}

/** Connects again at once whenever the address closes the connection, until it no longer accepts or holds one. */
async function reconnect(address: Address, report: Report, signal: AbortSignal): Promise<void> {
  for (let drops = 0; drops < DROPS_AS_REFUSAL;) {
    const ending = await hold(address, report, signal);
    if (ending === 'refused') report('listenerRefused');
    if (ending === 'refused' || ending === 'failed') return;
    drops = ending === 'held' ? 0 : drops + 1;
  }
}

/** Connects, and resolves when the connection has ended. */
async function hold(address: Address, report: Report, signal: AbortSignal): Promise<Ending> {
  if (signal.aborted) return 'failed';
  const dialled = await dial(address, CONNECT_TIMEOUT_MS, signal);
  if (dialled.kind !== 'open') return dialled.kind === 'refused' ? 'refused' : 'failed';
  const socket = dialled.socket.unref().setKeepAlive(true, KEEP_ALIVE_MS);
  const destroy = (): void => void socket.destroy();
  signal.addEventListener('abort', destroy);
  // Some servers speak first. What they send is discarded.
  socket.on('end', destroy).resume();
  report('listenerAccepted');
  const openedMs = performance.now();
  await new Promise((resolve) => socket.once('close', resolve));
  signal.removeEventListener('abort', destroy);
  if (signal.aborted) return 'failed';
  const isHeld = performance.now() - openedMs >= HELD_AFTER_MS;
  report('listenerClosed');
  return isHeld ? 'held' : 'dropped';
}
