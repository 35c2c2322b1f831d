/** What a controller asks Kafka's brokers on its own: log ends, disks, configs, and replicas after a restore. */

import { setTimeout } from 'node:timers/promises';
import { must } from '../../base/assert.ts';
import { QuorateError } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import type { ProvedUser } from '../../base/sasl-login.ts';
import { requestFailure } from '../../brokers/broker-errors.ts';
import type { BrokerLogin } from '../../brokers/broker-login.ts';
import { BrokerQueries } from '../../brokers/broker-queries.ts';
import { controllerLogin, SecretWithheld } from '../../brokers/choose-login.ts';
import type { TriedChange } from '../../brokers/config-trial.ts';
import { requestFileConfigs } from '../../brokers/request-file-configs.ts';
import { requestLogEnds } from '../../brokers/request-log-ends.ts';
import type { NodeConfig } from '../../config/config.ts';
import type { DefaultsInFile } from '../../controller/configs/file-defaults.ts';
import type { DiskRequest, DiskResult } from '../../controller/operations/moves/disk-reports.ts';
import type { SpaceResult } from '../../controller/operations/space/space-reports.ts';
import type { ReportedDirectory } from '../../controller/operations-view.ts';
import type { LogEndRequest } from '../../controller/partitions/log-end-reports.ts';
import type { ReplicaLogs } from '../../engine/driver/ports.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import type { LogEndResult } from '../../metadata/partitions/log-end.ts';
import type { RestorePoint } from '../../metadata/partitions/restored-partitions.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import { ConfigWatch } from './config-watch.ts';
import { type FileValueWatch, minimumRequest, type RequestValue, watchDefaults } from './file-value-watch.ts';
import { RestoreWatch } from './restore-watch.ts';

const APPLY_WAIT_MS = 1_000;
const APPLY_POLL_MS = 20;
/** Kafka's brokers send a heartbeat every 2 s. */
const HEARTBEAT_WAIT_MS = 3_000;
const HEARTBEAT_POLL_MS = 50;

export interface BrokerAccessOptions {
  readonly config: NodeConfig;
  /** null: this directory was never restored. */
  readonly restorePoint: RestorePoint | null;
  readonly state: () => ReadonlyState;
  /** Whose password the broker has proved. null: nobody's. undefined: it has not been at this controller yet. */
  readonly userOf: (broker: BrokerRegistration) => ProvedUser | null | undefined;
  readonly log: Log;
  /** Settles when the controller stops. */
  readonly stopped: Promise<unknown>;
}

export class BrokerAccess implements ReplicaLogs {
  /** null: all brokers may have the metadata. */
  readonly restore: RestoreWatch | null;
  readonly requestMinimum: RequestValue<number>;
  readonly defaultsWatch: FileValueWatch<DefaultsInFile>;
  readonly configWatch: ConfigWatch;
  readonly #options: BrokerAccessOptions;
  readonly #brokers: BrokerQueries;
  /** Separate, so that regular requests to hung brokers never use up the limit of those for elections. */
  readonly #spaceQueries: BrokerQueries;
  readonly #trialQueries: BrokerQueries;
  /** Logins that have worked. A new one reads files, which regular requests should not. */
  readonly #spaceLogins = new WeakMap<BrokerRegistration, BrokerLogin>();
  /** Dead copies arise only while a broker starts, so one that has none is not asked for its replicas again. */
  readonly #withoutDeadCopies = new WeakSet<BrokerRegistration>();
  /** The last failure that was logged for each broker. */
  readonly #logged = new Map<number, string>();
  /** The brokers whose last disk report has failed. */
  readonly #withoutDisks = new Set<number>();

  constructor(options: BrokerAccessOptions) {
    const { restorePoint: point, state, log, stopped } = options;
    this.#options = options;
    this.#brokers = new BrokerQueries(stopped);
    this.#spaceQueries = new BrokerQueries(stopped);
    this.#trialQueries = new BrokerQueries(stopped);
    const loginFor = this.#loginFor.bind(this);
    this.requestMinimum = minimumRequest(requestFileConfigs(this.#brokers, loginFor));
    this.defaultsWatch = watchDefaults(requestFileConfigs(new BrokerQueries(stopped), loginFor));
    const configQueries = new BrokerQueries(stopped);
    this.configWatch = new ConfigWatch(async (broker, names) => {
      const resources = [{ resourceType: 'BROKER', resourceName: String(broker.brokerId) }] as const;
      const [report] = await configQueries.ask(await this.#routineLoginFor(broker), 'configs', { resources, names });
      return report?.resources[0] ?? [];
    });
    this.restore =
      point &&
      new RestoreWatch({
        point,
        state,
        log,
        hostedReplicas: async (broker) => this.#brokers.ask(await loginFor(broker), 'hostedReplicas', null),
      });
  }

  requestLogEnds({ broker, partitions }: LogEndRequest, done: (results: readonly LogEndResult[]) => void): void {
    const guard = this.restore?.guard;
    const heldBack = guard?.logEndFailureOf(broker) ?? null;
    const results =
      heldBack === null
        ? requestLogEnds(this.#brokers, () => this.#loginFor(broker), partitions)
        : Promise.resolve(partitions.map(() => heldBack));
    void results.then((received) => {
      this.#logFailure(broker.brokerId, received);
      done(guard?.markNothingNewer(broker.brokerId, received) ?? received);
    });
  }

  requestDisks({ broker, orders, names }: DiskRequest, done: (result: DiskResult) => void): void {
    const { brokerId } = broker;
    const request = async (): Promise<DiskResult> => {
      const login = await this.#loginFor(broker);
      if (orders.length > 0) return this.#brokers.ask(login, 'orderDirectories', orders);
      if (names !== null) return this.#brokers.ask(login, 'partialReport', names);
      const [report] = await this.#brokers.ask(login, 'diskReports', null);
      return must(report, 'a broker that answers has a report');
    };
    void request()
      .catch(requestFailure)
      .then((result) => {
        if (!('reason' in result)) this.#withoutDisks.delete(brokerId);
        else if (!this.#withoutDisks.has(brokerId)) {
          this.#withoutDisks.add(brokerId);
          this.#options.log('warn', 'disk-space-unknown', { brokerId, reason: result.reason });
        }
        done(result);
      });
  }

  /** Logs no failure: health and `brokers describe` show it. */
  requestSpace(broker: BrokerRegistration, done: (result: SpaceResult) => void): void {
    const request = async (): Promise<SpaceResult> => {
      const login = this.#spaceLogins.get(broker) ?? (await this.#loginFor(broker));
      this.#spaceLogins.delete(broker);
      const totals = await this.#spaceQueries.ask(login, 'diskTotals', null);
      const found = this.#withoutDeadCopies.has(broker)
        ? null
        : await this.#spaceQueries.ask(login, 'deadCopies', null);
      if (found?.size === 0) this.#withoutDeadCopies.add(broker);
      this.#spaceLogins.set(broker, login);
      const directories = totals.directories.map((directory): ReportedDirectory => {
        const deadCopies = found?.get(directory.path);
        return deadCopies === undefined ? directory : { ...directory, deadCopies };
      });
      return { ...totals, directories };
    };
    void request().catch(requestFailure).then(done);
  }

  /** Resolves to why the broker rejects the change, or null. */
  async tryChange(broker: BrokerRegistration, change: TriedChange): Promise<string | null> {
    await this.#untilApplied(broker);
    return this.#trialQueries.ask(await this.#routineLoginFor(broker), 'configTrial', change);
  }

  /** A broker tries a change together with the configs that it knows. So it gets a moment to apply the last change. */
  async #untilApplied(broker: BrokerRegistration): Promise<void> {
    for (let waitedMs = 0; waitedMs < APPLY_WAIT_MS; waitedMs += APPLY_POLL_MS) {
      const state = this.#options.state();
      if (this.configWatch.checks.of(state.configs, broker)?.state !== 'PENDING') return;
      this.configWatch.update(state);
      await setTimeout(APPLY_POLL_MS);
    }
  }

  /** A new active controller may first have to learn from a heartbeat which password the broker holds. */
  async #loginFor(broker: BrokerRegistration): Promise<BrokerLogin> {
    const { config, userOf } = this.#options;
    try {
      return controllerLogin(broker, config, userOf(broker) ?? null);
    } catch (thrown) {
      if (!(thrown instanceof SecretWithheld) || userOf(broker) !== undefined) throw thrown;
    }
    // Few requests run at a time, so none waits for a broker that is probably down.
    for (let waitedMs = 0; waitedMs < HEARTBEAT_WAIT_MS && !broker.fenced; waitedMs += HEARTBEAT_POLL_MS) {
      await setTimeout(HEARTBEAT_POLL_MS, null, { ref: false });
      const user = userOf(broker);
      if (user !== undefined) return controllerLogin(broker, config, user);
    }
    throw new QuorateError('BROKER_NOT_AVAILABLE', 'it has not sent a heartbeat to this controller yet');
  }

  async #routineLoginFor(broker: BrokerRegistration): Promise<BrokerLogin> {
    return { ...(await this.#loginFor(broker)), skipsLinkLocal: true };
  }

  /** Other failures are usual while a broker starts. `partitions explain` shows them. */
  #logFailure(brokerId: number, results: readonly LogEndResult[]): void {
    const [reason] = results.flatMap((result) => ('reason' in result && result.isPermanent ? [result.reason] : []));
    if (reason === undefined || reason === this.#logged.get(brokerId)) return;
    this.#logged.set(brokerId, reason);
    this.#options.log('warn', 'log-ends-unavailable', { brokerId, reason });
  }
}
