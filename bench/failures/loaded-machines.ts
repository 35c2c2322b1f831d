/** Three nodes on their own machines, under the load of two producers with a consumer each. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pause } from '../../test/e2e/until.ts';
import { NODE_IDS, type NodeId } from '../../test/machines/addresses.ts';
import type { Failure } from '../../test/machines/failure.ts';
import { KafkaNodes } from '../../test/machines/kafka-nodes.ts';
import { LOAD_PARTITIONS, LoadProcess, type Responses } from '../outage/load-process.ts';
import { finallyOrAtExit } from './at-exit.ts';
import type { Impact } from './impact.ts';
import type { FailureOptions, Series } from './options.ts';
import { promoteSick, readinessProblem, restartIfRelapsed } from './recovery.ts';
import { type Steps, stepsIn } from './steps.ts';

const RECOVERY_TIMEOUT_MS = 120_000;
/** Before a failure, messages reach the brokers and the consumer within this time. */
const CALM_MS = 1000;
/** Before a failure, the nodes probe each other for this long. They ignore an address that has never responded. */
const ACQUAINTED_MS = 2000;
/** A failure that is not held lasts at least this long. */
const MIN_LENGTH_MS = 5000;
/** It is mended when no message has been delayed for this long. */
const PROMPT_MS = 3000;
const POLL_MS = 200;
const UNBALANCED = 'a replica lags, or a preferred one does not lead';

/** Each producer writes to the topic of its name. */
export const PRODUCERS = ['default', 'tuned'] as const;
export type ByProducer<T> = Readonly<Record<(typeof PRODUCERS)[number], T>>;

export interface Measured {
  readonly impacts: ByProducer<Impact>;
  readonly steps: Steps;
  /** The time from the failure to the mend. */
  readonly lengthMs: number;
}

export class LoadedMachines {
  readonly #nodes: KafkaNodes;
  readonly #loads: ByProducer<LoadProcess>;
  readonly #isQuorate: boolean;

  static async run(
    { name, controllers, settings }: Series,
    options: FailureOptions,
    use: (cluster: LoadedMachines) => Promise<void>,
  ): Promise<void> {
    const { release, isSecured, logDir } = options;
    const nodes = await KafkaNodes.start({ controllers, release, isSecured, settings });
    const loadAndUse = async (): Promise<void> => {
      const loads = await byProducer((producer) => startLoad(nodes, producer, options));
      await use(new LoadedMachines(nodes, loads, controllers === 'quorate'));
    };
    try {
      await finallyOrAtExit(loadAndUse, () => {
        if (logDir !== null) keepLogs(nodes, join(logDir, name));
      });
    } catch (thrown) {
      console.error(nodes.logTails());
      throw thrown;
    } finally {
      // This also ends the loads, which run on one of the machines.
      nodes.destroy();
    }
  }

  private constructor(nodes: KafkaNodes, loads: ByProducer<LoadProcess>, isQuorate: boolean) {
    this.#nodes = nodes;
    this.#loads = loads;
    this.#isQuorate = isQuorate;
  }

  /** Waits until the cluster is whole and no client lags. Returns the id of the active controller. */
  async untilSteady(): Promise<number> {
    const deadlineMs = performance.now() + RECOVERY_TIMEOUT_MS;
    const waitUntilSolved = async (problemOf: () => Promise<string | null>): Promise<void> => {
      let last = '';
      for (let problem = await problemOf(); problem !== null; problem = await problemOf()) {
        if (performance.now() > deadlineMs) throw new Error(`the cluster has not recovered: ${problem}`);
        if (problem !== last) console.error(`  ${new Date().toISOString()} waiting: ${problem}`);
        last = problem;
        await pause(POLL_MS);
      }
    };
    let activeController = 0;
    await waitUntilSolved(async () => {
      await waitUntilSolved(() => this.#recover());
      await waitUntilSolved(async () => (this.#isQuorate ? readinessProblem(this.#nodes) : null));
      const acquainted = pause(ACQUAINTED_MS);
      await waitUntilSolved(async () => {
        const state = await this.#loads.default.execute('balance');
        activeController = state.activeController;
        return state.isBalanced ? this.#lag() : ((await this.#recover()) ?? UNBALANCED);
      });
      await acquainted;
      const [problem, state] = await Promise.all([this.#recover(), this.#loads.default.execute('balance')]);
      if (state.activeController !== activeController) return 'the active controller has changed';
      return problem ?? (state.isBalanced ? this.#lag() : UNBALANCED);
    });
    return activeController;
  }

  /**
   * Injects the failure, and mends it after `maxLengthMs`. Unless it is held, it is mended as soon as both producers
   * are prompt again. The cluster must be steady before.
   */
  async measure(failure: Failure, maxLengthMs: number, isHeld: boolean): Promise<Measured> {
    const { machines } = this.#nodes;
    const logLengths = new Map<NodeId, number>(NODE_IDS.map((node) => [node, machines.log(node).length]));
    const before = await this.#executeAll('progress');
    const failedAtMs = Date.now();
    machines.inject(failure);
    await pause(isHeld ? maxLengthMs : Math.min(MIN_LENGTH_MS, maxLengthMs));
    const atMend = await this.#untilPrompt(failedAtMs + maxLengthMs);
    const mendedAtMs = Date.now();
    await machines.mend(failure);
    const impacts = await byProducer(async (name) => {
      const [from, { sent: to, isStuck }] = [before[name].sent, atMend[name]];
      const { longestAckMs } = await this.#loads[name].execute('settle');
      const counts = await this.#loads[name].execute('count', from, to);
      return { longestWaitMs: longestAckMs, lastedUntilMended: isStuck, sent: to - from, ...counts };
    });
    const logOf = (node: NodeId): string => machines.log(node).slice(logLengths.get(node));
    const steps = stepsIn(NODE_IDS.map(logOf).join('\n'), failedAtMs, mendedAtMs);
    await restartIfRelapsed(this.#nodes, failure.node);
    return { impacts, steps, lengthMs: mendedAtMs - failedAtMs };
  }

  /** Ends the load, and reads the topics again from their beginning. */
  async verify(): Promise<ByProducer<Responses['verify']>> {
    await this.untilSteady();
    return this.#executeAll('verify');
  }

  /** Starts and promotes what the last failure has left. Returns why a node does not serve yet; null: all do. */
  async #recover(): Promise<string | null> {
    // A node may end from its full disk just after the mend.
    this.#nodes.machines.startEnded();
    return this.#isQuorate ? promoteSick(this.#nodes) : null;
  }

  /** Also forgets the waits so far. */
  async #lag(): Promise<string | null> {
    return Object.values(await this.#executeAll('settle')).every(isCalm) ? null : 'a client lags';
  }

  async #untilPrompt(latestMs: number): Promise<ByProducer<Responses['progress']>> {
    for (;;) {
      const progress = await this.#executeAll('progress');
      if (Date.now() >= latestMs || PRODUCERS.every((name) => progress[name].promptForMs >= PROMPT_MS)) return progress;
      await pause(POLL_MS);
    }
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
