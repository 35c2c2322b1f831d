/** The command that runs the JVM of the plug-ins. */

import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageFile } from '../base/package-files.ts';
import { rejectOnWindows } from '../base/platform.ts';
import { IMPLICIT_OPTIONS, optionsIn, withImplicitOptions, withOwnClasses, words } from './java-options.ts';
import { javaProgram, librariesIn, releaseLibraries } from './kafka-release.ts';

export interface HostCommand {
  readonly words: readonly [program: string, ...args: string[]];
  readonly env: Readonly<NodeJS.ProcessEnv>;
}

/** For a quick start and little memory. `java/host/Host.java` decides whether a lack of memory ends the JVM. */
const SMALL = '-Xms8m -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1';
/** Plug-ins need system properties, such as the files of JAAS and Kerberos. */
const INHERITED = /^(-D(?!com\.sun\.management|log4j)|--add-\w+=)/;

export function hostCommand(env: Readonly<NodeJS.ProcessEnv>, moreOptions: readonly string[] = []): HostCommand {
  rejectOnWindows('a controller with a Java plug-in');
  const classPath = [librariesIn(releaseLibraries(env)), join(fileURLToPath(packageFile('bin')), '*')];
  const implicit = optionsIn(env, IMPLICIT_OPTIONS);
  const isKept = (option: string): boolean => INHERITED.test(option) || moreOptions.includes(option);
  const keyOf = (option: string): string | undefined => option.split('=', 1)[0];
  const implicitKeys = implicit.filter(isKept).map(keyOf);
  return {
    words: [
      javaProgram(),
      ...words(SMALL),
      ...loggingOptions().filter((option) => !implicitKeys.includes(keyOf(option))),
      ...optionsIn(env, ['KAFKA_JVM_PERFORMANCE_OPTS', 'KAFKA_OPTS']).filter((option) => INHERITED.test(option)),
      ...moreOptions.filter((option) => !implicit.includes(option)),
      ...words(env.PLUGIN_JVM_OPTS),
      ...['-cp', withOwnClasses(env, ...classPath), 'quorate.Host'],
    ],
    env: withImplicitOptions(env, isKept),
  };
}

/**
 * As on Kafka, plug-ins log at INFO, whichever of three loggers the release has. The user's file for Log4j is not used,
 * because two JVMs would write and roll the same logs.
 */
function loggingOptions(): readonly string[] {
  return [
    '-Dorg.slf4j.simpleLogger.defaultLogLevel=info',
    '-Dorg.apache.logging.log4j.level=INFO',
    `-Dlog4j.configuration=${packageFile('bin/plugin-log4j.properties')}`,
  ];
}
