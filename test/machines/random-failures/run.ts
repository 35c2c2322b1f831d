/** One run: starts the nodes and the clients, carries out the schedule, waits for health, and checks the history. */
import { spawn } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { messageOf } from '../../../src/base/error.ts';
import { pause } from '../../e2e/until.ts';
import { NODE_IDS } from '../addresses.ts';
import { tryCommand } from '../command.ts';
import { KafkaNodes } from '../kafka-nodes.ts';
import type { Machines } from '../machines.ts';
import { hasRefusedProbes } from '../probe-firewall.ts';
import { type Anomaly, findAnomalies } from './anomalies.ts';
import { harmDone } from './harm.ts';
import { Nemesis } from './nemesis.ts';
import { type NodeEvent, NodeEvents } from './node-events.ts';
import { type ListedBroker, Operator } from './operator.ts';
import type { Options } from './options.ts';
import { loadProblems, progressOf, progressProblems } from './progress.ts';
import { type Schedule, timedLine } from './schedule.ts';
import { clientLines, clusterLines } from './summary.ts';
import { Workload } from './workload.ts';

const RESTART_INTERVAL_MS = 1_000;
const HEALTH_INTERVAL_MS = 1_000;
/** `quorate server` alone may wait for a minute before it starts a broker that has crashed often. */
const HEALTH_TIMEOUT_MS = 180_000;
const SHOWN_CASES = 5;

export class Run {
  readonly #options: Options;
  readonly #nodes: KafkaNodes;
  readonly #print: (line: string) => void;
  readonly #events: NodeEvents;
  readonly #operator: Operator;
  readonly #nemesis: Nemesis;
  /** When the schedule began. */
  #start = new Date();

  /** Returns the problems of the run. `dir` gets the files of the clients, and after a problem those of the nodes. */
  static async execute(
    options: Options,
    schedule: Schedule,
    dir: string,
    print: (line: string) => void,
  ): Promise<readonly string[]> {
    const refusesProbes = options.mode === 'harmless';
    const nodes = await KafkaNodes.start({ controllers: 'quorate', release: options.release, refusesProbes });
    // As a service manager would. A node ends by itself when its disk is full.
    const restarts = setInterval(() => nodes.machines.startEnded(), RESTART_INTERVAL_MS);
    try {
      const run = new Run(options, nodes, print);
      const problems = await run.#check(schedule, dir).catch((thrown: unknown) => [messageOf(thrown)]);
      if (problems.length > 0 || options.keeps) keepFiles(nodes.machines, dir);
      return problems;
    } finally {
      clearInterval(restarts);
      nodes.destroy();
    }
  }

  private constructor(options: Options, nodes: KafkaNodes, print: (line: string) => void) {
    const { machines } = nodes;
    this.#options = options;
    this.#nodes = nodes;
    this.#print = print;
    this.#events = new NodeEvents((node) => machines.logFile(node));
    this.#operator = new Operator(machines, this.#report);
    this.#nemesis = new Nemesis(machines, this.#events, this.#operator, this.#report);
  }

  readonly #report = (line: string): void => {
    const now = new Date();
    this.#print(`${now.toISOString().slice(11, -1)}${timedLine(now.getTime() - this.#start.getTime(), line)}`);
  };

  async #check(schedule: Schedule, dir: string): Promise<readonly string[]> {
    const { mode, minutes, loops } = this.#options;
    const [workload] = await Promise.all([Workload.start(this.#nodes, dir), this.#operator.raiseVersion()]);
    this.#start = new Date();
    this.#report('all clients work');
    const endLoops = startBusyLoops(this.#nodes.machines, mode === 'busy' ? loops : 0);
    await this.#nemesis.run(schedule, minutes * 60_000).finally(endLoops);
    const unhealthy = await this.#awaitHealth();
    const events = this.#eventsSinceStart();
    for (const line of clusterLines(this.#nemesis, events)) this.#print(line);
    if (unhealthy !== null) return [`the cluster did not become healthy:\n${unhealthy}`];

    const history = await workload.finish();
    const progress = progressOf(history);
    for (const line of clientLines(history, progress)) this.#print(line);
    const firstPause = this.#nemesis.faults.find(({ kind }) => kind === 'frozen-jvm')?.time ?? null;
    return [
      ...findAnomalies(history).map(anomalyText),
      ...(mode === 'busy' ? loadProblems : progressProblems)(progress, minutes),
      ...(mode === 'failures' ? [] : harmDone(events, firstPause)),
      ...(mode === 'harmless' && !hasRefusedProbes(this.#nodes.machines) ? ['no probe has met the firewall'] : []),
    ];
  }

  /** Returns the last problem after a timeout; null: the cluster is healthy. */
  async #awaitHealth(): Promise<string | null> {
    this.#report('waiting for the cluster to be healthy');
    for (const deadline = performance.now() + HEALTH_TIMEOUT_MS; ; await pause(HEALTH_INTERVAL_MS)) {
      const problem = await this.#operator.problem();
      if (problem === null) this.#report('the cluster is healthy');
      if (problem === null || performance.now() > deadline) return problem;
      await this.#operator.promote((broker) => broker.demotion !== undefined || this.#waitsAfterRelapse(broker));
    }
  }

  /** Such a wait can take minutes. A broker that was sick once must return by itself. */
  #waitsAfterRelapse({ id, sickness }: ListedBroker): boolean {
    const recoveries = this.#events
      .read()
      .filter(({ event, brokerId }) => event === 'broker-recovering' && brokerId === id);
    return sickness?.stage === 'RECOVERING' && recoveries.length > 1;
  }

  #eventsSinceStart(): readonly NodeEvent[] {
    return this.#events.read().filter(({ time }) => time >= this.#start.toISOString());
  }
}

/** Returns a function that ends them. Each is a session of its own, because Linux may share processors by session. */
function startBusyLoops(machines: Machines, count: number): () => void {
  const [program = '', ...args] = [...machines.wrapper('clients'), 'sh', '-c', 'while :; do :; done'];
  const loops = Array.from({ length: count }, () => spawn(program, args, { detached: true, stdio: 'ignore' }));
  return () => {
    for (const loop of loops) loop.kill('SIGKILL');
  };
}

function keepFiles(machines: Machines, dir: string): void {
  for (const node of NODE_IDS) {
    copyFileSync(machines.logFile(node), join(dir, basename(machines.logFile(node))));
    // The node still runs, so a file may vanish during the copy.
    const tar = ['tar', '--create', '--sparse', '--ignore-failed-read', '--file', join(dir, `data-${node}.tar`)];
    const { error } = tryCommand([...tar, '--directory', machines.diskOf(node), 'data']);
    if (error !== '') console.error(error);
  }
}

function anomalyText({ kind, cases }: Anomaly): string {
  return [`${kind}: ${cases.length} cases`, ...cases.slice(0, SHOWN_CASES)].join('\n  ');
}
