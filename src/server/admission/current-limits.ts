/** Follows the limits for connections as the metadata changes, and the addresses of the hosts that matter for them. */
import type { Log } from '../../base/log.ts';
import { ADDRESS_RATE } from '../../base/settings/connection-keys.ts';
import type { Address } from '../../config/address.ts';
import type { FileConnectionLimits, NodeConfig } from '../../config/config.ts';
import type { Lag } from '../../controller/access/client.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { Names } from '../../net/channel/name-lookups.ts';
import {
  type ConnectionLimits,
  connectionLimits,
  hasAnyLimit,
  hostsOf,
  NO_LIMITS,
  withAddresses,
} from './connection-limits.ts';
import { HostAddresses } from './host-addresses.ts';

/** The newest metadata of a node. Before it has caught up, that is its last snapshot. */
export interface LimitMetadata {
  readonly state: () => Pick<ReadonlyState, 'configs' | 'clientQuotas'>;
  /** Why the node has not caught up since its start; null: it has. */
  readonly lag: () => Lag | null;
  readonly voterAddresses: () => readonly Address[];
}

export interface CurrentLimitsOptions {
  readonly config: Pick<NodeConfig, 'nodeId' | 'controllers' | 'connectionLimits'>;
  readonly listeners: readonly string[];
  readonly metadata: LimitMetadata;
  readonly names: Names;
  readonly log: Log;
  /** The limits or the addresses of the controllers may have changed. */
  readonly changed: () => void;
}

const NOTHING_IN_FILE: FileConnectionLimits = { values: {}, ignored: [] };

export class CurrentLimits {
  readonly file: FileConnectionLimits;
  /** Their hosts are addresses. */
  limits: ConnectionLimits = NO_LIMITS;
  /** Whether any count or rate is limited. */
  isLimited = false;
  readonly #options: CurrentLimitsOptions;
  readonly #limitedHosts: HostAddresses;
  readonly #controllers: HostAddresses;
  #written: ConnectionLimits;
  /** The parts of the metadata that the limits were read from. A change replaces one of them. */
  #readFrom: readonly unknown[] = [];
  #controllerHosts: readonly string[] = [];
  #controllerAddresses: ReadonlySet<string> = new Set();

  constructor(options: CurrentLimitsOptions) {
    const { config, listeners, names, log } = options;
    this.#options = options;
    this.file = config.connectionLimits ?? NOTHING_IN_FILE;
    this.#written = connectionLimits({ file: this.file, stored: [], quotas: [], listeners }, NO_LIMITS);
    const hosts = (effect: string): HostAddresses =>
      new HostAddresses(names, {
        changed: () => this.#resolve(),
        failed: (problem) => log('warn', 'connection-host-unknown', { message: `${effect}: ${problem}` }),
      });
    this.#limitedHosts = hosts('a host does not get its own limit of connections');
    this.#controllers = hosts('the limits for connections apply to a controller as to a client');
  }

  /** False: the limits may still change although no operator does anything. */
  get isSettled(): boolean {
    return this.#options.metadata.lag() === null && this.#limitedHosts.isComplete && this.#controllers.isComplete;
  }

  isOfController(address: string): boolean {
    return this.#controllerAddresses.has(address);
  }

  /** Cheap enough for each new connection. */
  readMetadata(): void {
    const { config, listeners, metadata } = this.#options;
    const { configs, clientQuotas } = metadata.state();
    const stored = [String(config.nodeId), DEFAULT_BROKER_RESOURCE].map((name) => configs.configsOf('BROKER', name));
    const hasRates = clientQuotas.isUsed(ADDRESS_RATE);
    const parts = [...stored, hasRates && clientQuotas, hasRates && clientQuotas.changeCount];
    if (parts.every((part, at) => part === this.#readFrom[at])) return;
    this.#readFrom = parts;
    const quotas = hasRates ? clientQuotas.values() : [];
    this.#written = connectionLimits({ file: this.file, stored, quotas, listeners }, this.#written);
    this.isLimited = hasAnyLimit(this.#written);
    this.#limitedHosts.keepOnly(hostsOf(this.#written));
    this.#readControllers();
    this.#resolve();
  }

  /** Call this regularly. */
  readVoters(): void {
    if (this.#readControllers()) this.#resolve();
  }

  /** A controller may have moved, and a name may exist by now. Other names keep their address, as in Kafka. */
  lookUpAgain(): void {
    this.#controllers.lookUpAll();
    this.#limitedHosts.lookUpUnknown();
  }

  /** Returns whether their hosts have changed. Without any limit, nothing is looked up. */
  #readControllers(): boolean {
    const { config, metadata } = this.#options;
    if (!this.isLimited && this.file === NOTHING_IN_FILE) return false;
    const endpoints = [...metadata.voterAddresses(), ...config.controllers.flatMap((each) => each.endpoints)];
    const hosts = [...new Set(endpoints.map(({ host }) => host))].filter((host) => host !== '');
    if (hosts.join() === this.#controllerHosts.join()) return false;
    this.#controllerHosts = hosts;
    this.#controllers.keepOnly(hosts);
    return true;
  }

  #resolve(): void {
    this.limits = withAddresses(this.#written, (host) => this.#limitedHosts.addressesOf(host));
    this.#controllerAddresses = new Set(this.#controllerHosts.flatMap((host) => this.#controllers.addressesOf(host)));
    this.#options.changed();
  }
}
