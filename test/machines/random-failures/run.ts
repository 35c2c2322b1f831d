/** One run: starts the clients, carries out the schedule, waits for health, and checks the history. */
import { spawn } from 'node:child_process';
import { pause } from '../../e2e/until.ts';
import type { KafkaNodes } from '../kafka-nodes.ts';
import type { Machines } from '../machines.ts';
import { hasRefusedProbes } from '../probe-firewall.ts';
import { type Anomaly, findAnomalies } from './anomalies.ts';
import { harmDone } from './harm.ts';
import { Injector } from './injector.ts';
import { Nemesis } from './nemesis.ts';
import { type NodeEvent, NodeEvents } from './node-events.ts';
import { type ListedBroker, Operator } from './operator.ts';
import type { Options } from './options.ts';
import { loadProblems, progressOf, progressProblems } from './progress.ts';
import type { Schedule } from './schedule.ts';
import { clientLines, clusterLines } from './summary.ts';
import type { TestBed } from './test-bed.ts';
import { Workload } from './workload.ts';

const HEALTH_INTERVAL_MS = 1_000;
/** `quorate server` alone may wait for a minute before it starts a broker that has crashed often. */
const HEALTH_TIMEOUT_MS = 180_000;
const SHOWN_CASES = 5;

export class Run {
  readonly #options: Options;
  readonly #nodes: KafkaNodes;
  readonly #bed: TestBed;
  readonly #events: NodeEvents;
  readonly #operator: Operator;
  readonly #injector: Injector;
  readonly #nemesis: Nemesis;

  constructor(options: Options, bed: TestBed) {
    const { machines } = bed.nodes;
    this.#options = options;
    this.#nodes = bed.nodes;
    this.#bed = bed;
    this.#events = new NodeEvents((node) => machines.logFile(node));
    this.#operator = new Operator(machines, bed.report);
    this.#injector = new Injector(machines, bed.report);
    this.#nemesis = new Nemesis(this.#injector, this.#events, this.#operator);
  }

  /** Returns the problems of the run. */
  async check(schedule: Schedule): Promise<readonly string[]> {
    const { mode, minutes, loops } = this.#options;
    const [workload] = await Promise.all([Workload.start(this.#nodes, this.#bed.dir), this.#operator.raiseVersion()]);
    this.#bed.begin();
    const endLoops = startBusyLoops(this.#nodes.machines, mode === 'busy' ? loops : 0);
    await this.#nemesis.run(schedule, minutes * 60_000).finally(endLoops);
    const unhealthy = await this.#awaitHealth();
    const events = this.#eventsSinceStart();
    for (const line of clusterLines(this.#injector.faults, this.#nemesis.operations, events)) this.#bed.print(line);
    if (unhealthy !== null) return [`the cluster did not become healthy:\n${unhealthy}`];

    const history = await workload.finish();
    const progress = progressOf(history);
    for (const line of clientLines(history, progress)) this.#bed.print(line);
    const paused = this.#injector.faults.find(({ kind }) => kind === 'frozen-jvm');
    const firstPause = paused === undefined ? null : new Date(paused.fromMs).toISOString();
    return [
      ...findAnomalies(history).map(anomalyText),
      ...(mode === 'busy' ? loadProblems : progressProblems)(progress, minutes),
      ...(mode === 'failures' ? [] : harmDone(events, firstPause)),
      ...(mode === 'harmless' && !hasRefusedProbes(this.#nodes.machines) ? ['no probe has met the firewall'] : []),
    ];
  }

  /** Returns the last problem after a timeout; null: the cluster is healthy. */
  async #awaitHealth(): Promise<string | null> {
    this.#bed.report('waiting for the cluster to be healthy');
    for (const deadline = performance.now() + HEALTH_TIMEOUT_MS; ; await pause(HEALTH_INTERVAL_MS)) {
      const problem = await this.#operator.problem();
      if (problem === null) this.#bed.report('the cluster is healthy');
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
    return this.#events.read().filter(({ time }) => Date.parse(time) >= this.#bed.startMs);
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

function anomalyText({ kind, cases }: Anomaly): string {
  return [`${kind}: ${cases.length} cases`, ...cases.slice(0, SHOWN_CASES).map(({ text }) => text)].join('\n  ');
}
