/** Controllers that run production code on simulated disks, clocks and network, and the log that they commit. */
import type { Uuid } from '../../../src/base/uuid.ts';
import { LogMirror } from '../oracles/log-mirror.ts';
import { Violation } from '../oracles/oracle.ts';
import { type Scenario, scenarioSchema } from '../scenario.ts';
import type { SimNode } from '../world/node.ts';
import { SmallWorld } from '../world/small-world.ts';
import { BusyClock } from './busy-clock.ts';
import type { Visit } from './calls.ts';
import { History } from './history.ts';
import { broken } from './invariants.ts';
import { FETCH_TIMEOUT_MS, type Plan } from './plan.ts';
import type { User } from './users.ts';
import { WriteOracle } from './write-oracle.ts';

export class AccessWorld extends SmallWorld {
  readonly plan: Plan;
  readonly history: History;
  readonly writes: WriteOracle;
  readonly nodes: readonly SimNode[];
  readonly directories: ReadonlyMap<number, Uuid>;
  readonly trace: ((line: string) => void) | null;
  /** Called after each start of a controller. */
  onStart: (node: SimNode) => void = () => {};
  readonly #mirrors = new Map<number, LogMirror>();
  readonly #startOffsets = new Map<number, number>();

  constructor(plan: Plan, write: ((line: string) => void) | null) {
    super(scenarioOf(plan));
    this.plan = plan;
    this.trace = write && ((line) => write(`${this.timeline.nowMs.toFixed(1)} ms: ${line}`));
    this.history = new History(plan.allowsEveryone);
    this.writes = new WriteOracle(this.history, this.counters, plan.voters);
    this.nodes = Array.from({ length: plan.voters }, (_, index) => this.#newNode(index + 1));
    this.directories = this.formatAll(this.nodes);
  }

  #newNode(id: number): SimNode {
    const mirror = new LogMirror((batch) => this.history.noteWritten(batch));
    this.#mirrors.set(id, mirror);
    const clock = new BusyClock(this.timeline, this.streams.stream(`clock ${id}`), this.plan.hiccupChance);
    const node = this.newController(id, { mirror, clock, turnMs: this.plan.turnMs });
    node.disk.beforeOp = (op) => mirror.note(op);
    return node;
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

  failed(node: SimNode, error: unknown): void {
    this.violation ??= broken('A9', `controller ${node.id}: ${error instanceof Error ? error.stack : String(error)}`);
  }

  stopped(node: SimNode): void {
    const { process } = node;
    this.timeline.after(0, 'exit', node.id, () => node.process === process && node.kill(null, false));
  }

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
