/** Checks a rolling restart against the truth. The invariants about sick brokers hold meanwhile, too. */
import { HEARTBEATS_MISSED_MS } from '../../../src/base/broker-silence.ts';
import { demotionOf } from '../../../src/metadata/demotions.ts';
import { idsOf, nodesAt, type RestartJob } from '../../../src/metadata/restart-job.ts';
import { MAX_ORDER_AGE_MS } from '../../../src/node/restart/own-run.ts';
import { Violation } from '../oracles/oracle.ts';
import { describePartition } from '../sickness/committed.ts';
import { VOTERS } from '../sickness/plan.ts';
import type { RestartWorld } from './restart-world.ts';

const INVARIANTS = {
  U1: 'the job stops a node only in its turn, and only the run with which the job began',
  U2: 'a stop leaves a majority of the voters, and each partition with a replica to spare at its minimum',
  U3: 'a broker has given its leaderships away before it stops',
  U4: 'a node with a broken file is not stopped',
  U5: 'a turn is done only when its nodes have started again, and are in sync',
  U6: "the job's demotions end with their turns, and an operator's stay",
  U7: 'after the mend, the job ends, and fails only for its obstacle',
} as const;

/** A fault can be unknown to the job for this long: until a heartbeat is missed, and while the order is under way. */
const UNNOTICED_MS = HEARTBEATS_MISSED_MS + MAX_ORDER_AGE_MS;

/** What must have been true of a node shortly before a step of the job. */
type Condition = 'hasTurn' | 'mayStop' | 'isDrained' | 'isBack';

export class RestartInvariants {
  violation: Violation | null = null;
  readonly #world: RestartWorld;
  /** By condition and node: when it was last true. */
  readonly #trueMs = new Map<string, number>();
  readonly #doneIds = new Set<number>();

  constructor(world: RestartWorld) {
    this.#world = world;
  }

  fail(id: keyof typeof INVARIANTS, what: string): void {
    this.violation ??= new Violation(id, INVARIANTS[id], `at ${Math.round(this.#nowMs)} ms: ${what}`);
  }

  /** Call this ten times a second. */
  look(): void {
    const { job, plan, cluster } = this.#world;
    if (job === null) return;
    const currentIds = job.state === 'RUNNING' ? idsOf(nodesAt(job, 'CURRENT')) : [];
    const partitions = [...cluster.committed.view.partitions.values()];
    for (const { nodeId: id, runId, stage } of job.nodes) {
      const isInSync = partitions.every(
        ({ replicas, isr, leader }) => isr.includes(id) || !replicas.includes(id) || leader < 0,
      );
      this.#note('hasTurn', id, currentIds.includes(id));
      this.#note('mayStop', id, this.#harmOfStop(id) === null);
      this.#note('isDrained', id, !this.#leadsNeedlessly(id));
      this.#note('isBack', id, this.#world.runs.get(id)?.runId !== runId && isInSync);
      const by = demotionOf(cluster.committed.state, id)?.by;
      const isRight = plan.demotedNodes.includes(id) ? by === 'OPERATOR' : by === undefined || currentIds.includes(id);
      if (!isRight) this.fail('U6', `broker ${id} is demoted by ${by ?? 'nobody'}`);
      if (stage !== 'DONE' || this.#doneIds.has(id)) continue;
      this.#doneIds.add(id);
      if (!this.#wasTrue('isBack', id, UNNOTICED_MS)) this.fail('U5', `node ${id} is done`);
    }
  }

  /** The node is about to obey an order. */
  checkOrder(id: number, runId: string): void {
    const { job, cluster } = this.#world;
    const what = `node ${id} stops`;
    cluster.trace(what);
    cluster.counters.add('restart.order');
    const isFirstRun = job?.nodes.some((node) => node.nodeId === id && node.runId === runId) === true;
    if (!isFirstRun || !this.#wasTrue('hasTurn', id, MAX_ORDER_AGE_MS)) this.fail('U1', what);
    if (!this.#wasTrue('mayStop', id, UNNOTICED_MS)) this.fail('U2', `${what}: ${this.#harmOfStop(id)}`);
    if (!this.#wasTrue('isDrained', id, UNNOTICED_MS)) this.fail('U3', what);
    if (this.#world.has(id, 'brokenFile')) this.fail('U4', what);
  }

  checkEnd({ state, problem }: RestartJob): void {
    const { obstacle } = this.#world.plan;
    const isRight = {
      RUNNING: false,
      // A node with a broken file may have restarted for another reason.
      COMPLETED: obstacle.kind !== 'failedStart' && this.#doneIds.size === this.#world.plan.nodes.length,
      CANCELLED: obstacle.kind === 'cancellation',
      FAILED: 'node' in obstacle && /^node (\d+) (?:would|does) not start/.exec(problem)?.[1] === `${obstacle.node}`,
    }[state];
    if (!isRight) this.fail('U7', `it is ${state}: ${problem}`);
  }

  /** What the stop of the node's group would harm now. */
  #harmOfStop(id: number): string | null {
    const { committed, controllers, brokers, truth } = this.#world.cluster;
    const group = this.#groupOf(id);
    const stays = (other: number): boolean => !group.includes(other) && !truth.isOffNetwork(other);
    const voters = VOTERS.filter((one) => stays(one) && controllers.get(one)?.isUp && !controllers.get(one)?.isPaused);
    if (2 * voters.length <= VOTERS.length) return `only the voters ${voters} remain`;
    const harmed = [...committed.view.partitions.values()].find(({ replicas, isr, minIsr }) => {
      const remaining = isr.filter((other) => stays(other) && brokers.get(other)?.canAppend);
      return replicas.length > minIsr && isr.includes(id) && remaining.length < minIsr;
    });
    return harmed === undefined ? null : describePartition(harmed);
  }

  #leadsNeedlessly(id: number): boolean {
    const { cluster, plan } = this.#world;
    const unfit = [...this.#groupOf(id), ...plan.demotedNodes, ...cluster.invariants.sidelinedIds];
    return [...cluster.committed.view.partitions.values()].some(
      ({ leader, isr }) => leader === id && isr.some((other) => !unfit.includes(other)),
    );
  }

  #groupOf(id: number): readonly number[] {
    return this.#world.plan.groups.find((group) => group.includes(id)) ?? [];
  }

  #note(condition: Condition, id: number, isTrue: boolean): void {
    if (isTrue) this.#trueMs.set(`${condition} ${id}`, this.#nowMs);
  }

  #wasTrue(condition: Condition, id: number, withinMs: number): boolean {
    return this.#nowMs - (this.#trueMs.get(`${condition} ${id}`) ?? Number.NEGATIVE_INFINITY) <= withinMs;
  }

  get #nowMs(): number {
    return this.#world.cluster.timeline.nowMs;
  }
}
