/** Controllers that run production code on simulated disks, clocks and network, and the log that they commit. */
import { randomUuid, type Uuid } from '../../../src/base/uuid.ts';
import { Counters } from '../counters.ts';
import { LeaderRemovals } from '../oracles/leader-removals.ts';
import { LogMirror } from '../oracles/log-mirror.ts';
import { Violation } from '../oracles/oracle.ts';
import { type Scenario, scenarioSchema } from '../scenario.ts';
import { RAFT_CODEC, UNWATCHED } from '../world/connection.ts';
import { driverOptions } from '../world/driver-options.ts';
import { formatDisks } from '../world/format-disks.ts';
import { Links } from '../world/links.ts';
import { SimNetwork } from '../world/network.ts';
import { type NodeHost, SimNode } from '../world/node.ts';
import { RandomStreams } from '../world/random-streams.ts';
import { NO_CLIENTS, RpcLinks } from '../world/rpc.ts';
import { SimDisk } from '../world/sim-disk.ts';
import { Timeline } from '../world/timeline.ts';
import { BusyClock } from './busy-clock.ts';
import type { Visit } from './calls.ts';
import { History } from './history.ts';
import { broken } from './invariants.ts';
import { FETCH_TIMEOUT_MS, type Plan } from './plan.ts';
import type { User } from './users.ts';
import { WriteOracle } from './write-oracle.ts';

export class AccessWorld implements NodeHost {
  readonly plan: Plan;
  readonly timeline = new Timeline();
  readonly counters = new Counters();
  readonly removals: LeaderRemovals = new LeaderRemovals(this.timeline, this.counters, (violation) => {
    this.violation ??= violation;
  });
  readonly streams: RandomStreams;
  readonly links: Links;
  readonly history: History;
  readonly writes: WriteOracle;
  readonly nodes: readonly SimNode[];
  readonly clusterId: string;
  readonly directories: ReadonlyMap<number, Uuid>;
  readonly trace: ((line: string) => void) | null;
  violation: Violation | null = null;
  /** Called after each start of a controller. */
  onStart: (node: SimNode) => void = () => {};
  readonly #mirrors = new Map<number, LogMirror>();
  readonly #startOffsets = new Map<number, number>();

  constructor(plan: Plan, write: ((line: string) => void) | null) {
    const { timeline, counters } = this;
    this.plan = plan;
    this.trace = write && ((line) => write(`${timeline.nowMs.toFixed(1)} ms: ${line}`));
    this.streams = new RandomStreams(plan.seed);
    this.history = new History(plan.allowsEveryone);
    this.writes = new WriteOracle(this.history, counters, plan.voters);
    this.clusterId = randomUuid(this.streams.stream('cluster'));
    const scenario = scenarioOf(plan);
    this.links = new Links(scenario.config.network, this.streams, counters);
    const network = new SimNetwork(timeline, this.links, RAFT_CODEC, UNWATCHED);
    const rpc = new RpcLinks(timeline, this.links, () => null, NO_CLIENTS);
    this.nodes = Array.from({ length: plan.voters }, (_, index) => this.#newNode(index + 1, scenario, network, rpc));
    const disks = new Map(this.nodes.map(({ id, disk }) => [id, disk]));
    const { clusterId, streams } = this;
    this.directories = formatDisks({ timeline, disks, clusterId, config: scenario.config, streams });
  }

  #newNode(id: number, scenario: Scenario, network: SimNetwork, rpc: RpcLinks): SimNode {
    const { timeline, counters, streams, plan } = this;
    const [latency, platter] = [streams.stream(`disk ${id}`), streams.stream(`platter ${id}`)];
    const disk = new SimDisk(timeline, scenario.config.disk, latency, platter, counters);
    const mirror = new LogMirror((batch) => this.history.noteWritten(batch));
    this.#mirrors.set(id, mirror);
    disk.beforeOp = (op) => mirror.note(op);
    return new SimNode({
      ...{ id, timeline, disk, mirror, network, rpc, counters, seed: plan.seed, turnMs: plan.turnMs },
      ...{ formerStarts: [], isLucky: null, removals: this.removals, host: this },
      clock: new BusyClock(timeline, streams.stream(`clock ${id}`), plan.hiccupChance),
      options: () => driverOptions(scenario, id),
    });
  }

  /** The active controller of the highest epoch. */
  get leader(): SimNode | undefined {
    const epochOf = (node: SimNode): number => node.driver?.inspect().raft.epoch ?? 0;
    return this.nodes.filter((node) => node.driver?.inspect().active).sort((a, b) => epochOf(b) - epochOf(a))[0];
  }

  /** A client comes to a controller that runs. */
  visit(user: User, node: SimNode): Visit {
    const startOffset = this.#startOffsets.get(node.id) ?? 0;
    const view = node.view();
    const fromOffset = view === null ? 0 : Math.min(view.stableOffset, view.state.appliedEndOffset);
    return { user, node: node.id, startOffset, fromOffset };
  }

  /** Adds what a controller has committed to the history, and runs a check. The first violation ends the run. */
  check(node: SimNode, look: () => void = () => {}): void {
    if (this.violation !== null) return;
    try {
      const view = node.view();
      if (view !== null) this.history.catchUp(view, (batch) => this.writes.committed(batch));
      look();
    } catch (thrown) {
      if (!(thrown instanceof Violation)) throw thrown;
      this.violation = thrown;
    }
  }

  // --- callbacks of the nodes ---

  mayStart(): boolean {
    return true;
  }

  started(node: SimNode): void {
    const inspection = node.driver?.inspect();
    this.#mirrors.get(node.id)?.rebuild(node.disk.names, inspection?.raft.logEndOffset ?? 0);
    this.check(node);
    this.#startOffsets.set(node.id, this.#offsetToReach());
    if ((inspection?.state.appliedEndOffset ?? 0) > 0) this.counters.add('start.fromSnapshot');
    this.onStart(node);
  }

  /**
   * What a controller that starts now must apply before it trusts its ACLs: all that is committed. As on Kafka, it may
   * also catch up with a deposed leader that has not noticed yet. It then lags like that leader's other followers.
   */
  #offsetToReach(): number {
    const { endOffset, endEpoch } = this.history;
    const statuses = this.nodes.flatMap(({ driver }) => driver?.inspect().raft ?? []);
    const deposed = statuses.filter(({ role, epoch }) => role === 'leader' && epoch < endEpoch);
    if (deposed.length > 0) this.counters.add('start.besideDeposedLeader');
    return Math.min(endOffset, ...deposed.map(({ highWatermark }) => highWatermark ?? endOffset));
  }

  died(): void {}

  fatal(node: SimNode, error: Error): void {
    this.failed(node, error);
  }

  failed(node: SimNode, error: unknown): void {
    this.violation ??= broken('A9', `controller ${node.id}: ${error instanceof Error ? error.stack : String(error)}`);
  }

  stopped(node: SimNode): void {
    const { process } = node;
    this.timeline.after(0, 'exit', node.id, () => node.process === process && node.kill(null, false));
  }

  powerLost(): void {}

  log(node: SimNode, _level: string, event: string, detail: Readonly<Record<string, unknown>>): void {
    this.trace?.(`controller ${node.id}: ${event} ${JSON.stringify(detail)}`);
    if (event === 'active-controller' || event === 'snapshot-installed') this.counters.add(`log.${event}`);
  }
}

function scenarioOf({ seed, voters, snapshotRecords, messageBytes }: Plan): Scenario {
  const limits = {
    ...{ snapshotRecords, snapshotLogOffsets: snapshotRecords, retentionBytes: 0, segmentBytes: 4096 },
    ...{ maxBatchBytes: 4096, maxFetchBytes: Math.max(4096, messageBytes), followMessageBytes: messageBytes },
  };
  // The brokers send no regular heartbeats. At this metadata.version, ACLs can name ranges of addresses.
  const timers = { brokerSessionTimeoutMs: 600_000, fetchTimeoutMs: FETCH_TIMEOUT_MS, electionTimeoutMs: 80 };
  return scenarioSchema.parse({ profile: 'lite', seed, config: { voters, metadataVersion: 32, limits, timers } });
}
