/** The directory of `quorate dev`, and the cluster.yaml that it contains. */
import { existsSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { usageError } from '../../base/common-errors.ts';
import type { Random } from '../../base/random.ts';
import { randomUuid } from '../../base/uuid.ts';
import type { Config } from '../../config/config.ts';
import { quorateAddresses } from '../../config/listeners.ts';
import { loadConfig, parseConfig } from '../../config/load-config.ts';

export interface DevOptions {
  readonly dir: string;
  /** undefined: the value in the directory's configuration, or else the default. */
  readonly controllers?: number | undefined;
  readonly brokers: number;
  readonly basePort?: number | undefined;
}

export const DEV_DEFAULTS = { dir: './data', controllers: 3, brokers: 3, basePort: 19091 } as const;
/** For Kafka's brokers. A cluster has either Kafka's or native brokers, and cannot change that. */
export const DEV_KAFKA_DIR = './data-kafka';
/** Greater than any controller id. */
const FIRST_BROKER_ID = 101;
const BROKER_PORT_DISTANCE = 100;

export interface DevLayout {
  /** Absolute path. */
  readonly dir: string;
  readonly configFile: string;
  /** The content of `configFile` if it is not written yet; null: it exists. */
  readonly newText: string | null;
  readonly config: Config;
  /** The address of each controller. */
  readonly bootstrap: readonly string[];
  /** The port of the first controller. */
  readonly basePort: number;
  readonly brokers: readonly DevBroker[];
  /** Path of the log file of a process. */
  logFile(name: string): string;
}

export interface DevBroker {
  readonly id: number;
  readonly port: number;
  /** The data directory; absolute path. */
  readonly dir: string;
}

/** Describes the directory as it is, or as `writeDevLayout` would create it. Writes nothing. */
export function planDevLayout(options: DevOptions, random: Random): DevLayout {
  const dir = resolve(options.dir);
  const configFile = join(dir, 'cluster.yaml');
  const newText = existsSync(configFile) ? null : clusterYaml(options, random);
  const { config } = newText === null ? loadConfig(configFile) : parseConfig(configFile, newText);
  const basePort = config.controllers[0]?.endpoints[0]?.port ?? DEV_DEFAULTS.basePort;
  checkFlag('--controllers', options.controllers, config.controllers.length, `${configFile} has`);
  checkFlag('--base-port', options.basePort, basePort, `${configFile} begins at`);
  return {
    dir,
    configFile,
    newText,
    config,
    bootstrap: config.controllers.flatMap(({ endpoints }) => quorateAddresses(endpoints)),
    basePort,
    brokers: Array.from({ length: options.brokers }, (_, index) => ({
      id: FIRST_BROKER_ID + index,
      port: basePort + BROKER_PORT_DISTANCE + index,
      dir: join(dir, `broker-${FIRST_BROKER_ID + index}`),
    })),
    logFile: (name) => join(dir, 'logs', `${name}.log`),
  };
}

/** Creates the directory, and on the first start its cluster.yaml. That file is written completely or not at all. */
export function writeDevLayout(layout: DevLayout): void {
  mkdirSync(join(layout.dir, 'logs'), { recursive: true });
  if (layout.newText === null) return;
  writeFileSync(`${layout.configFile}.tmp`, layout.newText, { flush: true });
  renameSync(`${layout.configFile}.tmp`, layout.configFile);
}

/** The voters and their addresses were fixed when the directory was formatted. Other values need another directory. */
function checkFlag(flag: string, given: number | undefined, fixed: number, where: string): void {
  if (given === undefined || given === fixed) return;
  throw usageError(`${flag} ${given}, but ${where} ${fixed}: remove the option, or use another --dir`);
}

function clusterYaml(options: DevOptions, random: Random): string {
  const basePort = options.basePort ?? DEV_DEFAULTS.basePort;
  const count = options.controllers ?? DEV_DEFAULTS.controllers;
  const replicationFactor = Math.max(1, Math.min(3, options.brokers));
  const lines = [
    '# Written by `quorate dev` on its first start; docs/settings.md has all other keys.',
    `clusterId: ${randomUuid(random)}`,
    'controllers:',
  ];
  for (let id = 1; id <= count; id++) {
    lines.push(
      `  - id: ${id}`,
      `    dir: controller-${id}`,
      `    listeners: { QUORATE: "127.0.0.1:${basePort + id - 1}" }`,
    );
  }
  lines.push(
    'defaults:',
    `  replicationFactor: ${replicationFactor}`,
    `  minInsyncReplicas: ${Math.max(1, replicationFactor - 1)}`,
  );
  return `${lines.join('\n')}\n`;
}
