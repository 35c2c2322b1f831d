/** Three nodes on their own machines, under the load of two producers with a consumer each. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pause, until } from '../../test/e2e/until.ts';
import { NODE_IDS } from '../../test/machines/addresses.ts';
import type { Failure } from '../../test/machines/failure.ts';
import { KafkaNodes } from '../../test/machines/kafka-nodes.ts';
import type { Controllers } from '../options.ts';
import { LOAD_PARTITIONS, LoadProcess, type Responses } from '../outage/load-process.ts';
import type { Impact } from './impact.ts';
import type { FailureOptions } from './options.ts';

const RECOVERY_TIMEOUT_MS = 300_000;
/** Before a failure, messages reach the brokers and the consumer within this time. */
const CALM_MS = 1000;

/** Each producer writes to the topic of its name. */
export const PRODUCERS = ['default', 'tuned'] as const;
export type ByProducer<T> = Readonly<Record<(typeof PRODUCERS)[number], T>>;

export class LoadedMachines {
  readonly #nodes: KafkaNodes;
  readonly #loads: ByProducer<LoadProcess>;

  static async run(
    controllers: Controllers,
    options: FailureOptions,
    use: (cluster: LoadedMachines) => Promise<void>,
  ): Promise<void> {
    const nodes = await KafkaNodes.start({ ...options, controllers });
    try {
      await use(new LoadedMachines(nodes, await byProducer((name) => startLoad(nodes, name, options))));
    } catch (thrown) {
      console.error(nodes.logTails());
      throw thrown;
    } finally {
      if (options.logDir !== null) keepLogs(nodes, join(options.logDir, controllers));
      // This also ends the loads, which run on one of the machines.
      nodes.destroy();
    }
  }

  private constructor(nodes: KafkaNodes, loads: ByProducer<LoadProcess>) {
    this.#nodes = nodes;
    this.#loads = loads;
  }

  /** Waits until the cluster is whole and no client lags. Returns the id of the active controller. */
  async untilSteady(): Promise<number> {
    let activeController = 0;
    const isSteady = async (): Promise<boolean> => {
      // A node may end from its full disk just after the mend.
      this.#nodes.machines.startEnded();
      const state = await this.#loads.default.execute('balance');
      activeController = state.activeController;
      return state.isBalanced && Object.values(await this.#executeAll('settle')).every(isCalm);
    };
    await until(isSteady, 'full ISRs, preferred leaders, and clients that do not lag', RECOVERY_TIMEOUT_MS);
    return activeController;
  }

  /** Lets the failure last this long, and mends it. The cluster must be steady before. */
  async measure(failure: Failure, lengthMs: number): Promise<ByProducer<Impact>> {
    const { machines } = this.#nodes;
    const before = await this.#executeAll('progress');
    machines.inject(failure);
    await pause(lengthMs);
    const atMend = await this.#executeAll('progress');
    await machines.mend(failure);
    return byProducer(async (name) => {
      const [from, { sent: to, isStuck }] = [before[name].sent, atMend[name]];
      const { longestAckMs } = await this.#loads[name].execute('settle');
      const counts = await this.#loads[name].execute('count', from, to);
      return { longestWaitMs: longestAckMs, lastedUntilMended: isStuck, sent: to - from, ...counts };
    });
  }

  /** Ends the load, and reads the topics again from their beginning. */
  async verify(): Promise<ByProducer<Responses['verify']>> {
    await this.untilSteady();
    return this.#executeAll('verify');
  }

  #executeAll<Name extends keyof Responses>(command: Name): Promise<ByProducer<Responses[Name]>> {
    return byProducer((name) => this.#loads[name].execute(command));
  }
}

async function byProducer<T>(task: (name: keyof ByProducer<T>) => Promise<T>): Promise<ByProducer<T>> {
  const [ofDefault, tuned] = await Promise.all([task('default'), task('tuned')]);
  return { default: ofDefault, tuned };
}

async function startLoad(nodes: KafkaNodes, name: string, options: FailureOptions): Promise<LoadProcess> {
  const access = { wrapper: nodes.machines.wrapper('clients'), clientFile: nodes.clientFile };
  const settings = name === 'tuned' ? options.tunedSettings : [];
  const load = await LoadProcess.java(nodes.bootstrap, settings, options.isVerbose, name, access);
  await load.execute('create', name, LOAD_PARTITIONS);
  await load.execute('start');
  return load;
}

/** A delay of 0 means that the consumer has read nothing. */
function isCalm({ longestAckMs, longestReadMs = 0 }: Responses['settle']): boolean {
  return longestAckMs < CALM_MS && longestReadMs > 0 && longestReadMs < CALM_MS;
}

function keepLogs({ machines }: KafkaNodes, dir: string): void {
  mkdirSync(dir, { recursive: true });
  for (const node of NODE_IDS) writeFileSync(join(dir, `node-${node}.log`), machines.log(node));
}
