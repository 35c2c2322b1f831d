/** Checks what a Kafka broker needs on this machine: Java, a release, and settings which that release accepts. */

import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { caught, QuorateError } from '../../base/error.ts';
import type { Host } from '../../base/host.ts';
import type { Environment } from '../../config/environment/placeholders.ts';
import { checkWritable } from '../../directories/format-node.ts';
import { BROKER_PROPERTIES } from '../../migration/adoption/node-layout.ts';
import { hasLogLevels, words } from '../broker/java-options.ts';
import { releaseClassPath, releaseProblem, withOwnClasses } from '../broker/kafka-program.ts';
import {
  isFetched,
  javaProblem,
  javaProgram,
  KAFKA_VERSION,
  mavenProblem,
  releaseIn,
} from '../broker/kafka-release.ts';
import type { NodeBroker } from '../configured-node.ts';
import { type Finding, ok, problem, warning } from './doctor-finding.ts';
import type { CheckRules } from './purposes.ts';

/** Releases before 4.0 still run on this Java. */
const OLDEST_JAVA_OF_3 = 8;
const SETTINGS_TIMEOUT_MS = 120_000;
/** For a quick start and little memory. */
const SMALL_JAVA = ['-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];

export async function checkKafka(
  io: Pick<Host, 'err'>,
  broker: NodeBroker,
  env: Environment,
  rules: CheckRules,
): Promise<readonly Finding[]> {
  const { KAFKA_HOME } = env;
  const installProblem = KAFKA_HOME ? releaseProblem(KAFKA_HOME) : mavenProblem();
  const version = KAFKA_HOME ? (releaseIn(KAFKA_HOME) ?? '') : KAFKA_VERSION;
  const noJava = version.startsWith('3.') ? javaProblem(OLDEST_JAVA_OF_3) : javaProblem();
  const java = noJava === null ? ok('java', `${javaProgram()} is new enough`) : problem('java', noJava);
  if (installProblem !== null)
    return [
      java,
      problem(
        'kafka',
        KAFKA_HOME ? installProblem : `${installProblem}. Or set KAFKA_HOME to the folder of a Kafka release`,
      ),
    ];
  if (noJava !== null) return [java];
  if (!KAFKA_HOME && !isFetched() && !rules.fetchesKafka) {
    const what = `Kafka ${version} will be fetched at the first start, so the broker's settings were not checked`;
    return [java, warning('kafka', `${what}. To use a release that you have, set KAFKA_HOME`)];
  }
  const classPath = withOwnClasses(env, await releaseClassPath(io, env));
  return [
    java,
    ok('kafka', `the broker is Kafka ${version}${KAFKA_HOME ? ` in ${KAFKA_HOME}` : ''}`),
    ...(KAFKA_HOME ? checkScript(KAFKA_HOME, version, env) : []),
    ...(rules.starts && !rules.isRestart && hasStartedWith(broker)
      ? []
      : [await checkSettings(broker, classPath, env, rules)]),
  ];
}

function checkScript(home: string, version: string, env: Environment): readonly Finding[] {
  const findings: Finding[] = [];
  const logDir = env.LOG_DIR || join(home, 'logs');
  const logsCollections = !env.KAFKA_GC_LOG_OPTS && (env.EXTRA_ARGS?.includes('-loggc') ?? true);
  if (logsCollections && caught(() => checkWritable(logDir, 'write to')) instanceof QuorateError) {
    const what = `Java cannot write its garbage collection log in ${logDir}, and would not start`;
    findings.push(problem('kafka', `${what}: set LOG_DIR to a directory that this user can write to`));
  }
  if (version.startsWith('3.') && hasLogLevels(env)) {
    const what = `KAFKA_LOG4J_ROOT_LOGLEVEL and KAFKA_LOG4J_LOGGERS are ignored with Kafka ${version}`;
    findings.push(warning('kafka', `${what}: set the levels in its log4j.properties`));
  }
  return findings;
}

/** Whether the last start had the same settings. Then a restart does not wait for a second Java process. */
function hasStartedWith({ dirs: [dir], properties }: NodeBroker): boolean {
  try {
    return readFileSync(join(dir, BROKER_PROPERTIES)).subarray(0, properties.length).equals(properties);
  } catch {
    // The settings are checked instead.
    return false;
  }
}

/** Lets Kafka's storage tool load the broker's file, which it does exactly like the broker. */
async function checkSettings(
  broker: NodeBroker,
  classPath: string,
  env: Environment,
  rules: CheckRules,
): Promise<Finding> {
  // Providers of values may need system properties. Agents and JMX would take the ports of a running broker.
  const properties = words(env.KAFKA_OPTS).filter((word) => /^-D(?!com\.sun\.management)/.test(word));
  const tool = [javaProgram(), ...SMALL_JAVA, ...properties, '-cp', classPath, 'kafka.tools.StorageTool'];
  const { output, hasEnded } = await runWithInput([...tool, 'info', '-c', '/dev/stdin'], broker.properties);
  const [, exception] = /^Exception in thread "main" (.*)$/m.exec(output) ?? [];
  if (exception !== undefined && output.includes('at kafka.server.KafkaConfig')) {
    const message = exception.replace(/^[\w.$]+: (requirement failed: )?/, '');
    const key = /for configuration (\S+):/.exec(message)?.[1] ?? null;
    return problem('settings', broker.problemLine(key, `Kafka rejects it: ${message}`));
  }
  if (hasEnded && exception === undefined && !output.startsWith('Error'))
    return ok('settings', "Kafka accepts the broker's settings");
  const why = hasEnded ? (exception ?? output.split('\n', 1)[0]) : "Kafka's storage tool did not finish";
  if (rules.isRestart) return problem('kafka', `Kafka does not run (${why}): check Java and KAFKA_HOME`);
  return warning('settings', `the broker's settings were not checked: ${why}`);
}

/** Returns standard error. The input has passwords, so it is not put into a file. */
function runWithInput(command: readonly string[], input: Uint8Array): Promise<{ output: string; hasEnded: boolean }> {
  return new Promise((resolve) => {
    // Node gives its children sockets, which cannot be opened as /dev/stdin. `cat` puts a pipe in between.
    const args = ['-c', 'cat | "$@"', 'sh', ...command];
    const child = execFile('sh', args, { timeout: SETTINGS_TIMEOUT_MS }, (error, _stdout, output) =>
      resolve({ output, hasEnded: error === null || (typeof error.code === 'number' && error.code < 126) }),
    );
    // If Java ends before it has read the input, its output says why.
    child.stdin?.on('error', () => undefined).end(input);
  });
}
