/**
 * Reads values from a config provider that is a Java class. One short-lived JVM reads all that a file wants of it.
 * A process opens its file many times. It keeps the results, failures too, as Kafka keeps those of its start.
 */
import { callOnceSync } from '../../jvm/call-once.ts';
import { PluginError } from '../../jvm/plugin-error.ts';
import type { Environment, Filled } from '../environment/placeholders.ts';

/** The file that has a placeholder. */
export interface ProviderSource {
  /** Its properties as they are written. */
  readonly written: ReadonlyMap<string, { readonly value: string }>;
  readonly environment: Environment;
  /** False for values that a node can do without, and in a running controller, which must not wait for Java. */
  readonly mayStartJava: boolean;
}

type Properties = Readonly<Record<string, string>>;

/** By the provider's settings and the placeholder. */
const RESULTS = new Map<string, Filled>();

export function fromJavaProvider(alias: string, placeholder: string, source: ProviderSource): Filled {
  const prefix = `config.providers.${alias}.`;
  const written = [...source.written].map(([key, { value }]) => [key, value] as const);
  const settings = Object.fromEntries(written.filter(([key]) => key.startsWith(prefix)));
  const title = `the config provider ${settings[`${prefix}class`]}`;
  const keyOf = (each: string): string => JSON.stringify([settings, each]);
  if (source.mayStartJava && !RESULTS.has(keyOf(placeholder))) {
    const all = written.flatMap(([, value]) => value.match(/\$\{[^{}]*\}/g) ?? []);
    const wanted = all.filter((each) => each.startsWith(`\${${alias}:`));
    const properties = {
      'config.providers': alias,
      ...settings,
      ...Object.fromEntries(wanted.map((each) => [each, each])),
    };
    const resultOf = runProvider(title, properties, source.environment);
    for (const each of wanted) RESULTS.set(keyOf(each), resultOf(each));
  }
  const allowed = "Kafka's EnvVarConfigProvider, FileConfigProvider or DirectoryConfigProvider";
  return (
    RESULTS.get(keyOf(placeholder)) ?? {
      problem: `needs ${title}, which is started only for the controller's own keys; allowed: ${allowed}`,
    }
  );
}

/** The messages do not show the placeholder, because some providers have the encrypted secret in it. */
function runProvider(title: string, properties: Properties, environment: Environment): (placeholder: string) => Filled {
  const spec = { className: 'quorate.ConfigProviders', title, options: () => ({}) };
  try {
    const values = callOnceSync(spec, 'resolve', properties, environment) as Properties;
    return (placeholder) => {
      const text = values[placeholder] ?? placeholder;
      return text === placeholder ? { problem: `${title} has no value for it; check the path and the key` } : { text };
    };
  } catch (thrown) {
    if (!(thrown instanceof PluginError)) throw thrown;
    const todo = "Check the provider, and use the CLASSPATH, KAFKA_HOME and other variables of Kafka's service";
    return () => ({ problem: `${thrown.message}. ${todo}` });
  }
}
