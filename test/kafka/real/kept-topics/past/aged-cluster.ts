/** Three nodes that begin on Kafka 3.9 with its own controllers, and to which things happen later. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { kafkaClassPath } from '../../../../../src/jvm/kafka-release.ts';
import { until } from '../../../../e2e/until.ts';
import { installKafka } from '../../kafka-home.ts';
import { CLUSTER_ID, MigratingCluster, RARE_SNAPSHOTS, STEP_MS } from '../../migrating-cluster.ts';
import type { Dice } from '../../random-log/write/dice.ts';
import { UndoCluster } from '../undo-cluster.ts';

const OLD_RELEASE = '3.9.2';
/** Kafka's defaults, except that its cleaners look more often, and that share groups have fewer coordinators. */
const LINES = [
  RARE_SNAPSHOTS,
  'log.retention.check.interval.ms=2000',
  'log.initial.task.delay.ms=1000',
  'log.cleaner.backoff.ms=1000',
  'share.coordinator.state.topic.num.partitions=3',
];
const SHAPE = { quorum: 'static', lines: LINES, heap: '512m' } as const;
const JVM = [
  '-Xmx512m',
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn',
];
const HOUR_MS = 3_600_000;
const CLOCK_ERRORS_MS = [0, 45_000, -90_000, 8 * HOUR_MS, -8 * HOUR_MS];
const EPOCH_CACHE = /leader-epoch-checkpoint$/;
/** A broker can do without each of them. */
const CACHE_FILES = [EPOCH_CACHE, /\.(index|timeindex)$/, /\.snapshot$/];

export class AgedCluster extends UndoCluster {
  readonly #home = join(this.nodes.dir, 'later-kafka');
  /** The topics of which a replica has lost its cache of leader epochs. */
  readonly withoutEpochs = new Set<string>();

  static async startOnKafka(): Promise<AgedCluster> {
    return new AgedCluster(await MigratingCluster.start({ ...SHAPE, version: OLD_RELEASE }));
  }

  /** A cluster that has never run on Kafka's controllers. */
  static async format(): Promise<AgedCluster> {
    return new AgedCluster(await MigratingCluster.format(SHAPE));
  }

  async stopAndAdopt(): Promise<void> {
    const { nodes } = this;
    // Without a quorum, the last broker would wait for minutes to shut down.
    await nodes.stop(1);
    await Promise.all(nodes.ids.map((id) => nodes.stop(id, 'SIGKILL')));
    for (const id of nodes.ids) await nodes.quorate('adopt', nodes.file(id));
  }

  /** Nodes 2 and 3 also get a second log directory, and all get tiered storage. */
  async startOnQuorate(version: string): Promise<void> {
    const { nodes } = this;
    await installKafka(this.#home, version, [...JVM, '$KAFKA_OPTS']);
    const tiering = await this.#installTier(version);
    for (const id of nodes.ids) {
      appendFileSync(nodes.file(id), tiering);
      appendFileSync(nodes.file(id), `log.dirs=${this.dirsOf(id).join()}\nmetadata.log.dir=${nodes.logDir(id)}\n`);
      await nodes.quorate('storage', 'format', '-t', CLUSTER_ID, '--ignore-formatted', '-c', nodes.file(id));
    }
    for (const id of nodes.ids) this.#launch(id, 0);
    await this.#untilWhole();
    if (version !== OLD_RELEASE) {
      const release = ['--release-version', version.replace(/\.\d+$/, '')];
      await nodes.quorate('features', 'upgrade', ...release, '--yes', ...nodes.atControllers());
    }
  }

  /** Stops a node and starts it again, with another clock. Returns what has happened. */
  async disturb(dice: Dice): Promise<string> {
    const [id, clockMs] = [dice.pick(this.nodes.ids), dice.pick(CLOCK_ERRORS_MS)];
    const [signal, caches] = [dice.pick(['SIGKILL', 'SIGTERM'] as const), dice.some(CACHE_FILES, dice.between(0, 3))];
    await this.nodes.stop(id, signal);
    for (const dir of this.dirsOf(id))
      for (const file of readdirSync(dir, { recursive: true, encoding: 'utf8' })) {
        if (!file.startsWith('past-') || !caches.some((pattern) => pattern.test(file))) continue;
        rmSync(join(dir, file));
        if (EPOCH_CACHE.test(file)) this.withoutEpochs.add(file.replace(/-\d+[./].*/, ''));
      }
    this.#launch(id, clockMs);
    await this.#untilWhole();
    return `node ${id}: ${signal}, removed [${caches.join(' ')}], clock ${clockMs / 1000} s`;
  }

  /** Returns the lines for each node's file. */
  async #installTier(version: string): Promise<string> {
    const classes = join(this.nodes.dir, 'tier-classes');
    const folder = join(this.nodes.dir, 'tier');
    mkdirSync(folder);
    const source = join(import.meta.dirname, 'SharedFolderTier.java');
    execFileSync('javac', ['-proc:none', '-cp', await kafkaClassPath(version), '-d', classes, source]);
    return `remote.log.storage.system.enable=true
remote.log.storage.manager.class.name=SharedFolderTier
remote.log.storage.manager.class.path=${classes}
rsm.config.folder=${folder}
remote.log.metadata.manager.listener.name=PLAINTEXT
rlmm.config.remote.log.metadata.topic.num.partitions=1
remote.log.manager.task.interval.ms=500
`;
  }

  #launch(id: number, clockMs: number): void {
    const preload = `--require ${join(import.meta.dirname, 'wrong-clock.cjs')}`;
    this.nodes.launchQuorate(id, { KAFKA_HOME: this.#home, NODE_OPTIONS: preload, WRONG_CLOCK_MS: String(clockMs) });
  }

  async #untilWhole(): Promise<void> {
    await this.untilReady();
    const isWhole = async (): Promise<boolean> =>
      (await this.topics('describe', '--under-replicated-partitions')).trim() === '';
    await until(isWhole, 'all replicas to be in sync', STEP_MS);
  }
}
