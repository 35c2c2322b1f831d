/** One cluster under the steady loads. It goes through episodes, and recovers after each. */
import { appendFileSync, copyFileSync, mkdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pause, until } from '../../e2e/until.ts';
import { NODE_IDS, type NodeId } from '../addresses.ts';
import { finallyOrAtExit } from '../at-exit.ts';
import { HEAP_MIB, KafkaNodes, type NodeOptions } from '../kafka-nodes.ts';
import { hasControllersInRacks, rackMatesOf, rackOf } from '../node-properties.ts';
import { chooseEarlyFailover, chooseLossless, operate } from '../operator-commands.ts';
import { blamedIn } from './blame.ts';
import type { Setup, Stage, Target } from './cases.ts';
import { Clients } from './clients.ts';
import { needlessLoadsIn } from './coordinator-loads.ts';
import { figuresOf, type Outcome, type Sent, waitLines } from './figures.ts';
import { LOSSLESS, type Load } from './loads.ts';
import { metadataChanges } from './metadata-changes.ts';
import type { Options } from './options.ts';
import { Recovery } from './recovery.ts';
import { type Episode, nodesOf } from './schedule.ts';
import { stepsIn } from './steps.ts';
import { LARGE_DISK_GIB, StoredData } from './stored-data.ts';
import { writeBack } from './write-back.ts';

const POLL_MS = 250;
/** A failure that may end early is mended when all applications have been prompt for this long. */
const CALM_MS = 2000;
/** The percentile and the rate include this time after the mend. */
const AFTERMATH_MS = 2000;
/** The hidden fault of a pair begins this long before the failure. */
const HIDDEN_AHEAD_MS = 3000;
/** It is mended when all applications are prompt after the failure, or at the latest after this time. */
const HIDDEN_AFTER_MS = 15_000;
/** Each broker has sent a heartbeat to a new active controller by then. */
const FIND_CONTROLLER_MS = 2500;
const MAX_TRANSFERS = 3;
const STOP_TIMEOUT_MS = 60_000;
const PARTITIONS_PER_MIB = 10;
const SINGLE_REPLICAS = 'single-replicas';
/** The next run needs the space of a deleted topic. */
const QUICK_DELETION = 'log.segment.delete.delay.ms=1000';

export interface ClusterOptions
  extends Setup,
    Pick<NodeOptions, 'controllers' | 'user'>,
    Pick<Options, 'layout' | 'loads' | 'program' | 'release' | 'holdsFailures' | 'promotion' | 'warmUpMs'> {
  readonly hasMuchData: boolean;
  /** It gets the logs of the nodes and of the clients. */
  readonly logDir: string;
  readonly report: (line: string) => void;
}

export class Cluster {
  readonly #options: ClusterOptions;
  readonly #nodes: KafkaNodes;
  readonly #clients: Clients;
  readonly #stored: StoredData;
  readonly #recovery: Recovery;
  #lastVictim: NodeId | null = null;
  #hasColdJvm = true;

  static async run(options: ClusterOptions, use: (cluster: Cluster) => Promise<void>): Promise<void> {
    const { idlePartitions, hasMuchData, logDir } = options;
    mkdirSync(logDir, { recursive: true });
    const nodes = await KafkaNodes.start({
      ...options,
      settings: [QUICK_DELETION, ...options.settings],
      heapMiB: HEAP_MIB + Math.ceil(idlePartitions / PARTITIONS_PER_MIB),
      ...(hasMuchData && { largeDiskGiB: LARGE_DISK_GIB }),
    });
    const loadAndUse = async (): Promise<void> => {
      const cluster = new Cluster(options, nodes, await Clients.start(nodes, options));
      await cluster.#load();
      await use(cluster);
    };
    try {
      await finallyOrAtExit(loadAndUse, () => keepLogs(nodes, logDir));
    } finally {
      nodes.destroy();
    }
  }

  private constructor(options: ClusterOptions, nodes: KafkaNodes, clients: Clients) {
    this.#options = options;
    this.#nodes = nodes;
    this.#clients = clients;
    this.#stored = new StoredData(nodes, clients);
    this.#recovery = new Recovery(options, nodes, clients);
  }

  /**
   * The loads go on until the preferred leaders are back, because their return can cost messages too.
   * `wantedController`: Quorate's quorum gets this leader first, so that the same nodes fail as in its twin.
   */
  async measure(episode: Episode, wantedController?: number): Promise<Outcome> {
    const { loads, logDir } = this.#options;
    const { machines, ids } = this.#nodes;
    const target = await this.#prepare(episode, wantedController);
    const { activeController } = this.#recovery;
    const changes = (): ReturnType<typeof metadataChanges> =>
      metadataChanges(join(machines.diskOf(target.peer), 'data'));
    const before = changes();
    const logEnds = ids.map((node) => machines.log(node).length);

    const mendHiddenFault = await this.#hide(episode, target);
    const fromMs = await this.#fail(episode, target);
    const stuck = await mendHiddenFault();
    const mendedMs = Date.now();
    const toMs = mendedMs + AFTERMATH_MS;
    const ofOwnLoad = episode.load === undefined ? {} : await this.#finishLoad(episode.load, fromMs, toMs);
    await this.#recovery.untilWhole(true, toMs);
    // A restart waits until each broker has caught up, so every active controller knows what is left to return.
    if (episode.procedure && this.#recovery.hasElectedForQuorate)
      throw new Error(`${episode.name} has left leaderships to the regular balancing`);
    await pause(Math.max(0, toMs - Date.now()));
    const figures = { ...(await this.#figures(loads, await this.#clients.take(loads), fromMs, toMs)), ...ofOwnLoad };

    const after = changes();
    const logs = ids.map((node) => machines.log(node));
    const newLines = logs.map((log, at) => log.slice(logEnds[at])).join('\n');
    this.#hasColdJvm = newLines.includes('Kafka Server started');
    keepLogs(this.#nodes, logDir);
    if (episode.hasSingleReplicas) await this.#clients.java.execute('delete', SINGLE_REPLICAS);
    return {
      figures,
      activeController,
      stuck,
      moves: after.moves - before.moves,
      fencings: after.fencings - before.fencings,
      // A procedure touches all nodes.
      blamed: episode.procedure ? [] : blamedIn(newLines, episode, target),
      needlessLoads: logs.reduce(
        (sum, log, at) => sum + (ids[at] === target.node ? 0 : needlessLoadsIn(log, logEnds[at] ?? 0)),
        0,
      ),
      steps: stepsIn(newLines, fromMs, toMs),
      inSyncMs: this.#recovery.inSyncSinceMs - mendedMs,
    };
  }

  /** For all later episodes. */
  nameAllTopics(): Promise<void> {
    this.#note('all topics are named for an early fail-over');
    return chooseEarlyFailover(this.#nodes, '*');
  }

  async #load(): Promise<void> {
    const { controllers, layout, loads, idlePartitions, oldLogMiB, hasMuchData, report } = this.#options;
    report('the brokers serve');
    // A broker calls fsync several times for each log that it creates or closes, which would take minutes.
    if (idlePartitions > 0) for (const node of this.#nodes.ids) this.#nodes.machines.speedUpDisk(node);
    if (hasMuchData) await this.#stored.write();
    if (layout === 'racks' && controllers === 'quorate') await this.#checkRackRemark();
    await this.#clients.startApplications(loads, oldLogMiB);
    report('the applications run');
    if (idlePartitions > 0) await this.#clients.resize('grow', idlePartitions);
    await this.#recovery.untilWhole();
  }

  async #checkRackRemark(): Promise<void> {
    await this.#clients.java.execute('create', 'one-rack', rackMatesOf(1).join(':'));
    const health = await operate(this.#nodes, 'cluster', 'health', '--wait');
    const remark = `1 partition (one-rack-0) would not survive the loss of rack ${rackOf(1)}`;
    if (!health.replace(/\s+/g, ' ').includes(remark)) throw new Error(`health does not say "${remark}":\n${health}`);
    await this.#clients.java.execute('delete', 'one-rack');
  }

  async #prepare(episode: Episode, wantedController: number | undefined): Promise<Target> {
    const { controllers, loads, hasMuchData } = this.#options;
    const { load, hasSingleReplicas, earlierPausesMs = 0 } = episode;
    if (this.#hasColdJvm) {
      await this.#recovery.warmUp();
      await this.#clients.take(loads);
    }
    if (wantedController !== undefined) await this.#makeActive(wantedController);
    const target = this.#nextTarget(episode);
    const paused = earlierPausesMs > 0 ? NODE_IDS.filter((node) => node !== target.node) : [];
    const hit = (episode.failures?.(target) ?? []).flatMap((one) => ('peer' in one ? [one.node, one.peer] : one.node));
    await this.#recovery.beforeFailureOf([target.node, ...paused, ...hit.filter((node) => node !== 'clients')]);
    for (const node of paused) {
      await this.#pauseJvm(node, earlierPausesMs);
      await this.#recovery.untilWhole(true);
    }
    if (hasSingleReplicas)
      await this.#clients.java.execute('create', SINGLE_REPLICAS, NODE_IDS.join(), 'min.insync.replicas=1');
    if (load === LOSSLESS && controllers === 'quorate') await chooseLossless(this.#nodes, load.name);
    if (load !== undefined) await this.#clients.createTopic(load, target.node);
    if (hasMuchData) await this.#stored.evict();
    return target;
  }

  /** On a busy host, another controller can win the election that follows a transfer. */
  async #makeActive(controller: number): Promise<void> {
    for (let transfers = 0; this.#recovery.activeController !== controller; transfers++) {
      if (transfers === MAX_TRANSFERS) throw new Error(`controller ${controller} does not stay the active one`);
      await operate(this.#nodes, 'quorum', 'transfer-leader', '--to', `${controller}`);
      await pause(FIND_CONTROLLER_MS);
      await this.#recovery.untilWhole();
    }
  }

  #nextTarget({ role, choice, keepsVictim = false }: Episode): Target {
    const { controllers, layout } = this.#options;
    const at = (offset: number): ReturnType<typeof nodesOf> =>
      nodesOf(
        { role, choice: choice + offset },
        this.#nodes.voters,
        this.#recovery.activeController,
        hasControllersInRacks(layout),
      );
    const nodes = at((!keepsVictim || hasControllersInRacks(layout)) && at(0).node === this.#lastVictim ? 1 : 0);
    this.#lastVictim = nodes.node;
    return { controllers, layout, ...nodes };
  }

  /** Begins the hidden fault of a pair. The result mends it, and names the applications that were stuck until then. */
  async #hide({ hiddenFault }: Episode, target: Target): Promise<() => Promise<readonly string[]>> {
    if (hiddenFault === undefined) return async () => [];
    const { machines } = this.#nodes;
    const failures = hiddenFault.failures?.(target) ?? [];
    this.#note(`the hidden fault begins: ${hiddenFault.title}, ${JSON.stringify(failures)}`);
    machines.inject(...failures);
    await hiddenFault.store?.(this.#clients, true);
    for (const { kind, node } of failures)
      if (kind === 'stopped-node')
        await until(() => !machines.isRunning(node), `node ${node} to stop`, STOP_TIMEOUT_MS);
    await pause(HIDDEN_AHEAD_MS);
    return async () => {
      const sinceMs = Date.now();
      await this.#untilCalm(sinceMs, HIDDEN_AFTER_MS);
      const stuck = await this.#clients.withoutProgressSince(sinceMs);
      await machines.mend(...failures);
      await hiddenFault.store?.(this.#clients, false);
      this.#note(`the hidden fault is mended; stuck until now: ${stuck.join(', ') || 'none'}`);
      return stuck;
    };
  }

  /** Begins the episode, and mends it. Returns the wall time of the beginning. */
  async #fail(episode: Episode, target: Target): Promise<number> {
    const { machines } = this.#nodes;
    const { name, load, lengthMs, loadAheadMs = 0, writebackMs, firstPauseMs } = episode;
    const failures = episode.failures?.(target) ?? [];
    if (load !== undefined) await this.#clients.startLoad(load);
    await pause(loadAheadMs);
    machines.inject(...failures);
    const fromMs = Date.now();
    this.#note(
      `${name} begins: node ${target.node}, active controller ${this.#recovery.activeController}, ${JSON.stringify(failures)}`,
    );
    await Promise.all([
      episode.endsEarly && !this.#options.holdsFailures ? this.#untilCalm(fromMs, lengthMs) : pause(lengthMs),
      episode.procedure?.[target.controllers](this.#stage()),
      this.#stored.cause(episode.incident, target.node),
      writebackMs === undefined ? null : writeBack(machines, writebackMs, lengthMs),
      firstPauseMs === undefined ? null : this.#pauseJvm(target.node, firstPauseMs),
    ]);
    if (load !== undefined) await this.#clients.java.execute('stop', load.name);
    await machines.mend(...failures);
    this.#note(`${name} is mended after ${Date.now() - fromMs} ms`);
    return fromMs;
  }

  #stage(): Stage {
    const active = this.#recovery.activeController;
    return {
      nodes: this.#nodes,
      clients: this.#clients,
      order: NODE_IDS.toSorted((a, b) => Number(a === active) - Number(b === active)),
      program: this.#options.program,
      untilWhole: () => this.#recovery.untilWhole(),
    };
  }

  async #untilCalm(fromMs: number, maxMs: number): Promise<void> {
    for (let lateAtMs = fromMs; Date.now() < Math.min(lateAtMs + CALM_MS, fromMs + maxMs); await pause(POLL_MS))
      if ((await this.#clients.late(fromMs)).length > 0) lateAtMs = Date.now();
  }

  async #pauseJvm(node: NodeId, lengthMs: number): Promise<void> {
    const failure = { kind: 'frozen-jvm', node } as const;
    this.#nodes.machines.inject(failure);
    this.#note(`the JVM of node ${node} pauses for ${lengthMs} ms`);
    await pause(lengthMs);
    await this.#nodes.machines.mend(failure);
  }

  /** Checks and deletes the topic of a load that has stopped. */
  async #finishLoad(load: Load, fromMs: number, toMs: number): Promise<Outcome['figures']> {
    const { java } = this.#clients;
    const sent = await this.#clients.take([load]);
    // Slow followers would need an hour to catch up, and a leader shows nothing that too few replicas have.
    await java.execute('configure', load.name, 'min.insync.replicas', 1);
    const figures = await this.#figures([load], sent, fromMs, toMs);
    await java.execute('delete', load.name);
    return figures;
  }

  async #figures(
    loads: readonly Load[],
    sent: readonly (readonly Sent[])[],
    fromMs: number,
    toMs: number,
  ): Promise<Outcome['figures']> {
    const read = await this.#clients.read(loads);
    const traces = loads.map((load, at) => ({
      name: load.name,
      sent: sent[at] ?? [],
      inTopic: read[at] ?? new Map<number, number>(),
      hasGroup: this.#options.loads.includes(load),
      isTransactional: load.mode === 'transactions',
    }));
    this.#logWaits(traces.flatMap((trace) => waitLines(trace.name, trace)).sort());
    return Object.fromEntries(traces.map((trace) => [trace.name, figuresOf(trace, fromMs, toMs)]));
  }

  #note(text: string): void {
    this.#options.report(text);
    this.#logWaits([`${new Date().toISOString().slice(11, -1)} ${text}`]);
  }

  #logWaits(lines: readonly string[]): void {
    appendFileSync(join(this.#options.logDir, 'waits.log'), lines.map((line) => `${line}\n`).join(''));
  }
}

function keepLogs({ ids, machines }: KafkaNodes, logDir: string): void {
  for (const file of ids.map((node) => machines.logFile(node))) copyFileSync(file, join(logDir, basename(file)));
}
