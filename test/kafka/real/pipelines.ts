/**
 * Two pipelines through Kafka's unmodified programs. Connect reads each from a file, exactly once, and writes it to
 * another. In between, MirrorMaker copies the one, and Streams counts the words of the other. MirrorMaker knows the
 * cluster by two names, so that each failure hits both its source and its target.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { appendFileSync, closeSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { kafkaClassPath } from '../../../src/jvm/kafka-release.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { createTopic } from './kafka-client.ts';
import { type MigratingCluster, STEP_MS } from './migrating-cluster.ts';

const JVM = [
  '-Xmx256m',
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn',
];
/** Of the programs. They are often older than the brokers. */
const RELEASE = '4.3.1';
const ARTIFACTS = ['connect-mirror', 'connect-file', 'kafka-streams', 'kafka-tools'];
const CONNECT = 'org.apache.kafka.connect';
const INTERVAL_MS = 500;
const SOURCES = ['lines', 'words'] as const;
const SINKS = ['a.lines', 'counts'] as const;
/** These shorten the start of a worker. */
const SMALL = ['plugin.discovery=service_load', 'offset.storage.partitions=3', 'status.storage.partitions=3'];

export class Pipelines {
  readonly #cluster: MigratingCluster;
  readonly #programs = new Map<string, ChildProcess>();
  #url = '';
  #feeding: NodeJS.Timeout | undefined;
  #written = 0;
  #longestLag = 0;

  constructor(cluster: MigratingCluster) {
    this.#cluster = cluster;
  }

  /** How many lines have gone into each pipeline. */
  get written(): number {
    return this.#written;
  }

  get runningPrograms(): readonly string[] {
    return [...this.#programs].flatMap(([name, { exitCode, signalCode }]) =>
      (exitCode ?? signalCode) === null ? name : [],
    );
  }

  get logTails(): string {
    const tailOf = (name: string): string => readFileSync(this.#path(`${name}.log`), 'utf8').slice(-3_000);
    return [...this.#programs.keys()].map((name) => `${name}:\n${tailOf(name)}`).join('\n');
  }

  async start(): Promise<void> {
    const classPath = await kafkaClassPath(RELEASE, () => {}, ARTIFACTS);
    const { brokers } = this.#cluster;
    for (const topic of [...SOURCES, ...SINKS]) {
      writeFileSync(this.#path(topic), '');
      await createTopic(brokers.split(','), topic, 3, 3);
    }
    this.#url = `http://127.0.0.1:${(await freePorts(1))[0]}`;
    const wordCount = join(process.cwd(), 'test', 'kafka', 'real', 'WordCount.java');
    const exactlyOnce = ['processing.guarantee=exactly_once_v2', 'replication.factor=3'];
    this.#launch('connect', classPath, `${CONNECT}.cli.ConnectDistributed`, this.#writeWorkerFile());
    this.#launch('mirror', classPath, `${CONNECT}.mirror.MirrorMaker`, this.#writeMirrorFile());
    this.#launch('streams', classPath, wordCount, brokers, 'words', 'counts', this.#path('state'), ...exactlyOnce);
    await until(async () => (await fetch(`${this.#url}/health`)).ok, 'Connect to start', STEP_MS);
    for (const topic of SOURCES) await this.#addConnector(topic, 'Source', { topic });
    await this.#addConnector('a.lines', 'Sink', { topics: 'a.lines' });
    await this.#addConnector('counts', 'Sink', {
      topics: 'counts',
      'value.converter': `${CONNECT}.converters.LongConverter`,
    });
    this.#feed();
    this.#feeding = setInterval(() => this.#feed(), INTERVAL_MS);
  }

  /** Waits for all lines so far, and for `more`. Returns the longest time that a line took since the last call. */
  async untilThrough(more: number): Promise<number> {
    const wanted = this.#written + more;
    await until(() => this.#arrived() >= wanted, `line ${wanted} to pass both pipelines`, STEP_MS);
    const lagMs = this.#longestLag * INTERVAL_MS;
    this.#longestLag = 0;
    return lagMs;
  }

  numbersIn(sink: (typeof SINKS)[number]): readonly number[] {
    return readFileSync(this.#path(sink), 'utf8').split('\n').slice(0, -1).map(Number);
  }

  async taskStates(): Promise<readonly string[]> {
    const response = await fetch(`${this.#url}/connectors?expand=status`);
    const connectors: Record<string, { status: { tasks: { state: string }[] } }> = JSON.parse(await response.text());
    return Object.values(connectors).flatMap(({ status }) => status.tasks.map(({ state }) => state));
  }

  stopFeeding(): void {
    clearInterval(this.#feeding);
  }

  kill(): void {
    this.stopFeeding();
    for (const program of this.#programs.values()) program.kill('SIGKILL');
  }

  #feed(): void {
    this.#longestLag = Math.max(this.#longestLag, this.#written - this.#arrived());
    appendFileSync(this.#path('lines'), `${++this.#written}\n`);
    appendFileSync(this.#path('words'), 'word\n');
  }

  #arrived(): number {
    return Math.min(new Set(this.numbersIn('a.lines')).size, this.numbersIn('counts').at(-1) ?? 0);
  }

  #writeWorkerFile(): string {
    return this.#writeProperties('connect', [
      `bootstrap.servers=${this.#cluster.brokers}`,
      `listeners=${this.#url}`,
      'group.id=connect',
      'exactly.once.source.support=enabled',
      'consumer.isolation.level=read_committed',
      // The sinks flush their files this often.
      'offset.flush.interval.ms=1000',
      ...['key', 'value'].map((part) => `${part}.converter=${CONNECT}.storage.StringConverter`),
      ...['config', 'offset', 'status'].map((kind) => `${kind}.storage.topic=connect-${kind}`),
      ...SMALL,
    ]);
  }

  #writeMirrorFile(): string {
    return this.#writeProperties('mirror', [
      'clusters=a,b',
      ...['a', 'b'].map((name) => `${name}.bootstrap.servers=${this.#cluster.brokers}`),
      'a->b.enabled=true',
      'a->b.topics=lines',
      'a.consumer.isolation.level=read_committed',
      'emit.heartbeats.enabled=false',
      ...SMALL.map((line) => `b.${line}`),
    ]);
  }

  #writeProperties(name: string, lines: readonly string[]): string {
    const file = this.#path(`${name}.properties`);
    writeFileSync(file, lines.join('\n'));
    return file;
  }

  async #addConnector(name: string, kind: 'Source' | 'Sink', configs: Readonly<Record<string, string>>): Promise<void> {
    const all = { 'connector.class': `${CONNECT}.file.FileStream${kind}Connector`, file: this.#path(name), ...configs };
    const request = { method: 'PUT', headers: { 'content-type': 'application/json' }, body: JSON.stringify(all) };
    const response = await fetch(`${this.#url}/connectors/${name}/config`, request);
    if (!response.ok) throw new Error(`Connect rejects ${name}: ${await response.text()}`);
  }

  #launch(name: string, classPath: string, ...args: readonly string[]): void {
    const log = openSync(this.#path(`${name}.log`), 'a');
    this.#programs.set(name, spawn('java', [...JVM, '-cp', classPath, ...args], { stdio: ['ignore', log, log] }));
    closeSync(log);
  }

  #path(name: string): string {
    return join(this.#cluster.dir, name);
  }
}
