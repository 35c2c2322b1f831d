/** Reads the system properties that Kafka's Java would get from its environment. */
import type { Environment } from '../../environment/placeholders.ts';

/** The variables from which a broker's Java gets options. Later ones override earlier ones. */
const JAVA_OPTIONS = [
  'JAVA_TOOL_OPTIONS',
  'JDK_JAVA_OPTIONS',
  'KAFKA_HEAP_OPTS',
  'KAFKA_JVM_PERFORMANCE_OPTS',
  'KAFKA_JMX_OPTS',
  'KAFKA_OPTS',
  '_JAVA_OPTIONS',
];

/** The system properties that `-Dname=value` sets. Like Kafka's scripts, it splits the variables at blanks. */
export function javaProperties(environment: Environment): ReadonlyMap<string, string> {
  const words = JAVA_OPTIONS.flatMap((variable) => (environment[variable] ?? '').split(/\s+/));
  return new Map(
    words.flatMap((word) => {
      const [, name, value = ''] = /^-D([^=]+)(?:=(.*))?$/.exec(word) ?? [];
      return name === undefined ? [] : [[name, value] as const];
    }),
  );
}
