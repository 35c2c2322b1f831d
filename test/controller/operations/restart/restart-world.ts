/** A controller and four nodes that report and follow its orders. The active controller is on node 2. */
import type { StopResult } from '../../../../src/controller/operations/restart/restart-turn.ts';
import { newestRestart, type RestartJob } from '../../../../src/metadata/restart-job.ts';
import type { ReportNodeReply, StartRestartCommand } from '../../../../src/schema/commands/commands.ts';
import type { NodeRun } from '../../../../src/schema/commands/node-run.ts';
import { createTopics, heartbeat, kafkaFeatures, named, startBroker, topic } from '../../requests.ts';
import { activeWorld, type World } from '../../world.ts';
import { catchUp, partitionsNamed, successorOf } from '../moves/move-world.ts';
import { FakeListenerChecks } from './fake-listener-checks.ts';

export const IDS = [1, 2, 3, 4];
const STEP_MS = 500;
const DOWN_MS = 3_000;

export class FakeNode {
  run: NodeRun = { runId: 'first', changes: [], problem: null, isStopping: false, hasFailedStart: false, check: null };
  check: { problem: string | null; maxMetadataVersion: number } = { problem: null, maxMetadataVersion: 0 };
  nextRun: Partial<NodeRun> = {};
  backMs: number | null = null;
  isSilent = false;
  /** Whether its advertised address is right: in its file, and in this run. */
  address = { inFile: true, inRun: true };
  /** The setting whose change must be accepted. */
  riskyKey: string | null = null;
  acceptedKeys: readonly string[] = [];
  /** From the last request for a check. */
  cordonedLogDirs: string | undefined;
  readonly listeners = new FakeListenerChecks();
}

export class RestartWorld {
  world: World = activeWorld({ brokerSessionTimeoutMs: 1e9 });
  /** What was true when each node stopped. */
  readonly stops: { id: number; leads: number; lagging: number[]; wasAllowed: boolean }[] = [];
  refusal: StopResult | null = null;
  catchesUp = true;
  readonly #nodes = IDS.map(() => new FakeNode());
  #allowedMs = Number.NEGATIVE_INFINITY;

  constructor() {
    const { world } = this;
    world.nodeId = 2;
    for (const id of IDS)
      startBroker(world, id, {
        brokerKind: 'kafka',
        logDirs: [named(`d${id}`)],
        features: kafkaFeatures(),
        rack: `r${id % 2}`,
      });
    const assignments = IDS.map((id, partition) => ({
      partition,
      replicas: [id, ...IDS.filter((other) => other !== id)],
    }));
    createTopics(world, [topic('t', { assignments })]);
    this.pass(1);
  }

  get job(): RestartJob | null {
    return newestRestart(this.world.state);
  }

  get stopped(): number[] {
    return this.stops.map(({ id }) => id);
  }

  node(id: number): FakeNode {
    return this.#nodes[id - 1] as FakeNode;
  }

  send(fields: Partial<StartRestartCommand> = {}): unknown {
    const terms = { acceptsAllTopics: false, acceptedTopics: [], assumedMinimum: 0 };
    const command = {
      kind: 'StartRestart',
      nodeIds: [],
      byRack: false,
      terms,
      checksAgain: false,
      validateOnly: false,
    } as const;
    return this.world.run({ ...command, ...fields }).reply;
  }

  start(fields: Partial<StartRestartCommand> = {}): unknown {
    this.send({ ...fields, checksAgain: true, validateOnly: true });
    // The two racks check in turn, so the second needs two more rounds of reports.
    for (const id of [...IDS, ...IDS]) this.#report(id);
    this.pass(1);
    return this.send(fields);
  }

  failOver(): void {
    this.world = successorOf(this.world);
    this.world.nodeId = 2;
  }

  pass(seconds: number, isOver: () => boolean = () => false): void {
    const { world } = this;
    for (let ms = 0; ms < 1_000 * seconds && !isOver(); ms += STEP_MS) {
      world.nowMs += STEP_MS;
      this.#checkStop();
      while (world.tick() !== null);
      for (const id of IDS) this.#report(id);
      if (this.catchesUp) for (const view of partitionsNamed(world, 't')) catchUp(world, 't', view);
    }
  }

  #checkStop(): void {
    const { controller, state, nowMs } = this.world;
    const request = this.world.take('checkStop').at(-1)?.request;
    if (!request) return;
    const movablePartitions = request.runningIds.reduce((sum, id) => sum + state.partitions.leadsOf(id), 0);
    if (this.refusal === null) this.#allowedMs = nowMs;
    const result = this.refusal ?? { kind: 'yes', movablePartitions };
    controller.noteStopCheck(request, { result, sentMs: nowMs, endedMs: nowMs });
  }

  #report(id: number): void {
    const [{ world }, node] = [this, this.node(id)];
    if (node.isSilent || (node.backMs ?? 0) > world.nowMs) return;
    if (node.backMs !== null) {
      node.run = { ...new FakeNode().run, runId: `at ${world.nowMs}`, ...node.nextRun };
      node.address.inRun = node.address.inFile;
    }
    node.backMs = null;
    world.run(heartbeat(world, id));
    const report = {
      kind: 'ReportNode',
      nodeId: id,
      hasBroker: true,
      isOverloaded: false,
      disks: [],
      brokers: [],
    } as const;
    const sent = { ...report, run: node.run, listeners: node.listeners.report(world.nowMs) };
    const { checkId, checkTerms, restartRunId, listeners } = world.run(sent).reply as ReportNodeReply;
    node.listeners.follow(listeners, world.nowMs, (other) => this.node(other).address.inRun);
    node.acceptedKeys = checkTerms?.acceptedKeys ?? node.acceptedKeys;
    if (checkTerms !== undefined) node.cordonedLogDirs = checkTerms.cordonedLogDirs;
    const isRefused = node.riskyKey !== null && !node.acceptedKeys.includes(node.riskyKey);
    const refusal = isRefused && { problem: node.riskyKey, isRefused };
    if (checkId !== undefined) node.run = { ...node.run, check: { checkId, ...node.check, ...refusal } };
    if (restartRunId === undefined) return;
    const { partitions } = world.state;
    const lagging = IDS.filter((other) => partitions.inIsrOf(other) < IDS.length);
    this.stops.push({ id, leads: partitions.leadsOf(id), lagging, wasAllowed: world.nowMs - this.#allowedMs <= 1_000 });
    node.backMs = world.nowMs + DOWN_MS;
    world.run({ ...heartbeat(world, id), wantFence: true });
  }
}
