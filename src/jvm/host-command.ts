/** The command that runs the JVM of the plug-ins. */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageFile } from '../base/package-files.ts';
import { IMPLICIT_OPTIONS, optionsIn, withOwnClasses, words } from './java-options.ts';
import { javaProgram, releaseLibraries } from './kafka-release.ts';

/** For a quick start and little memory. */
const SMALL = '-Xms8m -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+ExitOnOutOfMemoryError';
/** The user's file for Log4j would make two JVMs write and roll the same logs. */
const LOGGING = ['-Dorg.slf4j.simpleLogger.defaultLogLevel=warn', '-Dorg.apache.logging.log4j.level=WARN'];
/** Plug-ins need system properties, such as the files of JAAS and Kerberos. */
const INHERITED = /^(-D(?!com\.sun\.management|log4j)|--add-\w+=)/;

export function hostCommand(
  env: Readonly<NodeJS.ProcessEnv>,
  moreOptions: readonly string[] = [],
): readonly [string, ...string[]] {
  const classPath = [releaseLibraries(env), fileURLToPath(packageFile('bin'))].map((folder) => join(folder, '*'));
  const given = optionsIn(env, [...IMPLICIT_OPTIONS, 'KAFKA_JVM_PERFORMANCE_OPTS', 'KAFKA_OPTS']).map(
    (option, at, all) => (/^--add-\w+$/.test(option) ? `${option}=${all[at + 1]}` : option),
  );
  return [
    javaProgram(),
    ...words(SMALL),
    ...LOGGING,
    ...given.filter((option) => INHERITED.test(option)),
    ...moreOptions,
    ...words(env.PLUGIN_JVM_OPTS),
    ...['-cp', withOwnClasses(env, ...classPath), 'quorate.Host'],
  ];
}
