/** Runs the commands of the metadata shell on a tree. */
import { didYouMean } from '../../base/text/closest-name.ts';
import type { Lines } from '../cli-context.ts';
import { type FoundNode, nodesAt, partsOf, pathText } from './paths.ts';
import type { TreeDirectory, TreeFile, TreeNode } from './tree-node.ts';
import { literally } from './words.ts';

/** One part of a command's output. */
export type Output =
  /** `text` is for people and `data` for programs; null: only for people. Only one of them is called. */
  | { readonly kind: 'line'; readonly text: () => Lines; readonly data: (() => unknown) | null }
  | { readonly kind: 'problem'; readonly code: 'INVALID_ARGUMENT' | 'RESOURCE_NOT_FOUND'; readonly message: string }
  | { readonly kind: 'exit' };

interface ShellCommand {
  readonly what: string;
  readonly usage: string;
  /** Maximum number of arguments; undefined: no limit. */
  readonly max?: number;
  readonly run: (shell: MetadataShell, args: readonly string[]) => Iterable<Output>;
}

export interface ShellOptions {
  /** Returns the present tree. */
  readonly root: () => TreeDirectory;
  /** Width of the screen, to print names in columns; null: one name per line. */
  readonly columns: () => number | null;
}

/** Number of names that are arranged in columns at once. The width of the columns depends on all of them. */
const NAMES_AT_ONCE = 1_000;
const GAP = 2;

export const SHELL_COMMANDS: Readonly<Record<string, ShellCommand>> = {
  cat: {
    what: 'show the contents of files',
    usage: 'cat <path>…',
    run: (shell, args) =>
      args.length === 0 ? [usageError('cat: usage: cat <path>…')] : shell.each('cat', args, contents),
  },
  cd: {
    what: 'change the directory; without one, to /',
    usage: 'cd [<path>]',
    max: 1,
    run: (shell, args) => shell.cd(args),
  },
  exit: { what: 'leave', usage: 'exit', max: 0, run: () => [{ kind: 'exit' }] },
  find: {
    what: 'list everything below a path',
    usage: 'find [<path>…]',
    run: (shell, args) => shell.each('find', args, all),
  },
  help: { what: 'list the commands', usage: 'help', max: 0, run: () => helpLines() },
  history: {
    what: 'list the last commands',
    usage: 'history [<how many>]',
    max: 1,
    run: (shell, args) => shell.past(args),
  },
  ls: { what: 'list directories', usage: 'ls [<path>…]', run: (shell, args) => shell.ls(args) },
  man: { what: 'explain a command', usage: 'man <command>', max: 1, run: (_, args) => manual(args) },
  pwd: { what: 'print the current directory', usage: 'pwd', max: 0, run: (shell) => shell.pwd() },
  tree: {
    what: 'show everything below a path, with contents',
    usage: 'tree [<path>…]',
    run: (shell, args) => shell.each('tree', args, contents),
  },
};

const PATHS =
  'A path may contain patterns: * for any text, ? for any character, {a,b} for either. Put names with spaces in quotes.';

export class MetadataShell {
  readonly #options: ShellOptions;
  #directory: readonly string[] = [];
  /** The lines that were typed. */
  readonly history: string[] = [];

  constructor(options: ShellOptions) {
    this.#options = options;
  }

  get directory(): readonly string[] {
    return this.#directory;
  }

  /** Works lazily: it does only as much as the caller consumes. */
  *run([name, ...args]: readonly string[]): Generator<Output, void> {
    if (name === undefined) return;
    const command = Object.hasOwn(SHELL_COMMANDS, name) ? SHELL_COMMANDS[name] : undefined;
    if (command === undefined) {
      const names = Object.keys(SHELL_COMMANDS);
      yield usageError(`there is no command ${name}${didYouMean(name, names)}: choose from ${names.join(', ')}`);
    } else if (args.length > (command.max ?? Number.POSITIVE_INFINITY)) {
      yield usageError(`${name}: usage: ${command.usage}`);
    } else {
      yield* command.run(this, args);
    }
  }

  *ls(paths: readonly string[]): Generator<Output, void> {
    const isOne = paths.length <= 1 && !/[*?{]/.test(paths[0] ?? '');
    let isFirst = true;
    for (const found of this.#found('ls', paths)) {
      if (!('node' in found)) {
        yield found;
        continue;
      }
      const { path, node } = found;
      if (node.kind === 'file') {
        yield line(pathText(path), { path: pathText(path), directory: false });
        continue;
      }
      if (!isOne) yield line([...(isFirst ? [] : ['']), `${pathText(path)}:`], null);
      isFirst = false;
      yield* this.#names(path, node);
    }
  }

  *#names(path: readonly string[], directory: TreeDirectory): Generator<Output, void> {
    const columns = this.#options.columns();
    if (columns === null) {
      for (const name of directory.names()) {
        const isDirectory = (): boolean => directory.child(name)?.kind === 'directory';
        const data = (): unknown => ({ path: pathText([...path, name]), directory: isDirectory() });
        yield { kind: 'line', text: () => name, data };
      }
      return;
    }
    let some: string[] = [];
    for (const name of directory.names()) {
      some.push(name);
      if (some.length < NAMES_AT_ONCE) continue;
      yield* sideBySide(some, columns);
      some = [];
    }
    yield* sideBySide(some, columns);
  }

  /** Yields the output of `render` for each node that the paths match. */
  *each(
    command: string,
    paths: readonly string[],
    render: (found: FoundNode) => Iterable<Output>,
  ): Generator<Output, void> {
    for (const found of this.#found(command, paths)) {
      if ('node' in found) yield* render(found);
      else yield found;
    }
  }

  *cd([path = '/']: readonly string[]): Generator<Output, void> {
    const directories: FoundNode[] = [];
    for (const found of this.#found('cd', [path])) {
      if (!('node' in found)) yield found;
      else if (found.node.kind === 'file') yield usageError(`cd: ${pathText(found.path)} is a file, not a directory`);
      else directories.push(found);
      if (directories.length > 1) {
        yield usageError(`cd: ${path} matches more than one directory`);
        return;
      }
    }
    this.#directory = directories[0]?.path ?? this.#directory;
  }

  *pwd(): Generator<Output, void> {
    const path = pathText(this.#directory);
    yield line(path, { path });
  }

  *past([count = '1000000']: readonly string[]): Generator<Output, void> {
    if (!/^\d{1,7}$/.test(count)) {
      yield usageError(`history: ${count} is not a number of commands`);
      return;
    }
    const first = Math.max(0, this.history.length - Number(count));
    for (const [at, text] of this.history.slice(first).entries()) {
      const number = first + at + 1;
      yield line(`${String(number).padStart(5)}  ${text}`, { number, command: text });
    }
  }

  /**
   * Yields the nodes that the paths match, and a problem for each path without a match. Without paths, it uses the
   * current directory.
   */
  *#found(command: string, paths: readonly string[]): Generator<FoundNode | Problem, void> {
    const root = this.#options.root();
    for (const path of paths.length === 0 ? ['.'] : paths) {
      const parts = partsOf(path, this.#directory.map(literally));
      let isThere = false;
      for (const found of nodesAt(root, parts)) {
        isThere = true;
        yield found;
      }
      if (!isThere) yield missing(`${command}: ${pathText(parts)}: no such file or directory${hint(root, parts)}`);
    }
  }
}

/** Suggests a name for the first part of the path that does not exist. */
function hint(root: TreeDirectory, parts: readonly string[]): string {
  let known = 0;
  let directory: TreeNode = root;
  while (known < parts.length) {
    const [found] = nodesAt(root, parts.slice(0, known + 1));
    if (found === undefined) break;
    directory = found.node;
    known++;
  }
  const wanted = parts[known];
  if (wanted === undefined) return '';
  if (directory.kind === 'file') return `: ${pathText(parts.slice(0, known))} is a file`;
  return didYouMean(wanted, first(directory.names(), NAMES_AT_ONCE));
}

function* first(names: Iterable<string>, count: number): Generator<string, void> {
  let left = count;
  for (const name of names) {
    if (left-- === 0) return;
    yield name;
  }
}

function* all({ path, node }: FoundNode): Generator<Output, void> {
  const text = pathText(path);
  yield line(text, { path: text, directory: node.kind === 'directory' });
  if (node.kind === 'file') return;
  for (const name of node.names()) {
    const child = node.child(name);
    if (child !== null) yield* all({ path: [...path, name], node: child });
  }
}

/** Shows a file, or everything in a directory. */
function* contents({ path, node }: FoundNode, depth = 0): Generator<Output, void> {
  if (node.kind === 'file') {
    yield fileLine(path, '', node);
    return;
  }
  const indent = '  '.repeat(depth);
  for (const name of node.names()) {
    const child = node.child(name);
    if (child?.kind === 'file') {
      yield fileLine([...path, name], `${indent}${name}: `, child);
    } else if (child !== null) {
      yield line(`${indent}${name}:`, null);
      yield* contents({ path: [...path, name], node: child }, depth + 1);
    }
  }
}

function* helpLines(): Generator<Output, void> {
  for (const { usage, what } of Object.values(SHELL_COMMANDS))
    yield line(`${usage.padEnd(22)}${what}`, { usage, what });
  yield line(PATHS, null);
}

function* manual([name]: readonly string[]): Generator<Output, void> {
  if (name === undefined) {
    yield* helpLines();
    return;
  }
  const command = Object.hasOwn(SHELL_COMMANDS, name) ? SHELL_COMMANDS[name] : undefined;
  if (command === undefined) {
    yield usageError(`man: there is no command ${name}${didYouMean(name, Object.keys(SHELL_COMMANDS))}`);
    return;
  }
  const { usage, what } = command;
  yield line([usage, `  ${what}`], { usage, what });
  if (usage.includes('<path>')) yield line(PATHS, null);
}

/** Fills the columns from top to bottom. */
function* sideBySide(names: readonly string[], columns: number): Generator<Output, void> {
  const width = names.reduce((max, name) => Math.max(max, name.length), 0) + GAP;
  const across = Math.max(1, Math.floor(columns / width));
  const rows = Math.ceil(names.length / across);
  for (let row = 0; row < rows; row++) {
    const cells = names.filter((_, at) => at % rows === row);
    const text = cells.map((name) => name.padEnd(width)).join('');
    yield line(text.trimEnd(), null);
  }
}

function line(text: Lines, data: unknown): Output {
  return { kind: 'line', text: () => text, data: data === null ? null : () => data };
}

function fileLine(path: readonly string[], before: string, file: TreeFile): Output {
  return {
    kind: 'line',
    text: () => before + file.text(),
    data: () => ({ path: pathText(path), value: file.data() }),
  };
}

type Problem = Extract<Output, { kind: 'problem' }>;

function usageError(message: string): Problem {
  return { kind: 'problem', code: 'INVALID_ARGUMENT', message };
}

function missing(message: string): Problem {
  return { kind: 'problem', code: 'RESOURCE_NOT_FOUND', message };
}
