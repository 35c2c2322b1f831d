/** A release of Bitnami's chart whose pods are replaced by those of Quorate's chart, and by Bitnami's again. */
import { execFile, execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { must } from '../../../src/base/assert.ts';
import { kafkaClassPath } from '../../../src/jvm/kafka-release.ts';
import { until } from '../../e2e/until.ts';
import { type Container as ContainerSpec, type KubernetesObject, objectsIn } from '../../kubernetes/objects.ts';
import { variablesOf } from '../../kubernetes/pod.ts';
import type { Command } from '../../machines/command.ts';
import { Machines } from '../../machines/machines.ts';
import { Service } from '../../machines/service.ts';
import {
  BITNAMI_CLUSTER_ID,
  BITNAMI_KAFKA,
  BITNAMI_MOUNT,
  BITNAMI_NAMES,
  BITNAMI_USER,
  bitnamiClient,
  bitnamiFormat,
  bitnamiProperties,
  type Mechanism,
  type Quorum,
} from './bitnami-node.ts';
import { type Container, ENTRYPOINT, ORDINALS, type PodId, Pods } from './pods.ts';

const JVM = ['-Xmx320m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Dorg.slf4j.simpleLogger.showDateTime=true'];
const JAVA: Command = ['java', ...JVM, '-cp', '/opt/kafka/libs/*'];
/** As from the value `overrideConfiguration`. */
const OVERRIDES = [
  'log.cleaner.dedupe.buffer.size=2097152',
  'offsets.topic.num.partitions=3',
  'log.retention.hours=900',
];
const TIMEOUT_MS = 60_000;

type StatefulSet = KubernetesObject<'StatefulSet'>;

/** The StatefulSet of Quorate's chart with the values for Bitnami. `adopt`: the value `existing.adopt`. */
export function renderStatefulSet(adopt: 'rolling' | 'back' | ''): StatefulSet {
  const values = ['-f', 'deploy/helm/bitnami.yaml', '--set', `existing.adopt=${adopt}`];
  const text = execFileSync('helm', ['template', 'kafka', 'deploy/helm/quorate', ...values], { encoding: 'utf8' });
  return must(objectsIn(text, 'StatefulSet')[0], 'the chart has a StatefulSet');
}

export class BitnamiRelease {
  readonly bootstrap: string;
  readonly #machines: Machines;
  readonly #pods: Pods;
  readonly #quorum: Quorum;
  readonly #programs = new Map<PodId, Service>();

  /** Starts nothing. */
  static async create(quorum: Quorum): Promise<BitnamiRelease> {
    const libs = dirname(await kafkaClassPath(BITNAMI_KAFKA));
    return new BitnamiRelease(Machines.create(), libs, quorum);
  }

  private constructor(machines: Machines, libs: string, quorum: Quorum) {
    this.#machines = machines;
    this.#quorum = quorum;
    this.#write('bin/kafka-server-start.sh', ['#!/bin/sh', `exec '${JAVA.join("' '")}' kafka.Kafka "$@"`]);
    for (const pod of ORDINALS) this.#write(`files/server-${pod}`, [...bitnamiProperties(pod, quorum), ...OVERRIDES]);
    this.#write('secret/server.properties', [readFileSync(this.#path('files/server-0'), 'utf8')]);
    const image = { '/opt/kafka/libs': libs, '/opt/kafka/bin': this.#path('bin'), '/files': this.#path('files') };
    this.#pods = new Pods(machines, BITNAMI_NAMES, image);
    for (const pod of ORDINALS) this.#pods.giveVolumeTo(pod, BITNAMI_USER);
    this.bootstrap = ORDINALS.map((pod) => `${this.#pods.hostOf(pod)}:9092`).join();
  }

  /** Starts Bitnami's pod, and waits until its broker serves. */
  async startKafka(pod: number): Promise<void> {
    const file = `/files/server-${pod}`;
    const container = { user: BITNAMI_USER, mounts: { [BITNAMI_MOUNT]: this.#pods.volumeOf(pod) } };
    const format = [...JAVA, 'kafka.tools.StorageTool', ...bitnamiFormat(file, this.#quorum)];
    await this.#run(pod, { ...container, command: format });
    await this.#serve(pod, { ...container, command: [...JAVA, 'kafka.Kafka', file] });
  }

  /** Runs the init containers of a pod of Quorate's chart. */
  async initialize(pod: number, set: StatefulSet): Promise<void> {
    for (const spec of set.spec.template.spec.initContainers ?? [])
      await this.#run(pod, this.#container(pod, set, spec));
  }

  /** Starts a pod of Quorate's chart, and waits until its broker serves. */
  async startQuorate(pod: number, set: StatefulSet): Promise<void> {
    await this.initialize(pod, set);
    await this.#serve(pod, this.#container(pod, set, set.spec.template.spec.containers[0]));
  }

  /** Like `kubectl exec POD -- quorate …`. */
  quorateIn(pod: number, set: StatefulSet, ...args: Command): Promise<string> {
    return this.#run(pod, this.#container(pod, set, { ...set.spec.template.spec.containers[0], args }));
  }

  /** Runs `quorate adopt --status` in a pod of its own, which has only the copy of the file. */
  status(...flags: Command): Promise<string> {
    const command = [...ENTRYPOINT, 'adopt', '/files/server-0', '--status', '--accept-no-spare', 'all', ...flags];
    return this.#run('client', { command, user: 1000 });
  }

  /** Runs a tool of Kafka in the pod of the clients. The last flag takes the file with the login. */
  tool(mechanism: Mechanism, ...args: Command): Promise<string> {
    return this.#run('client', this.#client(mechanism, args));
  }

  /** Like {@link tool}, for one that runs until it is stopped. */
  startTool(mechanism: Mechanism, ...args: Command): void {
    this.#start('client', this.#client(mechanism, args));
  }

  /** Sends SIGTERM, and waits for the end. */
  async stop(pod: PodId): Promise<void> {
    const program = must(this.#programs.get(pod), 'the pod was started');
    process.kill(must(program.pid, `the program of pod ${pod} runs`), 'SIGTERM');
    await until(() => program.pid === null, `pod ${pod} to stop`, TIMEOUT_MS);
  }

  /** The output of the pod's programs, including earlier ones. */
  log(pod: PodId): string {
    return this.#programs.get(pod)?.log ?? '';
  }

  destroy(): void {
    for (const program of this.#programs.values()) program.kill();
    this.#machines.destroy();
  }

  #client(mechanism: Mechanism, args: Command): Container {
    this.#write(`files/${mechanism}`, [...bitnamiClient(mechanism), 'retries=1000000', 'enable.idempotence=true']);
    return { command: [...JAVA, ...args, `/files/${mechanism}`], user: 1000 };
  }

  /** Does what Kubernetes and the image `server` do with the description of a container. */
  #container(pod: number, set: StatefulSet, spec: ContainerSpec): Container {
    const place = { pod: this.#pods.nameOf(pod), namespace: 'default', clusterId: BITNAMI_CLUSTER_ID };
    const env = {
      KAFKA_HOME: '/opt/kafka',
      EXTRA_ARGS: '-name kafkaServer',
      LOG_DIR: '/tmp',
      ...variablesOf(spec, place),
    };
    const mounts: Record<string, string> = {};
    for (const { name, mountPath } of spec.volumeMounts ?? []) {
      if (name === 'data') mounts[mountPath] = this.#pods.volumeOf(pod);
      else if (name === 'config') mounts[mountPath] = this.#path('secret');
    }
    const command = [...ENTRYPOINT, ...(spec.args ?? ['server', '--format-if-empty'])];
    return { command, user: set.spec.template.spec.securityContext.runAsUser, env, mounts };
  }

  async #run(pod: PodId, container: Container): Promise<string> {
    const [program = '', ...args] = this.#pods.commandOf(pod, container);
    const options = { timeout: TIMEOUT_MS, maxBuffer: 2 ** 26 };
    const { stdout } = await promisify(execFile)(program, args, options).catch((thrown: Record<string, unknown>) => {
      throw new Error(`${container.command.join(' ')} ended with ${thrown.code}:\n${thrown.stdout}${thrown.stderr}`);
    });
    return stdout;
  }

  #start(pod: PodId, container: Container): Service {
    const program = new Service(this.#pods.commandOf(pod, container), process.env, this.#path(`pod-${pod}.log`));
    this.#programs.set(pod, program);
    return program;
  }

  async #serve(pod: number, container: Container): Promise<void> {
    const before = this.log(pod).length;
    const program = this.#start(pod, container);
    const hasStarted = (): boolean => program.log.includes('Kafka Server started', before);
    await until(() => hasStarted() || program.pid === null, `the broker of pod ${pod}`, TIMEOUT_MS);
    if (!hasStarted()) throw new Error(`pod ${pod} has ended:\n${program.log.slice(-3_000)}`);
  }

  #write(name: string, lines: readonly string[]): void {
    mkdirSync(dirname(this.#path(name)), { recursive: true });
    writeFileSync(this.#path(name), `${lines.join('\n')}\n`, { mode: 0o755 });
  }

  #path(name: string): string {
    return join(this.#machines.dir, name);
  }
}
