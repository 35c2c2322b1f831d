/** The program that runs a Kafka broker: the release in KAFKA_HOME, or else the one that Quorate fetches. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { CliIo } from '../cli-io.ts';
import { usageError } from '../errors.ts';
import { javaProblem, javaProgram, KAFKA_VERSION, kafkaClassPath, kafkaProblem } from '../storage/kafka-release.ts';

/** The command that runs a broker with this .properties file, program first. */
export type BrokerCommand = (propertiesFile: string) => readonly string[];

/** The first release whose brokers know controller.quorum.bootstrap.servers. */
const OLDEST_RELEASE = [3, 9] as const;
/** Java's options in Kafka's own scripts, unless the environment has others. */
const HEAP = '-Xmx1G -Xms1G';
const PERFORMANCE = '-server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35';
const LOG = '-Dorg.slf4j.simpleLogger.defaultLogLevel=info';

/** Rejects with INVALID_ARGUMENT if something is missing on this machine. */
export async function kafkaProgram(io: CliIo): Promise<BrokerCommand> {
  const { KAFKA_HOME, KAFKA_HEAP_OPTS, KAFKA_JVM_PERFORMANCE_OPTS, KAFKA_OPTS } = process.env;
  const found = (KAFKA_HOME ? releaseProblem(KAFKA_HOME) : null) ?? javaProblem();
  if (found !== null) throw usageError(found);
  if (KAFKA_HOME) return (file) => [startScript(KAFKA_HOME), file];
  const problem = kafkaProblem();
  if (problem !== null) {
    const other = 'Or set KAFKA_HOME to the folder of a Kafka release';
    throw usageError(`${problem}. ${other}`);
  }
  const classPath = await kafkaClassPath(KAFKA_VERSION, () =>
    io.err(`fetching Kafka ${KAFKA_VERSION}, once (55 MB)\n`),
  );
  const flags = [KAFKA_HEAP_OPTS || HEAP, KAFKA_JVM_PERFORMANCE_OPTS || PERFORMANCE, LOG, KAFKA_OPTS ?? ''];
  const words = flags
    .join(' ')
    .split(/\s+/)
    .filter((word) => word !== '');
  return (file) => [javaProgram(), ...words, '-cp', classPath, 'kafka.Kafka', file];
}

function startScript(home: string): string {
  return join(home, 'bin', 'kafka-server-start.sh');
}

/** Why the release in a folder cannot be used; null: it can. */
export function releaseProblem(home: string): string | null {
  const todo = `Set KAFKA_HOME to the folder of a Kafka release, or unset it to let Quorate fetch ${KAFKA_VERSION}`;
  const libs = join(home, 'libs');
  if (!existsSync(startScript(home)) || !existsSync(libs))
    return `KAFKA_HOME is ${home}, which has no ${existsSync(libs) ? 'bin/kafka-server-start.sh' : 'libs'}. ${todo}`;
  const [, version = ''] = /kafka_[\d.]+-(\d+\.\d+\.\d+)[^/]*\.jar/.exec(readdirSync(libs).join('/')) ?? [];
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const [oldestMajor, oldestMinor] = OLDEST_RELEASE;
  if (major > oldestMajor || (major === oldestMajor && minor >= oldestMinor)) return null;
  const found = version === '' ? 'no Kafka release' : `Kafka ${version}`;
  return `KAFKA_HOME is ${home}, which has ${found}, but a broker must be ${OLDEST_RELEASE.join('.')} or newer. ${todo}`;
}
