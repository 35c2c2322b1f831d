/** Three controllers with the production driver on simulated disks, clocks and network, and the models around them. */
import { must } from '../../../src/base/assert.ts';
import type { Failure } from '../../../src/base/error.ts';
import type { Random } from '../../../src/base/random.ts';
import type { Command, Reply } from '../../../src/schema/commands/commands.ts';
import { scenarioSchema } from '../scenario.ts';
import { SimClock } from '../world/clock.ts';
import type { SimNode } from '../world/node.ts';
import { chance, pick, uniform } from '../world/random-streams.ts';
import { SmallWorld } from '../world/small-world.ts';
import { CommittedTopics } from './committed-topics.ts';
import { broken, type InvariantId } from './invariants.ts';
import { Node } from './node.ts';
import { Operator } from './operator.ts';
import { Oracle } from './oracle.ts';
import { FAULTY_MS, NODE_IDS, type Plan, type Step } from './plan.ts';

const VOTERS = [1, 2, 3];
const MAX_LATE_MS = 3_000;

/** The controllers' wall clocks are further apart than the time for which topics are kept. */
function wallErrorMs(id: number): number {
  return id * 8 * 3_600_000;
}

export class KeptWorld extends SmallWorld {
  readonly plan: Plan;
  readonly random: Random;
  readonly controllers: readonly SimNode[];
  readonly nodes: readonly Node[];
  readonly operators: readonly Operator[];
  readonly metadata: CommittedTopics = new CommittedTopics(this);
  readonly oracle: Oracle = new Oracle(this);
  readonly trace: ((line: string) => void) | null;
  /** Called each time that a step happens. */
  onStep: (step: Step) => void = () => {};

  constructor(plan: Plan, write: ((line: string) => void) | null) {
    const config = { elr: plan.hasElr, metadataVersion: 27, timers: { fetchTimeoutMs: 1_200, electionTimeoutMs: 200 } };
    super(scenarioSchema.parse({ profile: 'lite', seed: plan.seed, config }));
    const { timeline } = this;
    this.plan = plan;
    this.trace = write && ((line) => write(`${(timeline.nowMs / 1000).toFixed(3).padStart(8)} ${line}`));
    this.random = this.streams.stream('models');
    this.controllers = VOTERS.map((id) =>
      this.newController(id, { clock: new SimClock(timeline, 1, 1000 * id, wallErrorMs(id)) }),
    );
    this.formatAll(this.controllers);
    this.nodes = NODE_IDS.map((id) => new Node(this, id));
    this.operators = plan.jobs.map((job) => new Operator(this, job));
  }

  /** Those that take themselves for the active controller. A deposed one may not have noticed yet. */
  get leaders(): readonly SimNode[] {
    return this.controllers.filter(({ driver }) => driver?.status().active === true);
  }

  /** Whether faults may still begin. */
  get isFaulty(): boolean {
    return this.timeline.nowMs < this.plan.deletionMs + FAULTY_MS;
  }

  node(id: number): Node {
    return must(this.nodes[NODE_IDS.indexOf(id)], `there is no node ${id}`);
  }

  /** The first violation ends the run. */
  fail(id: InvariantId, what: string): void {
    this.violation ??= broken(id, what);
  }

  reach(step: Step, what: string): void {
    this.trace?.(`${step}: ${what}`);
    this.onStep(step);
  }

  /** Nothing comes back if no controller is active. */
  call(command: Command, onReply: (reply: Reply) => void = () => {}, onFailure?: (failure: Failure) => void): void {
    const { leaders } = this;
    if (leaders.length === 0) return;
    const { driver, process } = pick(this.random, leaders);
    const later = (run: () => void): void => void this.timeline.after(1, 'response', 0, run);
    process?.run(() =>
      driver?.submit(command, (result) => {
        if (process.alive) later(() => (result.kind === 'reply' ? onReply(result.reply) : onFailure?.(result.failure)));
      }),
    );
  }

  /** The command and its reply may each be lost or late. */
  callUnreliably(command: Command, onReply: (reply: Reply) => void, onFailure?: (failure: Failure) => void): void {
    this.#carry(() => this.call(command, (reply) => this.#carry(() => onReply(reply)), onFailure));
  }

  #carry(deliver: () => void): void {
    const strikes = (): boolean => this.isFaulty && chance(this.random, this.plan.lossChance);
    const [isLost, isLate] = [strikes(), strikes()];
    if (isLost) this.counters.add('message.lost');
    else if (isLate) this.timeline.after(uniform(this.random, 0, MAX_LATE_MS), 'late', 0, deliver);
    else deliver();
  }

  // --- callbacks of the controllers ---

  started({ driver, process }: SimNode): void {
    process?.run(() => driver?.follow({ position: null, followerName: 'model' }, this.metadata.sink));
  }

  stopped(node: SimNode): void {
    this.failed(node, 'it has stopped');
  }

  failed(node: SimNode, error: unknown): void {
    this.fail('U9', `controller ${node.id} ended: ${error instanceof Error ? error.stack : String(error)}`);
  }

  log(node: SimNode, _level: string, event: string): void {
    if (event === 'active-controller') this.trace?.(`controller ${node.id} is active`);
  }
}
