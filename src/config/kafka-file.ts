/**
 * Holds the properties of one Kafka file. Collects its problems, and knows the line of each key. If a key appears several times,
 * the last one counts, as in Kafka.
 */

import {
  type ConfigPath,
  type ConfigProblem,
  type ConfigSource,
  type Place,
  pathText,
  problem,
  shown,
} from './config-problem.ts';
import { IGNORED_KEYS_KEY } from './kafka-keys.ts';
import { fromKafkaProvider, wholeFile } from './kafka-providers.ts';
import type { SaidProperty } from './kafka-variables.ts';
import { type Environment, fillIn } from './placeholders.ts';
import { listItems } from './plain-data.ts';
import { readProperties } from './properties-text.ts';

const GLUED_SECRET = /(passw(?!ord(?:\.|$))|(?:secret|master)\.key(?!\.|$)|secret(?!\.|$)).+/i;

/** A key for messages, without a password: if the `=` after `password` is missing, the password is part of the key. */
export function shownKey(key: string): string {
  return key.replace(GLUED_SECRET, '$1…');
}

export class KafkaFile {
  readonly problems: ConfigProblem[] = [];
  readonly warnings: ConfigProblem[] = [];
  /** Keys that the operator wants to be ignored. */
  readonly ignored: readonly string[] = [];
  readonly #file: string;
  readonly #environment: Environment;
  readonly #properties: ReadonlyMap<string, SaidProperty>;
  /** Values with placeholders replaced, added when they are first read; null: a placeholder could not be replaced. */
  readonly #filled = new Map<string, string | null>();
  /** Path in the shape of cluster.yaml → the key that its value comes from. */
  readonly #saidBy = new Map<string, string>();

  /** `variables`: properties from the environment. They override those of the file. */
  constructor(file: string, text: string, variables: readonly SaidProperty[], environment: Environment) {
    this.#file = file;
    this.#environment = environment;
    const written = readProperties(text).map((property) => ({ ...property, variable: null }));
    this.#properties = new Map([...written, ...variables].map((property) => [property.key, property]));
    this.ignored = this.list(IGNORED_KEYS_KEY);
    for (const key of this.ignored)
      if (this.#properties.has(key)) this.warn(key, `is left out, because ${IGNORED_KEYS_KEY} names it`);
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
    const value = this.#fill(key)?.trim() ?? '';
    return value === '' ? null : value;
  }

  /** The file from which a provider reads the whole value; null: the value has another source. */
  fileBehind(key: string): string | null {
    const inner = /^\$\{([^{}]*)\}$/.exec(this.#properties.get(key)?.value.trim() ?? '')?.[1];
    return inner === undefined ? null : wholeFile(inner, (alias) => this.#classOf(alias));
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
    return listItems(this.value(key) ?? '');
  }

  /** null: missing or invalid. */
  switch(key: string): boolean | null {
    const text = this.value(key)?.toLowerCase() ?? null;
    if (text === null || text === 'true' || text === 'false') return text === null ? null : text === 'true';
    this.refuse(key, `is ${shown(this.value(key))}; allowed: true or false`);
    return null;
  }

  refuse(key: string, message: string): void {
    // If a placeholder could not be replaced, that was reported already.
    if (this.#filled.get(key) !== null) this.problems.push(problem([key], message));
  }

  warn(key: string, message: string): void {
    this.warnings.push(problem([key], message));
  }

  /** Remembers that the value at a path of cluster.yaml comes from this key. */
  saidBy(path: string, key: string): void {
    this.#saidBy.set(path, key);
  }

  source(): ConfigSource {
    return {
      file: this.#file,
      pathText: (path) => shownKey(this.#keyOf(path)),
      says: (path) => {
        // `listeners` has the addresses of the listeners, not their security.
        const isOther = path[0] === 'security' && !this.#saidBy.has(pathText(path));
        return !isOther && this.#properties.has(this.#keyOf(path));
      },
      variableAt: (path) => this.#properties.get(this.#keyOf(path))?.variable ?? null,
      placeOf: (path, atKey): Place => {
        const property = this.#properties.get(this.#keyOf(path));
        if (property === undefined) return { line: 1, column: 1 };
        return atKey ? property.keyPlace : property.valuePlace;
      },
    };
  }

  #fill(key: string): string | null {
    const { value: written, variable } = this.#properties.get(key) ?? { value: undefined, variable: null };
    if (written === undefined || variable !== null || !written.includes('${')) return written ?? null;
    const known = this.#filled.get(key);
    if (known !== undefined) return known;
    const filled = fillIn(written, (inner) =>
      fromKafkaProvider(inner, (alias) => this.#classOf(alias), this.#environment),
    );
    if ('problem' in filled) this.refuse(key, filled.problem);
    const text = 'text' in filled ? filled.text : null;
    this.#filled.set(key, text);
    return text;
  }

  #classOf(alias: string): string | null {
    return this.#properties.get(`config.providers.${alias}.class`)?.value.trim() ?? null;
  }

  #keyOf(path: ConfigPath): string {
    const [only] = path;
    if (path.length === 1 && typeof only === 'string' && (only.includes('.') || this.has(only))) return only;
    const text = pathText(path);
    if (text === 'controllers') return 'controller.quorum.voters';
    if (text.endsWith('.dir')) return this.has('metadata.log.dir') ? 'metadata.log.dir' : 'log.dirs';
    const said = this.#saidBy.get(text);
    if (said !== undefined) return said;
    if (text.includes('.advertised')) return this.has('advertised.listeners') ? 'advertised.listeners' : 'listeners';
    return text.includes('.listeners') ? 'listeners' : text;
  }
}
