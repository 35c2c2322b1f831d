/** Converts the variables of Kafka's start scripts and container images to options for Java. */
import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';

type Environment = Readonly<NodeJS.ProcessEnv>;

/** The defaults of Kafka's scripts. */
const HEAP = '-Xmx1G -Xms1G';
const PERFORMANCE =
  '-server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:+ExplicitGCInvokesConcurrent -XX:MaxInlineLevel=15 -Djava.awt.headless=true';
const JMX = '-Dcom.sun.management.jmxremote';
const DEBUG_PORT = '5005';

const LOG4J2_FILE = '-Dlog4j2.configurationFile=';
/** Written beside the broker's .properties file. */
const LEVELS_FILE = 'broker-log4j2.properties';

/** Every JVM takes options from these variables. */
export const IMPLICIT_OPTIONS: readonly string[] = ['JAVA_TOOL_OPTIONS', 'JDK_JAVA_OPTIONS', '_JAVA_OPTIONS'];

/** For a JVM beside the broker, which must not take the broker's JMX port or its garbage collector. */
export function withoutImplicitOptions(env: Environment): Environment {
  return Object.fromEntries(Object.entries(env).filter(([name]) => !IMPLICIT_OPTIONS.includes(name)));
}

/**
 * The same, but the options that `isKept` accepts stay in their variables. They may contain passwords, and every user
 * of the machine can read a command line.
 */
export function withImplicitOptions(env: Environment, isKept: (option: string) => boolean): Environment {
  const quoted = (option: string): string => (/[\s"']/.test(option) ? `"${option.replaceAll('"', `"'"'"`)}"` : option);
  const kept = IMPLICIT_OPTIONS.flatMap((name) => {
    const options = optionsIn(env, [name]).filter(isKept);
    return options.length === 0 ? [] : [[name, options.map(quoted).join(' ')] as const];
  });
  return { ...withoutImplicitOptions(env), ...Object.fromEntries(kept) };
}

/** Java prints the variables of {@link IMPLICIT_OPTIONS} when it starts, with their passwords. This removes them. */
export function withoutEchoedOptions(output: string): string {
  return output.replace(/^(NOTE: )?Picked up \w+_OPTIONS: .*\n?/gm, '');
}

/** Splits at blanks, as a shell does with a variable. */
export function words(text: string | undefined): readonly string[] {
  return (text ?? '').split(/\s+/).filter((word) => word !== '');
}

/** Memory, garbage collection and the debugger. */
export function runtimeOptions(env: Environment): readonly string[] {
  const suspend = env.DEBUG_SUSPEND_FLAG || 'n';
  const debug = `-agentlib:jdwp=transport=dt_socket,server=y,suspend=${suspend},address=${env.JAVA_DEBUG_PORT || DEBUG_PORT}`;
  return [
    env.KAFKA_HEAP_OPTS || HEAP,
    env.KAFKA_JVM_PERFORMANCE_OPTS || PERFORMANCE,
    env.KAFKA_GC_LOG_OPTS,
    env.KAFKA_DEBUG ? env.JAVA_DEBUG_OPTS || debug : '',
  ].flatMap(words);
}

/** The port at which the broker serves JMX; null: none. */
export function jmxPort({ KAFKA_JMX_PORT, JMX_PORT }: Environment): number | null {
  // Kubernetes sets such variables to tcp://… for a service with that name.
  const port = [KAFKA_JMX_PORT, JMX_PORT].find((text) => /^\d{1,5}$/.test(text ?? ''));
  return port === undefined ? null : Number(port);
}

export function jmxOptions(env: Environment): readonly string[] {
  const given = words(env.KAFKA_JMX_OPTS || `${JMX}=true ${JMX}.authenticate=false ${JMX}.ssl=false`);
  const port = jmxPort(env);
  if (port === null) return given;
  const host = env.KAFKA_JMX_HOSTNAME ? [`-Djava.rmi.server.hostname=${env.KAFKA_JMX_HOSTNAME}`] : [];
  return [
    ...given,
    ...(env.KAFKA_JMX_PORT === String(port) ? [...host, `${JMX}.local.only=false`] : []),
    `${JMX}.port=${port}`,
    // Otherwise clients are sent to a second, random port, which firewalls block.
    ...(given.some((word) => word.startsWith(`${JMX}.rmi.port=`)) ? [] : [`${JMX}.rmi.port=${port}`]),
  ];
}

export function hasLogLevels({ KAFKA_LOG4J_ROOT_LOGLEVEL, KAFKA_LOG4J_LOGGERS }: Environment): boolean {
  return Boolean(KAFKA_LOG4J_ROOT_LOGLEVEL || KAFKA_LOG4J_LOGGERS);
}

/** The entries of KAFKA_LOG4J_LOGGERS: `name=LEVEL,…`. */
function loggerLevels({ KAFKA_LOG4J_LOGGERS = '' }: Environment): readonly (readonly [string, string])[] {
  return KAFKA_LOG4J_LOGGERS.split(',').flatMap((entry) => {
    const [name, level] = entry.split('=').map((part) => part.trim());
    return name && level ? [[name, level] as const] : [];
  });
}

/** The log levels for the small logger of the fetched release. */
export function simpleLoggerOptions(env: Environment): readonly string[] {
  const known = (level: string): string =>
    ({ fatal: 'error', all: 'trace' })[level.toLowerCase()] ?? level.toLowerCase();
  return [
    `-Dorg.slf4j.simpleLogger.defaultLogLevel=${known(env.KAFKA_LOG4J_ROOT_LOGLEVEL || 'info')}`,
    ...loggerLevels(env).map(([name, level]) => `-Dorg.slf4j.simpleLogger.log.${name}=${known(level)}`),
  ];
}

/**
 * Writes the log levels into `dir`, and adds that file to the configuration in `options`: Log4j merges the two. Returns
 * `options` itself if the environment has no levels.
 */
export function log4jLevelOptions(env: Environment, options: readonly string[], dir: string): readonly string[] {
  if (!hasLogLevels(env)) return options;
  const root = env.KAFKA_LOG4J_ROOT_LOGLEVEL ? [`rootLogger.level=${env.KAFKA_LOG4J_ROOT_LOGLEVEL}`] : [];
  const loggers = loggerLevels(env).flatMap(([name, level], index) => [
    `logger.${index}.name=${name}`,
    `logger.${index}.level=${level}`,
  ]);
  const file = join(dir, LEVELS_FILE);
  writeFileSync(file, `${[...root, ...loggers].join('\n')}\n`);
  return options.map((option) => (option.startsWith(LOG4J2_FILE) ? `${option},${file}` : option));
}

/**
 * Java reads quotes in its own variables. Kafka's scripts split theirs at every blank. An option such as `--add-opens`
 * and the word after it become one option.
 */
export function optionsIn(env: Environment, variables: readonly string[]): readonly string[] {
  const unquoted = (text = ''): readonly string[] =>
    (text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) => word.replace(/(["'])(.*?)\1/g, '$2'));
  const all = variables.flatMap((name) => (IMPLICIT_OPTIONS.includes(name) ? unquoted : words)(env[name]));
  const hasValue = (at: number): boolean => /^--add-\w+$/.test(all[at] ?? '') && at + 1 < all.length;
  return all.flatMap((word, at) => {
    if (hasValue(at - 1)) return [];
    return hasValue(at) ? `${word}=${all[at + 1]}` : word;
  });
}

/** Plug-ins in CLASSPATH come first, as with Kafka's scripts. */
export function withOwnClasses({ CLASSPATH }: Environment, ...classPath: readonly string[]): string {
  return [CLASSPATH, ...classPath].filter(Boolean).join(delimiter);
}
