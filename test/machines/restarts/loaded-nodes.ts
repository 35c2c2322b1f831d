/** Three nodes of an ordinary user, with producers that run all the time. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { pause } from '../../e2e/until.ts';
import { NODE_IDS, type NodeId } from '../addresses.ts';
import { KafkaNodes, type NodeOptions } from '../kafka-nodes.ts';
import { Clients } from '../twin-runs/clients.ts';
import { heapMiBFor } from '../twin-runs/cluster.ts';
import { type Figures, figuresOf, longWaits } from '../twin-runs/figures.ts';
import { STEADY_LOADS } from '../twin-runs/loads.ts';

export const FIRST_RELEASE = '3.9.2';
const LOADS = STEADY_LOADS.filter(({ name }) => ['java-acks1', 'java-default'].includes(name));
const WARM_UP_MS = 5_000;
const POLL_MS = 500;
const BALANCE_TIMEOUT_MS = 120_000;
/** Many partitions make each fetch slower, so that the producers' usual rate would fill two cores. */
const SLOWER_WITH_IDLE = 5;

interface Options extends NodeOptions {
  /** Each has a replica on each broker. */
  readonly idlePartitions: number;
}

export class LoadedNodes {
  readonly nodes: KafkaNodes;
  /** For each case, the figures of each load. */
  readonly measured = new Map<string, Readonly<Record<string, Figures>>>();
  readonly #clients: Clients;
  readonly #options: Options;

  static async run(
    options: Options,
    logDir: string,
    use: (loaded: LoadedNodes) => Promise<void>,
  ): Promise<LoadedNodes['measured']> {
    const { idlePartitions } = options;
    const heapMiB = heapMiBFor(idlePartitions);
    const nodes = await KafkaNodes.start({ ...options, heapMiB, release: FIRST_RELEASE, user: { canTrace: false } });
    try {
      const clients = await Clients.start(nodes);
      for (const load of LOADS) await clients.createTopic(load, 1);
      const slower = idlePartitions > 0 ? SLOWER_WITH_IDLE : 1;
      for (const load of LOADS) await clients.startLoad({ ...load, intervalMs: slower * load.intervalMs });
      if (idlePartitions > 0) await clients.java.execute('grow', idlePartitions);
      await pause(WARM_UP_MS);
      const loaded = new LoadedNodes(nodes, clients, options);
      await use(loaded);
      return loaded.measured;
    } finally {
      for (const id of NODE_IDS) cpSync(nodes.machines.logFile(id), join(logDir, `${options.controllers}-${id}.log`));
      nodes.destroy();
    }
  }

  private constructor(nodes: KafkaNodes, clients: Clients, options: Options) {
    this.nodes = nodes;
    this.#clients = clients;
    this.#options = options;
  }

  /** A case lasts until the preferred leaders are back. `act` gets the nodes, with the active controller's last. */
  async measure(name: string, act: (order: readonly NodeId[]) => Promise<void>): Promise<void> {
    const active = await this.untilBalanced();
    await Promise.all(LOADS.map((load) => this.#clients.take(load)));
    console.log(`\n${new Date().toISOString()} ${this.#options.controllers}: ${name}`);
    const fromMs = Date.now();
    await act(NODE_IDS.toSorted((a, b) => Number(a === active) - Number(b === active)));
    await this.untilBalanced();
    const toMs = Date.now();
    const sent = await Promise.all(LOADS.map((load) => this.#clients.take(load)));
    const read = await this.#clients.read(LOADS);
    const figures = Object.fromEntries(
      LOADS.map((load, at) => [load.name, figuresOf(sent[at] ?? [], read[at] ?? new Set(), fromMs, toMs)]),
    );
    console.log(
      `took ${toMs - fromMs} ms: ${JSON.stringify(figures)}; long waits: ${longWaits(sent.flat()).join(', ')}`,
    );
    this.measured.set(name, figures);
  }

  /** Returns the active controller. Kafka's would return the leaderships only after five minutes. */
  async untilBalanced(): Promise<number> {
    const mode = this.#options.controllers === 'kafka' ? 'elect' : 'wait';
    const pollMs = POLL_MS + this.#options.idlePartitions / 2;
    for (const endMs = Date.now() + BALANCE_TIMEOUT_MS; Date.now() < endMs; await pause(pollMs)) {
      const { isBalanced, activeController } = await this.#clients.java.execute('balance', mode);
      if (isBalanced) return activeController;
    }
    throw new Error('a replica lags, or a preferred one does not lead');
  }
}
