/** Problems in a configuration file and their places: `file:line:column path: what is wrong; what is allowed`. */
import { QuorateError } from '../base/error.ts';
import { firstProblems, MAX_SHOWN_PROBLEMS } from '../base/text/sentences.ts';

export type ConfigPath = readonly (string | number)[];

/** A place in a file. Lines and columns start at 1; line 0: the configuration is no file. */
export interface Place {
  readonly line: number;
  readonly column: number;
}

/** A problem at a path. The source of the configuration knows its place. */
export interface ConfigProblem {
  readonly path: ConfigPath;
  /** Report the place of the key instead of its value, for example for an unknown key. */
  readonly atKey: boolean;
  readonly message: string;
  /** The variable that has the problem, if it belongs to no path. */
  readonly variable?: string;
}

export function variableProblem(variable: string, message: string): ConfigProblem {
  return { path: [], atKey: false, message, variable };
}

export function problem(path: ConfigPath, message: string): ConfigProblem {
  return { path, atKey: false, message };
}

const LIKE_A_SECRET = /passw|passphrase|secret|token|credential|jaas|private|-----BEGIN|:[^\s/@]+@/i;
const LONGEST_SHOWN = 100;

/** Quotes a rejected text for a message, unless it may contain a secret. */
export function shown(text: string | null): string {
  if (text === null) return 'empty';
  if (text.length <= LONGEST_SHOWN && !/[\r\n]/.test(text) && !LIKE_A_SECRET.test(text)) return `'${visible(text)}'`;
  return `a string of ${text.length} characters`;
}

/** Makes invisible characters visible, and special spaces, which are common on web pages. */
function visible(text: string): string {
  const code = (character: string): string => `\\u{${character.codePointAt(0)?.toString(16)}}`;
  return text.replace(/(?! )[\p{Z}\p{C}]/gu, code);
}

/** Finds the place of each path in a configuration. */
export interface ConfigSource {
  readonly file: string;
  /** The place of the path's value or key. If the path does not exist, the place of its nearest parent. */
  placeOf(path: ConfigPath, atKey: boolean): Place;
  /** The path as written by the user. */
  pathText(path: ConfigPath): string;
  /** Whether the configuration contains a value for the path. */
  defines(path: ConfigPath): boolean;
  /**
   * The environment variable that sets the path, followed by the part of the path that its name does not cover; null:
   * none does.
   */
  variableAt(path: ConfigPath): string | null;
}

/**
 * A configuration before it is checked: plain data in the shape of cluster.yaml, and the problems found while it was
 * read.
 */
export interface WrittenConfig {
  readonly data: unknown;
  readonly source: ConfigSource;
  readonly problems: readonly ConfigProblem[];
}

/** For example `controllers[0].listeners.QUORATE`. */
export function pathText(path: ConfigPath): string {
  let text = '';
  for (const part of path) {
    if (typeof part === 'number') text += `[${part}]`;
    else if (/^[\w-]+$/.test(part)) text += text === '' ? part : `.${part}`;
    else text += `[${shown(part)}]`;
  }
  return text;
}

function problemLine(source: ConfigSource, found: ConfigProblem): string {
  const variable = found.variable ?? source.variableAt(found.path);
  if (variable !== null) return `${variable}: ${found.message}`;
  const place = source.placeOf(found.path, found.atKey);
  const path = source.pathText(found.path);
  const where = place.line === 0 ? `${source.file}:` : `${source.file}:${place.line}:${place.column}`;
  return `${where} ${path === '' ? '' : `${path}: `}${found.message}`;
}

/** One line for each problem, in the order of the file. */
export function problemLines(source: ConfigSource, problems: readonly ConfigProblem[]): readonly string[] {
  const placed = problems.map((found) => ({ found, place: source.placeOf(found.path, found.atKey) }));
  placed.sort((a, b) => a.place.line - b.place.line || a.place.column - b.place.column);
  return [...new Set(placed.map(({ found }) => problemLine(source, found)))];
}

/** Combines the problems in one error. */
export function configError(source: ConfigSource, problems: readonly ConfigProblem[]): QuorateError {
  const lines = problemLines(source, problems.slice(0, MAX_SHOWN_PROBLEMS));
  return new QuorateError('INVALID_ARGUMENT', firstProblems(lines, problems.length).join('\n'));
}
