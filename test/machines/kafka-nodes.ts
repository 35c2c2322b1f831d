/** A Kafka cluster on the machines: three nodes that are broker and controller in one, run by Quorate or by Kafka. */
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { KAFKA_VERSION } from '../../src/node/broker/kafka-release.ts';
import { QUORATE } from '../e2e/program.ts';
import { until } from '../e2e/until.ts';
import { installKafka, startScriptIn } from '../kafka/real/kafka-home.ts';
import { SecuredListener } from '../kafka/real/secured-listener.ts';
import { addressOf, NODE_IDS, type NodeId } from './addresses.ts';
import { Machines } from './machines.ts';
import { LISTENER_PORTS, LISTENERS, nodeProperties } from './node-properties.ts';
import { AS_BROKER, refuseProbes } from './probe-firewall.ts';

const run = promisify(execFile);
const CLUSTER_ID = 'bWFjaGluZXMtY2x1c3Rlcg';
const JVM = ['-Xmx384m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Dorg.slf4j.simpleLogger.showDateTime=true'];
const START_TIMEOUT_MS = 240_000;
const TAIL_LINES = 15;
const TAIL_COLUMNS = 300;

export interface NodeOptions {
  /** `quorate`: each machine runs `quorate server`. `kafka`: it runs Kafka alone. */
  readonly controllers: 'quorate' | 'kafka';
  /** The release of Kafka. Default: the newest. */
  readonly release?: string;
  /** More lines for each server.properties, as `key=value`. */
  readonly settings?: readonly string[];
  /** All listeners use SASL over TLS, and the nodes have an authorizer. */
  readonly isSecured?: boolean;
  /** From the start, a firewall drops the other nodes' probes of one broker. */
  readonly refusesProbes?: boolean;
}

export class KafkaNodes {
  readonly machines: Machines;
  /** The brokers' addresses. Only processes on the machines can reach them. */
  readonly bootstrap: string = NODE_IDS.map((node) => `${addressOf(node)}:${LISTENER_PORTS.CLIENTS}`).join();
  /** A .properties file with which Kafka's clients and tools can connect. */
  readonly clientFile: string;
  readonly #home: string;

  /** Creates the machines, formats the nodes, and waits until every broker serves. */
  static async start(options: NodeOptions): Promise<KafkaNodes> {
    const nodes = new KafkaNodes(Machines.create());
    try {
      await nodes.#writeFiles(options);
      await Promise.all(NODE_IDS.map((node) => nodes.#format(node, options)));
      if (options.refusesProbes) refuseProbes(nodes.machines);
      for (const node of NODE_IDS) nodes.#startNode(node, options);
      await nodes.#untilServing();
      return nodes;
    } catch (thrown) {
      nodes.destroy();
      throw thrown;
    }
  }

  private constructor(machines: Machines) {
    this.machines = machines;
    this.clientFile = join(machines.dir, 'client.properties');
    this.#home = join(machines.dir, 'kafka');
  }

  /** The node's server.properties. */
  file(node: NodeId): string {
    return join(this.machines.dir, `server-${node}.properties`);
  }

  /** The last lines of each node's log, for an error message. */
  logTails(): string {
    return NODE_IDS.flatMap((node) => {
      const lines = this.machines.log(node).trimEnd().split('\n').slice(-TAIL_LINES);
      return [`node ${node}:`, ...lines.map((line) => line.slice(0, TAIL_COLUMNS))];
    }).join('\n');
  }

  destroy(): void {
    this.machines.destroy();
  }

  async #writeFiles(options: NodeOptions): Promise<void> {
    const { release = KAFKA_VERSION, settings = [], isSecured = false, refusesProbes = false } = options;
    await installKafka(this.#home, release, JVM, refusesProbes ? AS_BROKER : []);
    const secured = isSecured ? await SecuredListener.create(this.machines.dir, NODE_IDS.map(addressOf)) : null;
    writeFileSync(this.clientFile, (secured?.clientLines('node') ?? []).join('\n'));
    const lines = [...(secured?.linesForAll(LISTENERS) ?? []), ...settings];
    for (const node of NODE_IDS)
      writeFileSync(this.file(node), nodeProperties(node, join(this.machines.diskOf(node), 'data'), lines));
  }

  async #format(node: NodeId, { controllers }: NodeOptions): Promise<void> {
    const kafkaTool = ['java', ...JVM, '-cp', join(this.#home, 'libs', '*'), 'kafka.tools.StorageTool'];
    const tool = controllers === 'quorate' ? [QUORATE, 'storage'] : kafkaTool;
    const [program = '', ...args] = [...this.machines.wrapper(node), ...tool];
    await run(program, [...args, 'format', '-t', CLUSTER_ID, '-c', this.file(node)], { env: this.#env });
  }

  #startNode(node: NodeId, { controllers }: NodeOptions): void {
    const server = controllers === 'quorate' ? [QUORATE, 'server'] : [startScriptIn(this.#home)];
    this.machines.start(node, [...server, this.file(node)], this.#env);
  }

  /** Quorate starts its broker with the same script, so both systems run the same JVM. */
  get #env(): NodeJS.ProcessEnv {
    return { ...process.env, KAFKA_HOME: this.#home };
  }

  async #untilServing(): Promise<void> {
    const { machines } = this;
    const hasServed = (node: NodeId): boolean => machines.log(node).includes('Kafka Server started');
    const haveStarted = (): boolean => NODE_IDS.every(hasServed);
    const ended = (): NodeId | undefined => NODE_IDS.find((node) => !machines.isRunning(node));
    try {
      await until(() => haveStarted() || ended() !== undefined, 'the brokers to start', START_TIMEOUT_MS);
      if (ended() !== undefined) throw new Error(`node ${ended()} has ended`);
    } catch (cause) {
      throw new Error(`the nodes did not start:\n${this.logTails()}`, { cause });
    }
  }
}
