/** Three of Kafka's own controllers, as processes. They keep their whole log and all their snapshots. */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, cpSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { javaProgram, kafkaClassPath } from '../../../../../src/jvm/kafka-release.ts';
import { metadataVersionName } from '../../../../../src/metadata/metadata-versions.ts';
import { freePorts } from '../../../../e2e/cluster.ts';
import { CLUSTER_ID, JVM, type RunPlan, VOTER_IDS, voterDirectory } from '../run-plan.ts';

/** Short, because a broker cannot register again before its session has ended. */
export const SESSION_MS = 1_000;
/** The principals that may do everything, whatever the random ACLs say. */
export const SUPER_USERS: readonly string[] = ['ANONYMOUS', 'alice', 'CN=größe'];
/** They print a stack trace for many odd values. */
const NOISY_LOGGERS = ['ControllerApis', 'DynamicBrokerConfig'];

export class Controllers {
  readonly #plan: RunPlan;
  readonly #classPath: string;
  readonly #ports: readonly number[];
  readonly #processes = new Map<number, ChildProcess>();

  static async format(plan: RunPlan): Promise<Controllers> {
    const controllers = new Controllers(plan, await kafkaClassPath(plan.release), await freePorts(VOTER_IDS.length));
    await controllers.#format();
    return controllers;
  }

  private constructor(plan: RunPlan, classPath: string, ports: readonly number[]) {
    this.#plan = plan;
    this.#classPath = classPath;
    this.#ports = ports;
  }

  addressOf(id: number): string {
    return `127.0.0.1:${this.#ports[VOTER_IDS.indexOf(id)]}`;
  }

  start(id: number): void {
    const output = openSync(this.#file(id, 'out'), 'a');
    const quiet = NOISY_LOGGERS.map((name) => `-Dorg.slf4j.simpleLogger.log.kafka.server.${name}=off`);
    const args = [...JVM, ...quiet, '-cp', this.#classPath, 'kafka.Kafka', this.#file(id, 'properties')];
    this.#processes.set(id, spawn(javaProgram(), args, { stdio: ['ignore', output, output] }));
    closeSync(output);
  }

  async stop(id: number, signal: NodeJS.Signals): Promise<void> {
    const child = this.#processes.get(id);
    this.#processes.delete(id);
    if (child === undefined || hasEnded(child)) return;
    child.kill(signal);
    await once(child, 'exit');
  }

  async killAll(): Promise<void> {
    await Promise.all(VOTER_IDS.map((id) => this.stop(id, 'SIGKILL')));
  }

  /** Throws if a controller has ended by itself. */
  checkRunning(): void {
    for (const [id, child] of this.#processes) {
      if (!hasEnded(child)) continue;
      throw new Error(
        `Kafka's controller ${id} has ended:\n${readFileSync(this.#file(id, 'out'), 'utf8').slice(-4000)}`,
      );
    }
  }

  /** Kafka's tool formats the first directory. The others differ from it only in their ids. */
  async #format(): Promise<void> {
    const { firstLevel, hasDynamicVoters } = this.#plan;
    for (const id of VOTER_IDS) writeFileSync(this.#file(id, 'properties'), this.#properties(id).join('\n'));
    const voters = VOTER_IDS.map((id) => `${id}@${this.addressOf(id)}:${directoryIdOf(id)}`);
    await promisify(execFile)(javaProgram(), [
      ...[...JVM, '-cp', this.#classPath, 'kafka.tools.StorageTool', 'format', '-t', CLUSTER_ID],
      ...['-c', this.#file(1, 'properties'), '--release-version', metadataVersionName(firstLevel)],
      ...(hasDynamicVoters ? ['--initial-controllers', voters.join()] : []),
    ]);
    for (const id of VOTER_IDS.slice(1)) {
      const directory = voterDirectory(this.#plan, id);
      cpSync(voterDirectory(this.#plan, 1), directory, { recursive: true });
      const identity = ['version=1', `cluster.id=${CLUSTER_ID}`, `node.id=${id}`, `directory.id=${directoryIdOf(id)}`];
      writeFileSync(join(directory, 'meta.properties'), identity.join('\n'));
    }
  }

  #properties(id: number): readonly string[] {
    const superUsers = SUPER_USERS.map((name) => `User:${name}`).join(';');
    return [
      'process.roles=controller',
      `node.id=${id}`,
      `listeners=CONTROLLER://${this.addressOf(id)}`,
      'controller.listener.names=CONTROLLER',
      this.#plan.hasDynamicVoters
        ? `controller.quorum.bootstrap.servers=${VOTER_IDS.map((voter) => this.addressOf(voter)).join()}`
        : `controller.quorum.voters=${VOTER_IDS.map((voter) => `${voter}@${this.addressOf(voter)}`).join()}`,
      `log.dirs=${voterDirectory(this.#plan, id)}`,
      'controller.quorum.append.linger.ms=3',
      `broker.session.timeout.ms=${SESSION_MS}`,
      `broker.heartbeat.interval.ms=${SESSION_MS / 2}`,
      // Each voter takes its snapshots at other offsets.
      `metadata.log.max.record.bytes.between.snapshots=${40_000 + 25_000 * id}`,
      'metadata.log.segment.ms=10000',
      `metadata.max.retention.bytes=${2 ** 40}`,
      'leader.imbalance.check.interval.seconds=3',
      'unclean.leader.election.interval.ms=2000',
      'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
      `super.users=${superUsers.replace(/[^ -~]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)}`,
      'delegation.token.secret.key=secret-of-a-test',
      'delegation.token.expiry.check.interval.ms=2000',
    ];
  }

  #file(id: number, extension: string): string {
    return `${voterDirectory(this.#plan, id)}.${extension}`;
  }
}

function directoryIdOf(id: number): string {
  return `directory-of-voter-${id}-A`;
}

function hasEnded(child: ChildProcess): boolean {
  return child.exitCode !== null || child.signalCode !== null;
}
