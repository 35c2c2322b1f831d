/** Parses YAML, and remembers the place of every key and value. */
import { type Document, isCollection, isMap, isNode, isScalar, isSeq, LineCounter, type Node, visit } from 'yaml';
import { messageOf, QuorateError } from '../base/error.ts';
import { firstProblems } from '../base/text/sentences.ts';
import { SECRET_KEYS } from './config.ts';
import { type ConfigPath, type ConfigSource, type Place, pathText } from './config-problem.ts';
import { type Environment, fillIn, fromEnvironment } from './environment/placeholders.ts';
import { parseYaml, type YamlProblem } from './limited-yaml.ts';
import { valueAt } from './plain-data.ts';

export interface YamlSource extends ConfigSource {
  /** Plain data: maps, lists, strings, numbers, booleans, null. */
  readonly data: unknown;
}

/** Strings that may consist of digits only. YAML would read them as numbers, and drop leading zeros. */
const TEXT_KEYS: readonly string[] = [...SECRET_KEYS, 'clusterId'];

/** A special space outside of comments. */
const ODD_BLANK = /^[^#\n]*?[\u00a0\u2000-\u200d\u202f\u3000]/m;

/** Parses `text` and replaces its placeholders. If it is not valid YAML, throws an error with line and column. */
export function readYaml(file: string, written: string, environment: Environment): YamlSource {
  // YAML allows a carriage return alone as a line end, but the parser does not.
  const text = written.replace(/\r(?!\n)/g, '\n');
  const lines = new LineCounter();
  const document = parseYaml(text, lines);
  const placeAt = (offset: number): Place => {
    const { line, col } = lines.linePos(offset);
    return { line, column: col };
  };
  const refusal = (problems: readonly YamlProblem[]): QuorateError => {
    const textOf = ({ offset, what }: YamlProblem): string =>
      `${file}:${placeAt(offset).line}:${placeAt(offset).column} ${what}`;
    return new QuorateError('INVALID_ARGUMENT', firstProblems(problems.map(textOf)).join('\n'));
  };
  if ('what' in document) throw refusal([document.isSyntax ? syntaxProblem(document, text) : document]);
  const problems = fillScalars(document, environment);
  if (problems.length > 0) throw refusal(problems);
  const data = plainData(file, document);
  return {
    file,
    data,
    pathText,
    defines: (path) => (valueAt(data, path) ?? null) !== null,
    variableAt: () => null,
    placeOf: (path, atKey) => placeAt(offsetOf(document, path, atKey)),
  };
}

function syntaxProblem({ offset, what }: YamlProblem, text: string): YamlProblem {
  const odd = ODD_BLANK.exec(text);
  if (odd === null) return { offset, what: `not valid YAML: ${reword(what)}` };
  const why = 'this is not a normal space, but a special character, as in text copied from web pages';
  return { offset: odd.index + odd[0].length - 1, what: `not valid YAML: ${why}; type it again` };
}

/** Removes the quoted part of the file at the end of some messages, because it may be a password. */
function reword(message: string): string {
  return message.replace(/(?<=\S): .*$/s, '');
}

/** Replaces the placeholders in the document. */
function fillScalars(document: Document, environment: Environment): readonly YamlProblem[] {
  const problems: YamlProblem[] = [];
  const refuse = (node: Node, what: string): void => void problems.push({ offset: startOf(node) ?? 0, what });
  // A node that has aliases is visited again, and a variable's value must not be taken for a placeholder.
  const seen = new Set<Node>();
  visit(document, {
    Pair(_key, { key, value }) {
      const isText = isScalar(key) && TEXT_KEYS.includes(String(key.value));
      if (isText && isScalar(value) && typeof value.value === 'number') value.value = value.source;
      if (!isCollection(key)) return;
      refuse(key, 'not valid here: a map or a list in place of a key. Was a template such as {{ … }} not filled in?');
    },
    Scalar(key, node) {
      if (key === 'key' || typeof node.value !== 'string' || !node.value.includes('${') || seen.has(node)) return;
      seen.add(node);
      const filled = fillIn(node.value, (inner) => fromEnvironment(inner, environment));
      // An empty result counts as left out, so `${NAME:-}` keeps the default.
      if ('text' in filled) node.value = filled.text === '' ? undefined : filled.text;
      else refuse(node, filled.problem);
    },
  });
  return problems;
}

function plainData(file: string, document: Document): unknown {
  try {
    return document.toJS();
  } catch (thrown) {
    // A merge of something that is no map is found only here.
    const why = reword(messageOf(thrown));
    throw new QuorateError('INVALID_ARGUMENT', `${file}:1:1 not valid YAML: ${why}`);
  }
}

function offsetOf(document: Document, path: ConfigPath, atKey: boolean): number {
  let node: unknown = document.contents;
  let offset = startOf(node) ?? 0;
  for (const [index, part] of path.entries()) {
    const last = index === path.length - 1;
    if (isMap(node)) {
      const pair = node.items.find(({ key }) => String(isScalar(key) ? key.value : key) === String(part));
      if (pair === undefined) return offset;
      const keyStart = startOf(pair.key) ?? offset;
      offset = last && atKey ? keyStart : (startOf(pair.value) ?? keyStart);
      node = pair.value;
    } else if (isSeq(node) && typeof part === 'number') {
      const item = node.items[part];
      if (item === undefined) return offset;
      offset = startOf(item) ?? offset;
      node = item;
    } else {
      return offset;
    }
  }
  return offset;
}

function startOf(node: unknown): number | undefined {
  return isNode(node) ? ((node as Node).range?.[0] ?? undefined) : undefined;
}
