/** Three controllers with the production driver on simulated disks, clocks and network, and the models around them. */
import { must } from '../../../src/base/assert.ts';
import type { Failure } from '../../../src/base/error.ts';
import type { Random } from '../../../src/base/random.ts';
import { randomUuid } from '../../../src/base/uuid.ts';
import type { Command, Reply } from '../../../src/schema/commands/commands.ts';
import { Counters } from '../counters.ts';
import { LeaderRemovals } from '../oracles/leader-removals.ts';
import { LogMirror } from '../oracles/log-mirror.ts';
import type { Violation } from '../oracles/oracle.ts';
import { scenarioSchema } from '../scenario.ts';
import { SimClock } from '../world/clock.ts';
import { RAFT_CODEC, UNWATCHED } from '../world/connection.ts';
import { driverOptions } from '../world/driver-options.ts';
import { formatDisks } from '../world/format-disks.ts';
import { Links } from '../world/links.ts';
import { SimNetwork } from '../world/network.ts';
import { type NodeHost, SimNode } from '../world/node.ts';
import { chance, pick, RandomStreams, uniform } from '../world/random-streams.ts';
import { NO_CLIENTS, RpcLinks } from '../world/rpc.ts';
import { SimDisk } from '../world/sim-disk.ts';
import { Timeline } from '../world/timeline.ts';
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

export class KeptWorld implements NodeHost {
  readonly plan: Plan;
  readonly timeline = new Timeline();
  readonly counters = new Counters();
  readonly removals: LeaderRemovals = new LeaderRemovals(this.timeline, this.counters, (violation) => {
    this.violation ??= violation;
  });
  readonly random: Random;
  readonly clusterId: string;
  readonly links: Links;
  readonly controllers: readonly SimNode[];
  readonly nodes: readonly Node[];
  readonly operators: readonly Operator[];
  readonly metadata: CommittedTopics = new CommittedTopics(this);
  readonly oracle: Oracle = new Oracle(this);
  readonly trace: ((line: string) => void) | null;
  violation: Violation | null = null;
  /** Called each time that a step happens. */
  onStep: (step: Step) => void = () => {};

  constructor(plan: Plan, write: ((line: string) => void) | null) {
    const { timeline, counters } = this;
    this.plan = plan;
    this.trace = write && ((line) => write(`${(timeline.nowMs / 1000).toFixed(3).padStart(8)} ${line}`));
    const streams = new RandomStreams(plan.seed);
    this.random = streams.stream('models');
    this.clusterId = randomUuid(streams.stream('cluster'));
    const timers = { fetchTimeoutMs: 1_200, electionTimeoutMs: 200 };
    const settings = { elr: plan.hasElr, metadataVersion: 27, timers };
    const scenario = scenarioSchema.parse({ profile: 'lite', seed: plan.seed, config: settings });
    const { config } = scenario;
    const links = new Links(config.network, streams, counters);
    this.links = links;
    const network = new SimNetwork(timeline, links, RAFT_CODEC, UNWATCHED);
    const rpc = new RpcLinks(timeline, links, () => null, NO_CLIENTS);
    const newDisk = (id: number): SimDisk =>
      new SimDisk(timeline, config.disk, streams.stream(`disk ${id}`), streams.stream(`platter ${id}`), counters);
    const disks = new Map(VOTERS.map((id) => [id, newDisk(id)]));
    formatDisks({ timeline, disks, clusterId: this.clusterId, config, streams });
    const shared = {
      removals: this.removals,
      timeline,
      network,
      rpc,
      counters,
      seed: plan.seed,
      turnMs: 0,
      formerStarts: [],
      isLucky: null,
    };
    this.controllers = Array.from(disks, ([id, disk]) => {
      const own = { id, disk, mirror: new LogMirror(), clock: new SimClock(timeline, 1, 1000 * id, wallErrorMs(id)) };
      return new SimNode({ ...shared, ...own, options: () => driverOptions(scenario, id), host: this });
    });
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

  mayStart(): boolean {
    return true;
  }

  started({ driver, process }: SimNode): void {
    process?.run(() => driver?.follow({ position: null, followerName: 'model' }, this.metadata.sink));
  }

  died(): void {}

  powerLost(): void {}

  stopped(node: SimNode): void {
    this.failed(node, 'it has stopped');
  }

  fatal(node: SimNode, error: Error): void {
    this.failed(node, error);
  }

  failed(node: SimNode, error: unknown): void {
    this.fail('U9', `controller ${node.id} ended: ${error instanceof Error ? error.stack : String(error)}`);
  }

  log(node: SimNode, _level: string, event: string): void {
    if (event === 'active-controller') this.trace?.(`controller ${node.id} is active`);
  }
}
