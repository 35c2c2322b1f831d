/** Checks a rolling restart against the truth. The invariants about sick brokers hold meanwhile, too. */
import { HEARTBEATS_MISSED_MS } from '../../../src/base/brokers/broker-silence.ts';
import { demotionOf, isUnproven } from '../../../src/metadata/demotions.ts';
import { idsOf, nodesAt, type RestartJob, type RestartStage } from '../../../src/metadata/restart-job.ts';
import { MAX_ORDER_AGE_MS } from '../../../src/node/supervisor/restart/own-run.ts';
import { Violation } from '../oracles/oracle.ts';
import { describePartition } from '../sickness/committed.ts';
import { VOTERS } from '../sickness/plan.ts';
import { MISTAKES } from './plan.ts';
import type { RestartWorld } from './restart-world.ts';

const INVARIANTS = {
  U1: 'the job stops a node only in its turn, and only the run with which the job began',
  U2: 'a stop leaves a majority of the voters, and each partition with a replica to spare at its minimum',
  U3: 'a broker has given its leaderships away before it stops',
  U4: 'a node with a broken file is not stopped',
  U5: 'a turn is done only when its nodes have started again, and are in sync',
  U6: "the job's demotions end with their turns unless a proof is missing, and an operator's stay",
  U7: 'after the mend, the job and its demotions end, and it fails only for its obstacle',
  U8: 'a node that has restarted with a mistake is never done',
  U9: 'a broker at whose mistake the job has failed stays demoted while it runs with that mistake',
  U10: 'a later job includes an unproven broker, and begins with it',
} as const;

const CAUSES = {
  brokenFile: /^node (\d+) would not start/,
  failedStart: /^node (\d+) does not start/,
  wrongAddress: /broker (\d+).*ECONNREFUSED/,
  wrongPassword: /^node (\d+) does not catch up.*Authentication failed/,
};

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
  #restartId = 0;

  constructor(world: RestartWorld) {
    this.#world = world;
  }

  fail(id: keyof typeof INVARIANTS, what: string): void {
    this.violation ??= new Violation(id, INVARIANTS[id], `at ${Math.round(this.#nowMs)} ms: ${what}`);
  }

  /** Call this ten times a second. */
  look(): void {
    const { job, cluster } = this.#world;
    if (job === null) return;
    if (job.restartId !== this.#restartId) this.#doneIds.clear();
    this.#restartId = job.restartId;
    const skipped = this.#unprovenIds().find((id) => !idsOf(job.nodes).includes(id));
    if (skipped !== undefined) this.fail('U10', `node ${skipped} is left out`);
    const currentIds = job.state === 'RUNNING' ? idsOf(nodesAt(job, 'CURRENT')) : [];
    const { brokers } = cluster.committed.view;
    const partitions = [...cluster.committed.view.partitions.values()];
    for (const { nodeId: id, runId, stage } of job.nodes) {
      // No replica can catch up without a leader, or with one that is fenced.
      const isInSync = partitions.every(
        ({ replicas, isr, leader }) =>
          isr.includes(id) || !replicas.includes(id) || brokers.get(leader)?.fenced !== false,
      );
      this.#note('hasTurn', id, currentIds.includes(id));
      this.#note('mayStop', id, this.#harmOfStop(id) === null);
      this.#note('isDrained', id, !this.#leadsNeedlessly(id));
      this.#note('isBack', id, this.#world.runs.get(id)?.runId !== runId && isInSync);
      this.#checkDemotion(id, stage, job);
      if (stage !== 'DONE' || this.#doneIds.has(id)) continue;
      this.#doneIds.add(id);
      if (this.#world.runs.get(id)?.mistake) this.fail('U8', `node ${id} is done`);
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
    // After a fault, a sick or silent node may come first.
    const isEarly = this.#unprovenIds().some((other) => !this.#groupOf(id).includes(other));
    if (isEarly && this.#world.plan.faults.length === 0) this.fail('U10', what);
  }

  checkEnd({ state, problem }: RestartJob): void {
    const { isCorrected, plan } = this.#world;
    const { obstacle } = plan;
    const mustFail = !isCorrected && MISTAKES.some((kind) => kind === obstacle.kind);
    const isRight = {
      RUNNING: false,
      // A node with a broken file may have restarted for another reason.
      COMPLETED: !mustFail && this.#doneIds.size === this.#world.plan.nodes.length,
      CANCELLED: obstacle.kind === 'cancellation',
      FAILED: !isCorrected && 'node' in obstacle && CAUSES[obstacle.kind].exec(problem)?.[1] === `${obstacle.node}`,
    }[state];
    if (!isRight) this.fail('U7', `it is ${state}: ${problem}`);
  }

  #checkDemotion(id: number, stage: RestartStage, job: RestartJob): void {
    const { plan, cluster, runs, isCorrected } = this.#world;
    const demotion = demotionOf(cluster.committed.state, id);
    const mayBeMarked = isUnproven(demotion) ? stage !== 'DONE' : stage === 'CURRENT' && job.state === 'RUNNING';
    const isRight = plan.demotedNodes.includes(id) ? demotion?.by === 'OPERATOR' : demotion === null || mayBeMarked;
    if (!isRight) this.fail('U6', `broker ${id} is demoted by ${demotion?.by ?? 'nobody'}`);
    if (isCorrected && demotion === null && runs.get(id)?.mistake) this.fail('U9', `broker ${id} may lead`);
  }

  #unprovenIds(): readonly number[] {
    const { plan, cluster } = this.#world;
    return plan.nodes.filter((id) => isUnproven(demotionOf(cluster.committed.state, id)));
  }

  /** What the stop of the node's group would harm now. */
  #harmOfStop(id: number): string | null {
    const { committed, controllers, brokers, truth } = this.#world.cluster;
    const group = this.#groupOf(id);
    const stays = (other: number): boolean => !group.includes(other) && !truth.isOffNetwork(other);
    const voters = VOTERS.filter((one) => stays(one) && controllers.get(one)?.isUp && !controllers.get(one)?.isPaused);
    if (2 * voters.length <= VOTERS.length) return `only the voters ${voters} remain`;
    const harmed = [...committed.view.partitions.values()].find(({ replicas, isr, topic: { minIsr } }) => {
      const remaining = isr.filter((other) => stays(other) && brokers.get(other)?.canAppend);
      return replicas.length > minIsr && isr.includes(id) && remaining.length < minIsr;
    });
    return harmed === undefined ? null : describePartition(harmed);
  }

  #leadsNeedlessly(id: number): boolean {
    const { cluster, plan } = this.#world;
    const unfit = [
      ...this.#groupOf(id),
      ...plan.demotedNodes,
      ...this.#unprovenIds(),
      ...cluster.invariants.sidelinedIds,
    ];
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
