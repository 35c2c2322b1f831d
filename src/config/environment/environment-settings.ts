/** Applies environment variables to the data of a file, in the shape of cluster.yaml. */
import { closestName } from '../../base/text/closest-name.ts';
import {
  type ConfigPath,
  type ConfigProblem,
  type ConfigSource,
  pathText,
  problem,
  type WrittenConfig,
} from '../config-problem.ts';
import { isMap, put, valueAt } from '../plain-data.ts';
import { KAFKA_SYNONYMS, readNumber } from '../settings.ts';
import { isForOthers, KNOWN_VARIABLES, type Meaning, meaningOf, PREFIX, variableName } from './environment-names.ts';
import { readVariable } from './environment-value.ts';
import type { Environment } from './placeholders.ts';

export interface Overlaid extends WrittenConfig {
  readonly warnings: readonly ConfigProblem[];
  /** A list could not be read, so other values may seem to be missing. */
  readonly isIncomplete: boolean;
}

/** The non-empty variables with our prefix, without those that have another purpose. */
export function ourVariables(environment: Environment): readonly (readonly [name: string, value: string])[] {
  return Object.entries(environment)
    .filter((entry): entry is [string, string] => entry[0].startsWith(PREFIX) && (entry[1] ?? '') !== '')
    .filter(([name]) => !isForOthers(name))
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

/** `knownElsewhere`: variables that are valid, but do not belong to cluster.yaml. */
export function overlayEnvironment(
  data: unknown,
  source: ConfigSource,
  environment: Environment,
  knownElsewhere: readonly string[],
): Overlaid {
  const given: { readonly name: string; readonly value: string; readonly meaning: Meaning }[] = [];
  const unknown: string[] = [];
  for (const [name, value] of ourVariables(environment)) {
    const meaning = meaningOf(name);
    if (meaning !== null) given.push({ name, value, meaning });
    else if (!KNOWN_VARIABLES.includes(name) && !knownElsewhere.includes(name)) unknown.push(name);
  }
  // Report an empty file as such, unless variables contain settings.
  const overlay = new Overlay(given.length === 0 ? data : structuredClone(data ?? {}), source);
  for (const name of unknown) overlay.leaveOut(name, [...KNOWN_VARIABLES, ...knownElsewhere]);
  given.sort((a, b) => rank(a.meaning) - rank(b.meaning));
  for (const { name, value, meaning } of given) overlay.set(name, meaning, value);
  return overlay;
}

/** More specific variables are applied later, and override general ones. */
function rank({ controllers, path }: Meaning): number {
  if (controllers === null) return 0;
  return (controllers === 'all' ? 1 : 3) + (path.length > 1 ? 1 : 0);
}

class Overlay implements Overlaid {
  readonly data: unknown;
  readonly source: ConfigSource;
  readonly problems: ConfigProblem[] = [];
  readonly warnings: ConfigProblem[] = [];
  isIncomplete = false;
  /** The variable that set each path, including everything below it. */
  readonly #setBy = new Map<string, string>();

  constructor(data: unknown, file: ConfigSource) {
    this.data = data;
    this.source = {
      ...file,
      defines: (path) => (this.#variable(path) === null ? file.defines(path) : (valueAt(data, path) ?? null) !== null),
      variableAt: (path) => this.#variable(path) ?? file.variableAt(path),
    };
  }

  set(name: string, { kind, path, controllers }: Meaning, text: string): void {
    const read = readVariable(String(path[0]), kind, text);
    if ('problem' in read) {
      this.problems.push(problem([name], read.problem));
      this.isIncomplete = true;
      return;
    }
    const entries = controllers === null ? [[]] : this.#controllers(controllers);
    if (entries.length === 0 && controllers !== 'all')
      this.problems.push(problem([name], `there is no controller ${controllers}; allowed: ids of controllers`));
    for (const start of entries) {
      const place = [...start, ...path];
      if (!put(this.data, place, structuredClone(read.value))) continue;
      const setAt = pathText(place);
      for (const below of this.#setBy.keys())
        if (below.startsWith(`${setAt}.`) || below.startsWith(`${setAt}[`)) this.#setBy.delete(below);
      this.#setBy.set(setAt, name);
    }
  }

  /** Only a warning, because another program may use the variable. */
  leaveOut(name: string, known: readonly string[]): void {
    const synonym = [...KAFKA_SYNONYMS].find(([key]) => variableName(key) === name)?.[1];
    const bare = (variable: string): string => variable.slice(PREFIX.length);
    const intended =
      synonym === undefined
        ? closestName(bare(name), known.map(bare))
        : bare(variableName(`${synonym.section}.${synonym.name}`));
    const guess = intended === null ? '' : ` (did you mean ${PREFIX}${intended}?)`;
    this.warnings.push(problem([name], `is not a setting, and is ignored${guess}`));
  }

  /** Paths of the matching entries in the list of controllers. */
  #controllers(which: number | 'all'): readonly ConfigPath[] {
    const entries = valueAt(this.data, ['controllers']);
    if (!Array.isArray(entries)) return [];
    return entries.flatMap((entry, index) =>
      which === 'all' || (isMap(entry) && readNumber(entry.id) === which) ? [['controllers', index]] : [],
    );
  }

  /** For example `QUORATE_CONTROLLERS[0].dir`: the variable, then the part of the path that its name does not cover. */
  #variable(path: ConfigPath): string | null {
    const [only] = path;
    if (path.length === 1 && String(only).startsWith(PREFIX)) return String(only);
    for (let length = path.length; length > 0; length--) {
      const name = this.#setBy.get(pathText(path.slice(0, length)));
      if (name === undefined) continue;
      const rest = pathText(path.slice(length));
      return rest === '' || rest.startsWith('[') ? name + rest : `${name}.${rest}`;
    }
    return null;
  }
}
