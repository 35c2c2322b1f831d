/** Reads the system properties that Kafka's Java would get from its environment. */
import { QuorateError, systemCodeOf } from '../../../base/error.ts';
import { readUserFile } from '../../../base/io/user-file.ts';
import { optionsIn } from '../../../jvm/java-options.ts';
import type { Environment } from '../../environment/placeholders.ts';

/** The variables from which a broker's Java gets options. Later ones override earlier ones. */
const JAVA_OPTIONS = [
  'JAVA_TOOL_OPTIONS',
  'JDK_JAVA_OPTIONS',
  'KAFKA_HEAP_OPTS',
  'KAFKA_JVM_PERFORMANCE_OPTS',
  'KAFKA_GC_LOG_OPTS',
  'KAFKA_JMX_OPTS',
  'KAFKA_LOG4J_OPTS',
  'KAFKA_OPTS',
  'EXTRA_ARGS',
  '_JAVA_OPTIONS',
];

export function javaProperties(environment: Environment): ReadonlyMap<string, string> {
  return propertiesIn(optionsIn(environment, JAVA_OPTIONS));
}

/** The system properties that `-Dname=value` sets. */
export function propertiesIn(options: readonly string[]): ReadonlyMap<string, string> {
  return new Map(
    options.flatMap(withArgumentFile).flatMap((option) => {
      const [, name, value = ''] = /^-D([^=]+)(?:=(.*))?$/.exec(option) ?? [];
      return name === undefined ? [] : [[name, value] as const];
    }),
  );
}

/** Java replaces the option `@file` with the options in that file. It does not start if it cannot read them. */
function withArgumentFile(option: string): readonly string[] {
  if (!/^@[^@]/.test(option)) return [option];
  try {
    const text = readUserFile(option.slice(1), 'config').toString();
    const words = text.match(/#.*|(?:"[^"\n]*"|'[^'\n]*'|[^\s#])+/g) ?? [];
    return words.filter((word) => !word.startsWith('#')).map((word) => word.replace(/(["'])(.*?)\1/g, '$2'));
  } catch (thrown) {
    // Java would obey a file that is too large for Quorate, so it must not be ignored.
    if (thrown instanceof QuorateError || systemCodeOf(thrown) === null) throw thrown;
    return [];
  }
}
