/** Suggests how to complete a line. */
import { nodesAt, partsOf } from './paths.ts';
import { SHELL_COMMANDS } from './shell.ts';
import type { TreeDirectory } from './tree-node.ts';
import { literally, typed, wordsOf } from './words.ts';

/** Maximum number of suggestions. Among a million topics, users type some letters first. */
const MAX_COMPLETIONS = 200;

/** The result has the format of readline: the suggestions, and the part of the line that they replace. */
export function completionsOf(
  line: string,
  root: TreeDirectory,
  directory: readonly string[],
): readonly [readonly string[], string] {
  const { words, open } = wordsOf(line);
  const last = /(^|[^\\])\s$/.test(line) || words.length === 0 ? undefined : words.at(-1);
  const begun = last === undefined ? '' : line.slice(last.start);
  if (open !== null || /['"]/.test(begun.replace(/\\./g, ''))) return [[], begun];
  const before = last === undefined ? words.length : words.length - 1;
  if (before === 0 || words[0]?.text === 'man') {
    const names = Object.keys(SHELL_COMMANDS).filter((name) => name.startsWith(begun));
    return [names.map((name) => `${name} `), begun];
  }
  const slash = begun.lastIndexOf('/') + 1;
  const [above, start] = [begun.slice(0, slash), (last?.text ?? '').replace(/^.*\//s, '').replace(/\\(.)/gs, '$1')];
  const parts = partsOf(wordsOf(above).words[0]?.text ?? '.', directory.map(literally));
  const [found] = nodesAt(root, parts);
  if (found?.node.kind !== 'directory') return [[], begun];
  const fitting: string[] = [];
  for (const name of found.node.names()) {
    if (!name.startsWith(start)) continue;
    if (fitting.length === MAX_COMPLETIONS) return [[...fitting, '…'], begun];
    const isDirectory = found.node.child(name)?.kind === 'directory';
    fitting.push(`${above}${typed(name)}${isDirectory ? '/' : ' '}`);
  }
  return [fitting, begun];
}
