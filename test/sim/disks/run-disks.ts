/**
 * Runs one plan: a job empties a disk that retention holds nearly full. The operator follows its advice on the
 * throttle, and restarts a broker whose retention a stopped copy has left off.
 *
 * - V1: no disk fills.
 * - V2: every job ends, and leaves no copy running.
 * - V3: without a harmful fault, no copy is stopped.
 * - V4: without a harmful fault, the disk is emptied, at the latest with the throttle that the job has named.
 */
import { hasEnded } from '../../../src/metadata/moves/move-tables.ts';
import { DISK_RATE } from '../../../src/metadata/moves/throttles.ts';
import { runningCopies } from '../../../src/planner/copy-pace.ts';
import { JbodWorld, toDisk } from '../../controller/operations/moves/jbod-world.ts';
import { jobOf } from '../../controller/operations/moves/move-world.ts';
import { Counters } from '../counters.ts';
import { Violation } from '../oracles/oracle.ts';
import { Timeline } from '../world/timeline.ts';
import { BusyBroker } from './busy-broker.ts';
import { type Fault, HARMLESS_FAULTS, type Plan } from './plan.ts';

const MIB = 1024 * 1024;
const STEP_MS = 1_000;
const [SOURCE, TARGETS] = ['/a', ['/b', '/c']] as const;
const DISK_GIB = 20;
/** Retention has found its rhythm by then. */
const START_MS = 400_000;
const MAX_JOB_MS = 8 * 3_600_000;
/** A disk may fill some time after the job, if retention is off. */
const AFTERMATH_MS = 600_000;
/** How often the operator looks at the cluster's health. */
const OPERATOR_MS = 120_000;
const FAULT_MS = 40_000;
const SLOW_DISK_MS = 2 * 3_600_000;

export class DisksRun {
  readonly counters = new Counters();
  readonly timeline = new Timeline();
  violation: Violation | null = null;
  readonly #plan: Plan;
  readonly #print: (line: string) => void;
  readonly #cluster: JbodWorld;
  readonly #broker: BusyBroker;

  /** `print` gets the lines of a trace. */
  constructor(plan: Plan, print: (line: string) => void = () => {}) {
    const { replicas, habits, freePercent } = plan;
    this.#plan = plan;
    this.#print = print;
    const heldSeconds = (habits.retentionCheckMs + habits.deleteDelayMs) / 1_000;
    const peakGib = replicas.reduce((sum, one) => sum + one.gib + (one.writtenMibPerSecond * heldSeconds) / 1024, 0);
    const source = {
      path: SOURCE,
      size: DISK_GIB,
      other: DISK_GIB * (1 - freePercent / 100) - peakGib,
      replicas: Object.fromEntries(replicas.map(({ gib }, at) => [`t-${at}`, gib])),
    };
    // Disks of one size could count as one.
    const targets = TARGETS.map((path, at) => ({ path, size: DISK_GIB + 1 + at }));
    this.#cluster = new JbodWorld([source, ...targets]);
    this.#broker = new BusyBroker(this.#cluster.broker, habits);
    for (const [at, one] of replicas.entries())
      this.#broker.writtenMibPerSecond.set(`t-${at}`, one.writtenMibPerSecond);
    this.#cluster.work = (ms) => this.#broker.work(ms, this.#cluster.configOf(DISK_RATE));
  }

  run(): this {
    try {
      this.#play();
    } catch (thrown) {
      if (!(thrown instanceof Violation)) throw thrown;
      this.violation = thrown;
    }
    return this;
  }

  #play(): void {
    const { faults, throttleMibPerSecond } = this.#plan;
    this.#pass(START_MS);
    for (const fault of faults) this.timeline.after(fault.atMs, fault.kind, 1, () => this.#strike(fault));
    this.#runJob(throttleMibPerSecond * MIB);
    const advised = this.#cluster.problems.flatMap((reason) => {
      const [, amount, unit] = /at least (\d+)(KiB|MiB)/.exec(reason) ?? [];
      return amount === undefined ? [] : Number(amount) * (unit === 'MiB' ? MIB : 1024);
    });
    if (advised.length > 0) {
      this.counters.add('job.throttleAdvised');
      this.#runJob(Math.max(...advised));
    }
    this.#pass(AFTERMATH_MS);
    if (!faults.every(({ kind }) => HARMLESS_FAULTS.some((harmless) => harmless === kind))) return;
    const problems = this.#cluster.problems.join('; ');
    if (this.#broker.stopped.length > 0)
      throw new Violation('V3', 'no copy is stopped without a cause', `${this.#broker.stopped}: ${problems}`);
    if (this.#leftOnSource().length > 0)
      throw new Violation('V4', 'the disk is relieved', `${this.#leftOnSource()} stayed: ${problems}`);
    this.counters.add('check.V4');
  }

  #leftOnSource(): readonly string[] {
    return Object.entries(this.#cluster.broker.places).flatMap(([name, path]) => (path === SOURCE ? name : []));
  }

  #runJob(throttleBytesPerSecond: number): void {
    const cluster = this.#cluster;
    const partitions = this.#leftOnSource().map((name) => Number(name.slice('t-'.length)));
    const moves = partitions.map((partition) => toDisk(partition, TARGETS[partition % 2 === 0 ? 0 : 1]));
    const type = this.#plan.isHealing ? 'HEALING' : 'LOG_DIRS';
    if (moves.length > 0) cluster.world.run(jobOf(moves, { type, throttleBytesPerSecond }));
    const endMs = this.timeline.nowMs + MAX_JOB_MS;
    const broken = (what: string): Violation => new Violation('V2', 'every job ends, and leaves no copy running', what);
    while (cluster.job !== undefined && !hasEnded(cluster.job)) {
      if (this.timeline.nowMs > endMs) throw broken(JSON.stringify(cluster.job));
      this.#pass(STEP_MS);
    }
    this.#print(`${this.timeline.nowMs / 1_000} s: ${cluster.job?.state} ${cluster.problems.join('\n  ')}`);
    this.counters.add(`job.${cluster.job?.state}`);
    if (cluster.problems.some((reason) => reason.includes('has not grown'))) this.counters.add('stop.standsStill');
    if (cluster.problems.some((reason) => reason.includes('would be full'))) this.counters.add('stop.fillsSource');
    const running = [...runningCopies(cluster.broker.report()).keys()];
    if (running.length > 0) throw broken(`${running} are still copied: ${cluster.problems.join('; ')}`);
  }

  #pass(ms: number): void {
    const [cluster, { timeline }] = [this.#cluster, this];
    const { broker } = cluster;
    for (let passed = 0; passed < ms; passed += STEP_MS) {
      const step = timeline.after(STEP_MS, 'step', 1, () => cluster.pass(STEP_MS, STEP_MS / 2));
      while (timeline.step() !== step);
      if (timeline.nowMs % OPERATOR_MS === 0 && this.#broker.needsRestart) this.#restart();
      const free = broker.disks.map(({ path, size = 0 }) => [path, size - broker.usedOf(path)] as const);
      if (timeline.nowMs % 30_000 === 0)
        this.#print(
          `${timeline.nowMs / 1_000} s: ${JSON.stringify([free, [...broker.futures], cluster.configOf(DISK_RATE)])}`,
        );
      for (const [path, gib] of free)
        if (gib <= 0) throw new Violation('V1', 'no disk fills', `${path} is full: ${cluster.problems.join('; ')}`);
    }
  }

  #restart(): void {
    this.#broker.restart();
    this.#cluster.restartBroker();
  }

  #strike({ kind }: Fault): void {
    const [cluster, broker] = [this.#cluster, this.#broker];
    const [name, future] = cluster.broker.futures.entries().next().value ?? [];
    const later = (undo: () => void, ms = FAULT_MS): void => void this.timeline.after(ms, `end of ${kind}`, 1, undo);
    const scaleWrites = (factor: number): void => {
      for (const [each, rate] of broker.writtenMibPerSecond) broker.writtenMibPerSecond.set(each, factor * rate);
    };
    const effects: Record<Fault['kind'], () => void> = {
      // The run has started healing's job itself, and the next controller would cancel that.
      failOver: () => cluster.job?.type !== 'HEALING' && cluster.failOver(),
      restart: () => this.#restart(),
      silence: () => {
        cluster.responds = false;
        later(() => (cluster.responds = true));
      },
      truncation: () => {
        if (future !== undefined) future.gib *= 0.8;
      },
      burst: () => {
        scaleWrites(2);
        later(() => scaleWrites(1 / 2));
      },
      damage: () => broker.damagedAtGib.set(name ?? 't-0', future?.gib ?? 0.1),
      slowDisk: () => {
        broker.copyMibPerSecond = 0.3;
        later(() => (broker.copyMibPerSecond = this.#plan.habits.copyMibPerSecond), SLOW_DISK_MS);
      },
      deadSource: () => cluster.broker.fail(SOURCE),
      deadTarget: () => cluster.broker.fail(TARGETS[0]),
      cancellation: () => cluster.world.run({ kind: 'CancelMoveJob', jobId: 1, validateOnly: false }),
    };
    this.#print(`${this.timeline.nowMs / 1_000} s: ${kind}`);
    this.counters.add(`fault.${kind}`);
    effects[kind]();
  }
}
