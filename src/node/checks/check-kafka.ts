/** Checks what a Kafka broker needs on this machine: Java, a release, and settings which that release accepts. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { caught, QuorateError } from '../../base/error.ts';
import type { Host } from '../../base/host.ts';
import type { Environment } from '../../config/environment/placeholders.ts';
import { checkWritable } from '../../directories/format-node.ts';
import { hasLogLevels, withOwnClasses } from '../../jvm/java-options.ts';
import {
  isFetched,
  javaProblem,
  javaProgram,
  KAFKA_VERSION,
  mavenProblem,
  releaseIn,
} from '../../jvm/kafka-release.ts';
import { BROKER_PROPERTIES } from '../../migration/adoption/node-layout.ts';
import { memoryLimit } from '../../net/budget/process-limits.ts';
import type { NodeBroker } from '../configured-node.ts';
import { releaseClassPath, releaseProblem } from '../supervisor/broker/kafka-program.ts';
import { hideSecrets } from '../supervisor/description/hide-secrets.ts';
import { brokerFileWithoutSecrets, brokerSettings } from '../supervisor/description/node-settings.ts';
import { type Finding, ok, problem, warning } from './doctor-finding.ts';
import { heapProblem } from './heap-size.ts';
import { isProperty, optionsProblem, runJava } from './java-trial.ts';
import type { CheckRules } from './purposes.ts';

/** Releases before 4.0 still run on this Java. */
const OLDEST_JAVA_OF_3 = 8;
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
  const isStart = rules.starts && !rules.isRestart;
  // At a start, the broker's own JVM says what is wrong.
  const badOptions = isStart ? null : await optionsProblem(env);
  if (badOptions !== null) return [problem('java', badOptions)];
  if (!KAFKA_HOME && !isFetched() && !rules.fetchesKafka) {
    const what = `Kafka ${version} will be fetched at the first start, so the broker's settings were not checked`;
    return [java, warning('kafka', `${what}. To use a release that you have, set KAFKA_HOME`)];
  }
  const classPath = withOwnClasses(env, await releaseClassPath(io, env));
  return [
    java,
    ok('kafka', `the broker is Kafka ${version}${KAFKA_HOME ? ` in ${KAFKA_HOME}` : ''}`),
    ...(KAFKA_HOME ? checkScript(KAFKA_HOME, version, env) : []),
    // A rolling restart has checked the settings before it stopped the node.
    ...(isStart && (env.QUORATE_RESTARTED !== undefined || hasStartedWith(broker))
      ? []
      : [await checkSettings(broker, classPath, env, rules)]),
  ];
}

export function checkHeap({ hasController }: NodeBroker, env: Environment): readonly Finding[] {
  const tooLarge = heapProblem(env, memoryLimit(), hasController);
  return tooLarge === null ? [] : [warning('java', tooLarge)];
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

/** Whether the last start had the same settings, secrets aside. Then a restart does not wait for a second JVM. */
function hasStartedWith({ dirs: [dir], properties }: NodeBroker): boolean {
  try {
    return readFileSync(join(dir, BROKER_PROPERTIES), 'utf8').startsWith(brokerFileWithoutSecrets(properties));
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
  const tool = [...SMALL_JAVA, '-cp', classPath, 'kafka.tools.StorageTool', 'info', '-c', '/dev/stdin'];
  // Providers of values may need system properties.
  const { exitCode, stdout, stderr: output } = await runJava(tool, env, broker.properties, isProperty);
  // The result of a restart's check leaves this machine.
  const shown = (text = ''): string =>
    rules.isRestart ? hideSecrets(text, brokerSettings(broker.properties, env).secrets) : text;
  const [, exception] = /^Exception in thread "main" (.*)$/m.exec(output) ?? [];
  if (exception !== undefined && output.includes('at kafka.server.KafkaConfig')) {
    const message = exception.replace(/^[\w.$]+: (requirement failed: )?/, '');
    const key = /for configuration (\S+):/.exec(message)?.[1] ?? null;
    return problem('settings', broker.problemLine(key, `Kafka rejects it: ${shown(message)}`));
  }
  // The tool ends with 1 if a directory is not formatted, but so does a JVM that has never run it.
  if (exitCode === 0 || /^Found (problem|log director)/m.test(stdout))
    return ok('settings', "Kafka accepts the broker's settings");
  const [firstLine] = `${output}${stdout}`.trim().split('\n', 1);
  const why = exitCode === null ? "Kafka's storage tool did not finish" : shown(exception ?? firstLine);
  if (rules.isRestart) return problem('kafka', `Kafka does not run (${why}): check Java and KAFKA_HOME`);
  return warning('settings', `the broker's settings were not checked: ${why}`);
}
