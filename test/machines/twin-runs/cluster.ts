/** One cluster under the steady loads. It goes through episodes, and recovers after each. */
import { execFile } from 'node:child_process';
import { appendFileSync, copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { finallyOrAtExit } from '../../../bench/failures/at-exit.ts';
import {
  chooseLossless,
  forgive,
  operate,
  promoteSick,
  readinessProblem,
  restartIfRelapsed,
} from '../../../bench/failures/recovery.ts';
import { pause } from '../../e2e/until.ts';
import { NODE_IDS } from '../addresses.ts';
import { HEAP_MIB, KafkaNodes, type NodeOptions } from '../kafka-nodes.ts';
import { type Layout, rackMatesOf, rackOf } from '../node-properties.ts';
import { blamedIn } from './blame.ts';
import type { Target } from './cases.ts';
import { Clients } from './clients.ts';
import { type Figures, figuresOf, longWaits, type Outcome, type Sent } from './figures.ts';
import { LOSSLESS, type Load } from './loads.ts';
import { metadataChanges } from './metadata-changes.ts';
import { figuresText } from './report.ts';
import { type Episode, nodesOf } from './schedule.ts';
import { LARGE_DISK_GIB, StoredData } from './stored-data.ts';

const run = promisify(execFile);
const RECOVERY_TIMEOUT_MS = 180_000;
const POLL_MS = 500;
/** The JVMs compile their code, and the nodes get a first response from each other. */
const WARM_UP_MS = 3000;
/** The percentile and the rate include this time after the mend. */
const AFTERMATH_MS = 3000;
const PARTITIONS_PER_MIB = 10;
const SINGLE_REPLICAS = 'single-replicas';

export interface ClusterOptions extends NodeOptions {
  readonly layout: Layout;
  readonly loads: readonly Load[];
  /** They are created before the first episode, and deleted after the last. */
  readonly idlePartitions: number;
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
  #activeController = -1;

  static async run(options: ClusterOptions, use: (cluster: Cluster) => Promise<void>): Promise<void> {
    const { controllers, layout, idlePartitions, hasMuchData, logDir } = options;
    mkdirSync(logDir, { recursive: true });
    const heapMiB = heapMiBFor(idlePartitions);
    const nodes = await KafkaNodes.start({ ...options, heapMiB, ...(hasMuchData && { largeDiskGiB: LARGE_DISK_GIB }) });
    try {
      const cluster = new Cluster(options, nodes, await Clients.start(nodes));
      const loadAndUse = async (): Promise<void> => {
        if (hasMuchData) await cluster.#stored.write();
        if (layout === 'racks' && controllers === 'quorate') await cluster.#checkRackRemark();
        await cluster.#startLoads();
        if (idlePartitions > 0) await cluster.#resize('grow');
        await use(cluster);
        if (idlePartitions > 0) await cluster.#resize('shrink');
      };
      await finallyOrAtExit(loadAndUse, () => cluster.#keepLogs());
    } finally {
      nodes.destroy();
    }
  }

  private constructor(options: ClusterOptions, nodes: KafkaNodes, clients: Clients) {
    this.#options = options;
    this.#nodes = nodes;
    this.#clients = clients;
    this.#stored = new StoredData(nodes, clients);
  }

  /** The loads go on until the preferred leaders are back, because their return can cost messages too. */
  async measure(episode: Episode): Promise<Outcome> {
    const { controllers, layout, loads } = this.#options;
    const { java } = this.#clients;
    const { load, hasSingleReplicas = false } = episode;
    const target = { controllers, layout, ...nodesOf(episode, this.#nodes.voters, this.#activeController) };
    if (hasSingleReplicas) await java.execute('create', SINGLE_REPLICAS, NODE_IDS.join(), 'min.insync.replicas=1');
    if (load === LOSSLESS && controllers === 'quorate') await chooseLossless(this.#nodes, load.name);
    if (load !== undefined) await this.#clients.createTopic(load, target.node);
    if (this.#options.hasMuchData) await this.#stored.evict();
    await this.#take(loads);
    const changes = (): ReturnType<typeof metadataChanges> =>
      metadataChanges(join(this.#nodes.machines.diskOf(target.peer), 'data'));
    const before = changes();
    const logs = (): readonly string[] => this.#nodes.voters.map((node) => this.#nodes.machines.log(node));
    const logEnds = logs().map(({ length }) => length);

    const fromMs = await this.#fail(episode, target);
    const toMs = fromMs + episode.lengthMs + AFTERMATH_MS;
    await pause(toMs - Date.now());
    const ofOwnLoad = load === undefined ? {} : await this.#finishLoad(load, fromMs, toMs);
    await this.#recover();
    const figures = { ...(await this.#figures(loads, fromMs, toMs)), ...ofOwnLoad };
    const after = changes();
    const blamed = logs().flatMap((log, at) => blamedIn(log.slice(logEnds[at]), episode, target));

    if (hasSingleReplicas) await java.execute('delete', SINGLE_REPLICAS);
    if (controllers === 'quorate') await this.#forgetRelapses(target);
    return { figures, moves: after.moves - before.moves, fencings: after.fencings - before.fencings, blamed };
  }

  async #checkRackRemark(): Promise<void> {
    await this.#clients.java.execute('create', 'one-rack', rackMatesOf(1).join(':'));
    const health = await operate(this.#nodes, 'cluster', 'health', '--wait');
    const remark = `1 partition (one-rack-0) would not survive the loss of rack ${rackOf(1)}`;
    if (!health.replace(/\s+/g, ' ').includes(remark)) throw new Error(`health does not say "${remark}":\n${health}`);
    await this.#clients.java.execute('delete', 'one-rack');
  }

  async #startLoads(): Promise<void> {
    const { loads } = this.#options;
    for (const load of loads) await this.#clients.createTopic(load, NODE_IDS[0]);
    for (const load of loads) await this.#clients.startLoad(load);
    await pause(WARM_UP_MS);
    await this.#take(loads);
    await this.#recover();
  }

  /** Creates or deletes all idle partitions at once. This happens once in a cluster, so it gets no verdict. */
  async #resize(command: 'grow' | 'shrink'): Promise<void> {
    const { loads, idlePartitions, report } = this.#options;
    const { java } = this.#clients;
    const fromMs = Date.now();
    await java.execute(command, idlePartitions);
    // Each broker leads a partition of this topic only after it has applied all that came before.
    await java.execute('create', `after-${command}`, '1:2:3,2:3:1,3:1:2');
    const toMs = Date.now();
    await this.#recover();
    const figures = figuresText(await this.#figures(loads, fromMs, toMs));
    report(
      `${idlePartitions} partitions are ${command === 'grow' ? 'created' : 'deleted'} after ${toMs - fromMs} ms; ${figures}`,
    );
  }

  /** Begins the episode, and mends it after its length. Returns the wall time of the beginning. */
  async #fail(episode: Episode, target: Target): Promise<number> {
    const { machines } = this.#nodes;
    const { name, load, lengthMs, writebackMs } = episode;
    const failures = episode.failures?.(target) ?? [];
    this.#options.report(
      `${name} begins: node ${target.node}, active controller ${this.#activeController}, ${JSON.stringify(failures)}`,
    );
    if (load !== undefined) await this.#clients.startLoad(load);
    const fromMs = Date.now();
    machines.inject(...failures);
    await Promise.all([
      pause(lengthMs),
      this.#stored.cause(episode.incident, target.node),
      writebackMs === undefined ? null : this.#writeBack(writebackMs, lengthMs),
    ]);
    if (load !== undefined) await this.#clients.java.execute('stop', load.name);
    await machines.mend(...failures);
    this.#options.report(`${name} is mended`);
    return fromMs;
  }

  /** The disks take turns. Like Linux, this only starts the writes. `sync` would also lock pages while it waits. */
  async #writeBack(intervalMs: number, lengthMs: number): Promise<void> {
    const stepMs = intervalMs / NODE_IDS.length;
    const flushes = Array.from({ length: Math.floor(lengthMs / stepMs) }, async (_, step) => {
      await pause((step + 0.5) * stepMs);
      const disk = this.#nodes.machines.diskOf(NODE_IDS[step % NODE_IDS.length] ?? 1);
      const eachLog = [
        '-ignore_readdir_race',
        '-name',
        '*.log',
        '-exec',
        'dd',
        'if={}',
        'iflag=nocache',
        'count=0',
        ';',
      ];
      await run('find', [disk, ...eachLog]);
    });
    await Promise.all(flushes);
  }

  /** Checks and deletes the topic of a load that has stopped. */
  async #finishLoad(load: Load, fromMs: number, toMs: number): Promise<Outcome['figures']> {
    const { java } = this.#clients;
    const sent = await this.#take([load]);
    // Slow followers would need an hour to catch up, and a leader shows nothing that too few replicas have.
    await java.execute('configure', load.name, 'min.insync.replicas', 1);
    const figures = await this.#figures([load], fromMs, toMs, sent);
    await java.execute('delete', load.name);
    return figures;
  }

  async #figures(
    loads: readonly Load[],
    fromMs: number,
    toMs: number,
    taken?: readonly (readonly Sent[])[],
  ): Promise<Outcome['figures']> {
    const sent = taken ?? (await this.#take(loads));
    const read = await this.#clients.read(loads);
    const waits = loads.flatMap(({ name }, index) => longWaits(sent[index] ?? []).map((line) => `${line} ${name}\n`));
    appendFileSync(join(this.#options.logDir, 'waits.log'), waits.sort().join(''));
    const of = (index: number): Figures => figuresOf(sent[index] ?? [], read[index] ?? new Set(), fromMs, toMs);
    return Object.fromEntries(loads.map(({ name }, index) => [name, of(index)]));
  }

  #take(loads: readonly Load[]): Promise<readonly (readonly Sent[])[]> {
    return Promise.all(loads.map((load) => this.#clients.take(load)));
  }

  /** A broker that has just woken up may describe the past, so the cluster must be whole twice in a row. */
  async #recover(): Promise<void> {
    const deadlineMs = performance.now() + RECOVERY_TIMEOUT_MS;
    // Describing thousands of partitions is a load itself.
    const pollMs = POLL_MS + this.#options.idlePartitions / 2;
    for (let last: string | null = ''; ; await pause(pollMs)) {
      const problem = await this.#repair();
      if (problem === null && last === null) return;
      if (performance.now() > deadlineMs) throw new Error(`the cluster has not recovered: ${problem ?? last}`);
      if (problem !== null && problem !== last) this.#options.report(`waiting: ${problem}`);
      last = problem;
    }
  }

  /** Does what a service manager and an operator would do. Returns what is still wrong; null: nothing. */
  async #repair(): Promise<string | null> {
    this.#nodes.machines.startEnded();
    const isQuorate = this.#options.controllers === 'quorate';
    const sickness = isQuorate ? await promoteSick(this.#nodes) : null;
    if (sickness !== null) return sickness;
    // With many partitions, the way in which Quorate returns them matters. Kafka would wait for five minutes.
    const mode = isQuorate && this.#options.idlePartitions > 0 ? 'wait' : 'elect';
    const { isBalanced, activeController } = await this.#clients.java.execute('balance', mode);
    this.#activeController = activeController;
    if (!isBalanced) return 'a replica lags, or a preferred one does not lead';
    return isQuorate ? readinessProblem(this.#nodes) : null;
  }

  async #forgetRelapses({ node, layout }: Target): Promise<void> {
    await forgive(this.#nodes, ...(layout === 'racks' ? rackMatesOf(node) : [node]));
    if (layout === 'combined' && (await restartIfRelapsed(this.#nodes, node))) await this.#recover();
  }

  #keepLogs(): void {
    const { logDir } = this.#options;
    for (const file of this.#nodes.ids.map((node) => this.#nodes.machines.logFile(node)))
      copyFileSync(file, join(logDir, basename(file)));
    writeFileSync(join(logDir, 'clients.log'), this.#clients.errors);
  }
}

export function heapMiBFor(idlePartitions: number): number {
  return HEAP_MIB + Math.ceil(idlePartitions / PARTITIONS_PER_MIB);
}
