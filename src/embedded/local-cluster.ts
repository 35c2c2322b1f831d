/** A whole quorum in this process, for the tests of programs that use Quorate. */
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { usageError } from '../base/common-errors.ts';
import { QuorateError } from '../base/error.ts';
import type { LogDetail, LogLevel } from '../base/log.ts';
import { removeTree } from '../base/remove-tree.ts';
import { AdminClient } from '../client/admin-client.ts';
import type { Logger } from '../server/runtime/logger.ts';
import type { ClusterSettings, ControllerEntry } from './cluster-config.ts';
import { type Controller, startOnPorts } from './controller.ts';
import { newUuid } from './new-uuid.ts';
import { ReservedPorts } from './reserved-ports.ts';

const MAX_CONTROLLERS = 9;
const ELECTION_TIMEOUT_MS = 60_000;
const POLL_MS = 5;

/** What kind of cluster to start. */
export interface LocalClusterOptions {
  /** The number of controllers, from 1 to 9. Default 3. */
  readonly controllers?: number;
  /** Sections of a cluster.yaml, such as `{ defaults: { replicationFactor: 3 } }`. Default: none. */
  readonly settings?: ClusterSettings;
  /** Gets the log lines of all controllers, at all levels. Default: they are dropped. */
  readonly onLog?: (nodeId: number, level: LogLevel, event: string, detail?: LogDetail) => void;
}

/** Controllers in this process, on free ports of 127.0.0.1 and in a temporary directory. It has no brokers. */
export class LocalCluster {
  /** The address of each controller, for the option `bootstrap` of a client. */
  readonly bootstrap: readonly string[];
  /** The controllers, with the ids 1, 2, 3 and so on. Stop one to test a fail-over. */
  readonly controllers: readonly Controller[];
  /** A client of this cluster, without TLS or authentication. */
  readonly admin: AdminClient;
  readonly #dir: string;

  private constructor(dir: string, controllers: readonly Controller[]) {
    this.#dir = dir;
    this.controllers = controllers;
    this.bootstrap = controllers.map(({ address }) => address);
    this.admin = AdminClient.connect({ bootstrap: this.bootstrap });
  }

  /** Starts a new cluster, and resolves once it has an active controller. If it rejects, it leaves nothing behind. */
  static async start(options: LocalClusterOptions = {}): Promise<LocalCluster> {
    const { controllers: count = 3, settings, onLog = () => {} } = options;
    if (!Number.isInteger(count) || count < 1 || count > MAX_CONTROLLERS)
      throw usageError(`controllers is ${count}; allowed: a whole number from 1 to ${MAX_CONTROLLERS}`);
    const dir = await mkdtemp(join(tmpdir(), 'quorate-local-'));
    const ports = new ReservedPorts();
    const started: Controller[] = [];
    try {
      const entries: ControllerEntry[] = [];
      for (let id = 1; id <= count; id++)
        entries.push({ id, dir: join(dir, `${id}`), listeners: { QUORATE: await ports.reserve('127.0.0.1') } });
      const config = { ...settings, clusterId: newUuid(), controllers: entries };
      for (const { id } of entries) {
        const logger: Logger = { log: (...line) => onLog(id, ...line), setEpochSource: () => {} };
        started.push(await startOnPorts({ config, nodeId: id, format: true, logger }, ports));
      }
      await untilActive(started);
      return new LocalCluster(dir, started);
    } catch (thrown) {
      ports.close();
      await remove(dir, started);
      throw thrown;
    }
  }

  /** Closes `admin`, stops the controllers and deletes their data. Stop your brokers first. */
  async stop(): Promise<void> {
    await this.admin.close();
    await remove(this.#dir, this.controllers);
  }
}

/** It asks no client, because the settings may require a login. */
async function untilActive(controllers: readonly Controller[]): Promise<void> {
  const deadlineMs = performance.now() + ELECTION_TIMEOUT_MS;
  while (!controllers.some((controller) => controller.status().active)) {
    if (performance.now() > deadlineMs) {
      const what = `no controller became active within ${ELECTION_TIMEOUT_MS} ms`;
      throw new QuorateError('REQUEST_TIMED_OUT', `${what}; the option onLog shows why`);
    }
    await sleep(POLL_MS);
  }
}

async function remove(dir: string, controllers: readonly Controller[]): Promise<void> {
  await Promise.all(controllers.map((controller) => controller.stop()));
  removeTree(dir);
}
