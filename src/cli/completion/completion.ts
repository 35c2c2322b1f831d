import type { CommandUnknownOpts as Command, Option } from '@commander-js/extra-typings';
import { QuorateError } from '../../base/error.ts';
import { readAllTopics } from '../../client/partitions/read-topics.ts';
import type { CliIo } from '../cli-io.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { type GlobalOptions, HELP_TEXT } from '../options.ts';
import { SHELL_COMMANDS } from '../shell/shell.ts';
import { SHELL_ARGUMENT } from '../storage/metadata-commands.ts';
import { FILES } from './completion-scripts.ts';

/** Short, because users wait for it after pressing Tab. */
const TOPICS_TIMEOUT_SECONDS = 1;
/** The names of the arguments that are paths. */
const PATH_NAME = /file|director|^from$/;

/**
 * The lines for the script of a shell: suggestions, each with a tab and its description, or only {@link FILES}. `words`
 * are the arguments of the program. The last one is being typed, and may be empty.
 */
export async function complete(io: CliIo, program: Command, words: readonly string[]): Promise<readonly string[]> {
  const typed = words.at(-1) ?? '';
  const line = new TypedLine(program, rejoined(words.slice(0, -1)));
  const [, flag, rest = ''] = /^(--[^=]+)=(.*)$/s.exec(typed) ?? [];
  const withValue = flag === undefined ? null : line.option(flag);
  if (withValue !== null) return line.valuesOf(io, withValue, rest, `${flag}=`);
  if (line.open !== null) return line.valuesOf(io, line.open, typed === '=' ? '' : typed, '');
  return typed.startsWith('-') ? line.flags(typed) : line.commands(typed);
}

/** Bash splits `host:9093` into three words. */
function rejoined(words: readonly string[]): readonly string[] {
  const whole: string[] = [];
  for (const [at, word] of words.entries())
    whole.push(/^:+$/.test(word) || /^:+$/.test(words[at - 1] ?? '') ? `${whole.pop() ?? ''}${word}` : word);
  return whole;
}

/** The words before the one that is being typed. */
class TypedLine {
  /** An option whose value comes next; null: none. */
  open: Option | null = null;
  #command: Command;
  readonly #options: Record<string, unknown> = {};
  /** Words that are neither commands nor options. */
  #arguments = 0;

  constructor(program: Command, words: readonly string[]) {
    this.#command = program;
    for (const word of words) {
      // Bash splits `--output=json` into three words.
      if (word === '=' && this.open !== null) continue;
      if (this.open !== null) this.#close(word);
      else if (word.startsWith('-')) this.#take(word);
      else {
        const command = this.#command.commands.find((each) => each.name() === word);
        if (command === undefined) this.#arguments++;
        else this.#command = command;
      }
    }
  }

  option(flag: string): Option | null {
    return this.#command.options.find(({ long, short }) => flag === long || flag === short) ?? null;
  }

  async valuesOf(io: CliIo, { argChoices, flags, long }: Option, typed: string, prefix: string): Promise<string[]> {
    if (argChoices !== undefined) return words(argChoices.map(plain), typed, prefix);
    if (/<(file|path|directory)\b/.test(flags)) return [FILES];
    if (long !== '--topic' || this.#command.name() === 'create') return [];
    const names = await topicNames(io, this.#options);
    return names.filter((name) => name.startsWith(typed)).map((name) => prefix + name);
  }

  flags(typed: string): string[] {
    const { options } = this.#command;
    const visible = options.filter(({ hidden, long }) => !hidden && long !== undefined);
    return words(
      [...visible.map(({ long = '', description }) => [long, description] as const), ['--help', HELP_TEXT]],
      typed,
    );
  }

  commands(typed: string): string[] {
    const visible = this.#command.createHelp().visibleCommands(this.#command);
    const commands = visible.map((command) => [command.name(), command.description()] as const);
    if (commands.length > 0) return words(commands, typed);
    const [argument] = this.#command.registeredArguments;
    if (argument?.argChoices !== undefined) return words(argument.argChoices.map(plain), typed);
    // Arguments of the metadata shell: first a command, then paths. Only the shell's own prompt completes paths.
    if (argument?.name() === SHELL_ARGUMENT) {
      const all = Object.entries(SHELL_COMMANDS).map(([name, { what }]) => [name, what] as const);
      return words(this.#arguments > 0 ? [] : all, typed);
    }
    const next = this.#command.registeredArguments.slice(0, this.#arguments + 1).at(-1);
    return PATH_NAME.test(next?.name() ?? '') ? [FILES] : [];
  }

  #take(word: string): void {
    const [flag = '', value] = word.split(/=(.*)/s);
    this.open = this.option(flag);
    if (this.open?.required !== true) this.open = null;
    else if (value !== undefined) this.#close(value);
  }

  #close(value: string): void {
    if (this.open === null) return;
    this.#options[this.open.attributeName()] = this.open.parseArg?.(value, undefined as never) ?? value;
    this.open = null;
  }
}

type Word = readonly [value: string, description: string];
const plain = (value: string): Word => [value, ''];

function words(all: readonly Word[], typed: string, prefix = ''): string[] {
  return all.filter(([value]) => value.startsWith(typed)).map(([value, what]) => `${prefix}${value}\t${what}`);
}

async function topicNames(io: CliIo, options: GlobalOptions): Promise<readonly string[]> {
  try {
    const { topics } = await withAdmin(io, { ...options, timeout: TOPICS_TIMEOUT_SECONDS }, (admin) =>
      readAllTopics(admin, { kind: 'ListTopics', consistency: 'local' }),
    );
    return topics.map(({ name }) => name);
  } catch (thrown) {
    // Without a cluster, or with a wrong option, there are no suggestions. The command itself will report the problem.
    if (thrown instanceof QuorateError) return [];
    throw thrown;
  }
}
