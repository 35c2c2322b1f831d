/**
 * Holds the properties of one Kafka file. Collects its problems, and knows the line of each key. If a key appears
 * several times, the last one counts, as in Kafka.
 */

import { isLikeKey, shownKey } from '../../base/settings/key-names.ts';
import {
  type ConfigPath,
  type ConfigProblem,
  type ConfigSource,
  type Place,
  pathText,
  problem,
  shown,
} from '../config-problem.ts';
import { ENVIRONMENT } from '../environment/environment-source.ts';
import type { Environment } from '../environment/placeholders.ts';
import type { ProviderSource } from './java-providers.ts';
import { IGNORED_KEYS_KEY, imageVariableOf } from './kafka-keys.ts';
import { fillKafkaValue, type KafkaValue, wholeFile } from './kafka-providers.ts';
import type { VariableProperty } from './kafka-variables.ts';
import { trimLikeJava } from './properties-text.ts';

const REPLACED_BY_QUORATE =
  'has a placeholder without a provider, which Quorate replaces but Kafka keeps as text; to have both replace it, name a provider from config.providers, without spaces';

export type ReadOptions = Partial<Pick<ProviderSource, 'mayStartJava'>>;

export class KafkaFile {
  readonly problems: ConfigProblem[] = [];
  readonly warnings: ConfigProblem[] = [];
  /** Keys that the operator wants to be ignored. */
  readonly ignored: readonly string[] = [];
  readonly environment: Environment;
  readonly #file: string;
  readonly #mayStartJava: boolean;
  readonly #properties: Map<string, VariableProperty>;
  /** Values with placeholders replaced, added when they are first read; null: a placeholder could not be replaced. */
  readonly #filled = new Map<string, KafkaValue | null>();
  /** Path in the shape of cluster.yaml → the key that its value comes from. */
  readonly #setBy = new Map<string, string>();

  constructor(
    file: string,
    properties: readonly VariableProperty[],
    environment: Environment,
    { mayStartJava = false }: ReadOptions = {},
  ) {
    this.#mayStartJava = mayStartJava;
    this.#file = file;
    this.environment = environment;
    this.#properties = new Map(properties.map((property) => [property.key, property]));
    this.ignored = this.list(IGNORED_KEYS_KEY);
    for (const key of this.ignored)
      if (this.#properties.has(key)) this.warn(key, `is ignored, because ${IGNORED_KEYS_KEY} names it`);
  }

  /** The same file as earlier releases read it, in UTF-8. It collects its own problems. */
  inUtf8(): KafkaFile {
    const properties = this.written().map((each) => ({ ...each, value: (each.utf8Value ?? each.value).trim() }));
    return new KafkaFile(this.#file, properties, this.environment);
  }

  /** All properties that count, also the ignored ones. Placeholders are not replaced. */
  written(): readonly VariableProperty[] {
    return [...this.#properties.values()];
  }

  /**
   * The values for a Kafka process. Where Quorate has read a placeholder that Kafka would not replace, it is replaced.
   */
  forKafka(): Map<string, string> {
    return new Map(this.written().map(({ key, value }) => [key, this.#filled.get(key)?.forKafka ?? value]));
  }

  /** The values for plug-ins, without the ignored keys. A placeholder that cannot be replaced stays. */
  originals(): Readonly<Record<string, string>> {
    const textOf = (key: string): string => this.#fill(key) ?? this.#raw(key) ?? '';
    return Object.fromEntries(this.keys().map((key) => [key, textOf(key)]));
  }

  /** Gives a key another value, before it is read. */
  replace(property: VariableProperty, value: string): void {
    this.#properties.set(property.key, { ...property, value, utf8Value: value });
  }

  keys(): readonly string[] {
    return [...this.#properties.keys()].filter((key) => !this.ignored.includes(key));
  }

  has(key: string): boolean {
    return this.#properties.has(key) && !this.ignored.includes(key);
  }

  /** Whether the key has a value. Placeholders are not replaced. */
  isSet(key: string): boolean {
    return this.has(key) && this.#properties.get(key)?.value.trim() !== '';
  }

  /** null: missing or empty. */
  value(key: string): string | null {
    if (this.ignored.includes(key)) return null;
    const value = trimLikeJava(this.#fill(key) ?? '');
    return value === '' ? null : value;
  }

  /** False if the value needs a Java provider that has not been started. */
  canRead(key: string): boolean {
    const property = this.#properties.get(key);
    return property === undefined || !('problem' in this.#resolve(property, false));
  }

  /** The file from which a provider reads the whole value; null: the value has another source. */
  fileBehind(key: string): string | null {
    const inner = /^\$\{([^{}]*)\}$/.exec(this.#properties.get(key)?.value.trim() ?? '')?.[1];
    return inner === undefined ? null : wholeFile(inner, (name) => this.#raw(name));
  }

  /** The file is for a broker too, as most files are: in Kafka, one process runs both. */
  get isForBroker(): boolean {
    return this.list('process.roles').includes('broker');
  }

  /** In capital letters, as in Kafka. Brokers use the first one. */
  get controllerListeners(): readonly string[] {
    return this.list('controller.listener.names').map((name) => name.toUpperCase());
  }

  list(key: string): readonly string[] {
    return (this.value(key) ?? '')
      .split(',')
      .map(trimLikeJava)
      .filter((item) => item !== '');
  }

  /** null: missing or invalid. */
  switch(key: string): boolean | null {
    const text = this.value(key)?.toLowerCase() ?? null;
    if (text === null || text === 'true' || text === 'false') return text === null ? null : text === 'true';
    this.refuse(key, `is ${shown(this.value(key))}; allowed: true or false`);
    return null;
  }

  refuse(key: string, message: string): void {
    // A placeholder that could not be replaced has already been reported.
    const filled = this.#filled.get(key);
    if (filled === null) return;
    const { cutOffLine, variable } = this.#properties.get(key) ?? {};
    const cause =
      cutOffLine === undefined || variable !== null
        ? message
        : `ends in line ${cutOffLine}, because a blank follows the backslash there; remove the blank`;
    this.problems.push(problem([key], filled?.unfilled === undefined ? cause : `${cause} (${filled.unfilled})`));
  }

  warn(key: string, message: string): void {
    this.warnings.push(problem([key], message));
  }

  /** Remembers that the value at a path of cluster.yaml comes from this key. */
  setBy(path: string, key: string): void {
    this.#setBy.set(path, key);
  }

  source(): ConfigSource {
    return {
      file: this.#file,
      pathText: (path) => shownKey(this.#keyOf(path)),
      defines: (path) => {
        // `listeners` has the addresses of the listeners, not their security.
        const isOther = path[0] === 'security' && !this.#setBy.has(pathText(path));
        return !isOther && this.#properties.has(this.#keyOf(path));
      },
      variableAt: (path) => {
        const key = this.#keyOf(path);
        const variable = this.#properties.get(key)?.variable ?? null;
        if (variable !== null || this.#file !== ENVIRONMENT) return variable;
        // No variable sets this key, so name the one that would.
        return isLikeKey(key) && key === key.toLowerCase() ? imageVariableOf(key) : `${ENVIRONMENT} ${key}`.trim();
      },
      placeOf: (path, atKey): Place => {
        const property = this.#properties.get(this.#keyOf(path));
        if (property === undefined) return { line: 1, column: 1 };
        return atKey ? property.keyPlace : property.valuePlace;
      },
    };
  }

  #fill(key: string): string | null {
    const property = this.#properties.get(key);
    if (property === undefined || !property.value.includes('${')) return property?.value ?? null;
    if (!this.#filled.has(key)) {
      const filled = this.#resolve(property, this.#mayStartJava);
      if ('problem' in filled) this.refuse(key, filled.problem);
      else if (filled.unfilled !== undefined) this.warn(key, filled.unfilled);
      else if (filled.forKafka !== property.value) this.warn(key, REPLACED_BY_QUORATE);
      this.#filled.set(key, 'problem' in filled ? null : filled);
    }
    return this.#filled.get(key)?.text ?? null;
  }

  #resolve(property: VariableProperty, mayStartJava: boolean): KafkaValue | { readonly problem: string } {
    return fillKafkaValue(property, { written: this.#properties, environment: this.environment, mayStartJava });
  }

  #raw(key: string): string | null {
    return this.#properties.get(key)?.value ?? null;
  }

  #keyOf(path: ConfigPath): string {
    const [only] = path;
    if (path.length === 1 && typeof only === 'string' && (only.includes('.') || this.has(only))) return only;
    const text = pathText(path);
    if (text === 'controllers') return 'controller.quorum.voters';
    // An item of a list comes from the key of the list.
    const setAt = this.#setBy.get(text) ?? this.#setBy.get(text.replace(/\[\d+\]$/, ''));
    if (setAt !== undefined) return setAt;
    if (/^controllers.*\.dir$/.test(text)) return this.has('metadata.log.dir') ? 'metadata.log.dir' : 'log.dirs';
    if (text.includes('.advertised')) return this.has('advertised.listeners') ? 'advertised.listeners' : 'listeners';
    return text.includes('.listeners') ? 'listeners' : text;
  }
}
