/** Shows the controller's metrics in the JVM of the node's broker, through `java/metrics/MetricsAgent.java`. */
import { existsSync } from 'node:fs';
import type { Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import type { Host } from '../../../base/host.ts';
import { packageFile } from '../../../base/package-files.ts';
import type { NodeConfig } from '../../../config/config.ts';
import type { Environment } from '../../../config/environment/placeholders.ts';
import type { MBeanHost, MBeanUpdate } from '../../../server/metrics/mbean-feed.ts';
import { tryAgent } from '../../checks/java-trial.ts';
import { withJavaOption } from '../broker/kafka-program.ts';
import { hasStrimziExporter } from './monitoring-setup.ts';

const JAR = fileURLToPath(packageFile('bin/metrics.jar'));
const OPTION = `-javaagent:${JAR}`;

export class BrokerAgent implements MBeanHost {
  readonly isBroker = true;
  /** To the broker's latest process. */
  channel: Writable | null = null;
  readonly #hasStrimziExporter: boolean;

  /** null: the broker must start without the agent. */
  static async prepare(io: Pick<Host, 'err'>, config: NodeConfig, env: Environment): Promise<BrokerAgent | null> {
    if (env.BROKER_METRICS_AGENT === 'false') return null;
    const problem = await agentProblem();
    if (problem === null) return new BrokerAgent(config, env);
    io.err(`warning: JMX lacks the controller's metrics, because ${problem}\n`);
    return null;
  }

  private constructor(config: NodeConfig, env: Environment) {
    this.#hasStrimziExporter = hasStrimziExporter(config, env);
  }

  addTo(command: readonly string[]): readonly string[] {
    // An older release may have replaced the installation since the node started.
    return existsSync(JAR) ? withJavaOption(OPTION, command) : command;
  }

  servesStrimziNames(): boolean {
    return this.#hasStrimziExporter && this.canSend();
  }

  canSend(): boolean {
    return this.channel?.writable === true && this.channel.writableLength === 0;
  }

  send(update: MBeanUpdate): void {
    this.channel?.write(`${JSON.stringify(update)}\n`);
  }
}

async function agentProblem(): Promise<string | null> {
  if (/["=]/.test(JAR)) return `Java's options cannot name ${JAR}: install Quorate in a path without quotes and "="`;
  const error = await tryAgent(OPTION);
  if (error === null) return null;
  return `Java cannot load ${JAR} (${error}): use a Java with the module java.instrument, or install Quorate again`;
}
