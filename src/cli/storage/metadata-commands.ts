/** `quorate metadata shell`: browses metadata as directories and files. */

import { usageError } from '../../base/common-errors.ts';
import { QuorateError } from '../../base/error.ts';
import type { Admin } from '../../client/admin.ts';
import { LiveMetadata } from '../../client/live-metadata.ts';
import type { MetadataSource } from '../../client/metadata-source.ts';
import { directoryMetadata, snapshotMetadata } from '../../node/maintenance/storage/stored-metadata.ts';
import { queryOptionsOf } from '../../schema/commands/query.ts';
import { type CliContext, linesText } from '../cli-context.ts';
import { command, type OptionsOf } from '../command.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { CONSISTENCY } from '../connection/consistency.ts';
import { EXIT_CODES, exitCodeOf } from '../exit-codes.ts';
import { argument, gather, option } from '../options.ts';
import { completionsOf } from '../shell/completions.ts';
import { metadataTree } from '../shell/metadata-tree.ts';
import { pathText } from '../shell/paths.ts';
import { MetadataShell, type Output } from '../shell/shell.ts';
import { wordsOf } from '../shell/words.ts';
import { DIRECTORY, metadataDirectory } from './metadata-directory.ts';

/** Name of the argument with a command for the shell. */
export const SHELL_ARGUMENT = 'command';

/** Maximum number of lines that a command prints on a terminal. Files and pipes get all. */
const MAX_LINES = 1_000;

const SHELL = [
  ...DIRECTORY,
  CONSISTENCY,
  argument(
    `[${SHELL_ARGUMENT}...]`,
    'a command, such as: ls /image/topics/byName. Without one, commands come from a prompt or a pipe',
  ),
  option('-s, --snapshot <file>', 'read this snapshot instead of the running cluster'),
  option('--command <line>', 'run this command line; repeatable', gather),
] as const;
type ShellOptions = OptionsOf<typeof SHELL>;

export const METADATA_COMMANDS = command(
  'shell',
  'browse metadata as directories and files, with ls, cd, cat, find and tree',
  SHELL,
  shell,
);

async function shell(context: CliContext, options: ShellOptions, words: readonly string[]): Promise<void> {
  const { io } = context;
  const { snapshot, dir, nodeId, command = [] } = options;
  if (snapshot !== undefined && (dir ?? nodeId) !== undefined)
    throw usageError('--snapshot cannot be used with --dir or --node-id');
  if (words.length > 0 && command.length > 0)
    throw usageError('give the command after the options or with --command, not both');
  const interact = (source: MetadataSource): Promise<void> => {
    const session = new Session(context, source);
    // The whole line may be in quotes.
    if (words.length === 1) return session.once([wordsIn(words[0] ?? '')]);
    if (words.length > 0) return session.once([words]);
    if (command.length > 0) return session.once(command.map(wordsIn));
    return session.interact();
  };
  if (snapshot !== undefined) return interact(snapshotMetadata(snapshot));
  if (dir !== undefined || nodeId !== undefined)
    return interact(directoryMetadata(metadataDirectory(context, options)));
  await withAdmin(io, options, async (admin) => {
    const live = await opened(context, options, admin);
    try {
      // Only a session that waits for input needs to follow changes.
      if (words.length + command.length > 0) await interact(live);
      else await Promise.race([interact(live), live.follow()]);
    } finally {
      live.close();
    }
  });
}

async function opened({ io }: CliContext, options: ShellOptions, admin: Admin): Promise<LiveMetadata> {
  try {
    return await LiveMetadata.open(io, admin, queryOptionsOf(options));
  } catch (thrown) {
    if (!(thrown instanceof QuorateError) || thrown.code !== 'REQUEST_TIMED_OUT') throw thrown;
    if (options.consistency === 'local') throw thrown;
    const todo = 'without a leader, use --consistency local to read the state of a single controller';
    throw new QuorateError(thrown.code, `${thrown.message}; ${todo}`, { cause: thrown });
  }
}

function wordsIn(line: string): readonly string[] {
  const { words, open } = wordsOf(line);
  if (open !== null) throw usageError(`a ${open} is not closed: ${line}`);
  return words.map(({ text }) => text);
}

class Session {
  readonly #context: CliContext;
  readonly #source: MetadataSource;
  readonly #shell: MetadataShell;

  constructor(context: CliContext, source: MetadataSource) {
    const { io } = context;
    this.#context = context;
    this.#source = source;
    const isText = context.format === 'text';
    this.#shell = new MetadataShell({
      root: () => metadataTree(source.current(), io.version),
      columns: () => (isText ? io.columns() : null),
    });
  }

  async once(commands: readonly (readonly string[])[]): Promise<void> {
    for (const words of commands) if (this.#print(this.#shell.run(words))) return;
  }

  async interact(): Promise<void> {
    const { io, exitWith } = this.#context;
    const lines = io.readLines({
      prompt: () => `${pathText(this.#shell.directory)}> `,
      complete: (line) => completionsOf(line, metadataTree(this.#source.current(), io.version), this.#shell.directory),
    });
    for await (const line of lines) {
      const { words, open } = wordsOf(line);
      if (words.length === 0) continue;
      this.#shell.history.push(line);
      await this.#source.refresh();
      const problem = this.#source.problem();
      if (problem !== null) io.err(`note: this may be out of date: ${problem}\n`);
      if (open !== null)
        this.#print([{ kind: 'problem', code: 'INVALID_ARGUMENT', message: `a ${open} is not closed` }]);
      else if (this.#print(this.#shell.run(words.map(({ text }) => text)))) break;
    }
    // A user at the terminal has seen the errors. A script learns of them by the exit code.
    if (io.ask !== null) exitWith(EXIT_CODES.ok);
  }

  /** Returns true if the shell should end. */
  #print(output: Iterable<Output>): boolean {
    const { io, format, exitWith } = this.#context;
    const max = io.columns() === null ? Number.POSITIVE_INFINITY : MAX_LINES;
    let gathered = '';
    const flush = (): void => {
      if (gathered !== '') io.out(gathered);
      gathered = '';
    };
    let lines = 0;
    for (const each of output) {
      if (each.kind === 'exit') return true;
      if (each.kind === 'problem') {
        flush();
        const { code, message } = each;
        io.err(format === 'json' ? `${JSON.stringify({ error: { code, message } })}\n` : `${message}\n`);
        exitWith(exitCodeOf(code));
      } else if (lines === max) {
        flush();
        io.err(`note: only the first ${max} lines are shown: use a longer path, or write to a file or a pipe\n`);
        return false;
      } else {
        if (format === 'text') gathered += linesText(each.text());
        else if (each.data !== null) gathered += this.#context.itemText(each.data(), each.text);
        if (gathered.length >= GATHERED_LETTERS) flush();
        lines++;
      }
    }
    flush();
    return false;
  }
}

/** Lines are collected up to this size before they are printed: printing a million lines one by one is slow. */
const GATHERED_LETTERS = 64 * 1024;
