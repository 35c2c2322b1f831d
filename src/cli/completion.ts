import type { CommandUnknownOpts as Command, Option } from '@commander-js/extra-typings';
import { HELP_TEXT } from './options.ts';
import { SHELL_COMMANDS } from './shell/shell.ts';
import { SHELL_ARGUMENT } from './storage/metadata-commands.ts';

export interface Suggestion {
  readonly value: string;
  readonly description: string;
}

export type Completion =
  | { readonly kind: 'words'; readonly suggestions: readonly Suggestion[] }
  /** File names, which the shell completes itself. */
  | { readonly kind: 'files' }
  /** Topic names, each with `prefix` before it. `options` are those on the line, needed to connect to the cluster. */
  | { readonly kind: 'topics'; readonly prefix: string; readonly options: Readonly<Record<string, unknown>> };

/** `words` are the arguments of the program. The last one is being typed, and may be empty. */
export function complete(program: Command, words: readonly string[]): Completion {
  const typed = words.at(-1) ?? '';
  const line = new TypedLine(program, words.slice(0, -1));
  const [, flag, rest = ''] = /^(--[^=]+)=(.*)$/s.exec(typed) ?? [];
  const withValue = flag === undefined ? null : line.option(flag);
  if (withValue !== null) return line.valuesOf(withValue, rest, `${flag}=`);
  if (line.open !== null) return line.valuesOf(line.open, typed === '=' ? '' : typed, '');
  return typed.startsWith('-') ? line.flags(typed) : line.commands(typed);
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

  valuesOf(option: Option, typed: string, prefix: string): Completion {
    const { argChoices, flags } = option;
    if (argChoices !== undefined) return words(argChoices.map(plain), typed, prefix);
    if (/<(file|path|directory)\b/.test(flags)) return { kind: 'files' };
    const isNew = this.#command.name() === 'create';
    if (option.long === '--topic' && !isNew) return { kind: 'topics', prefix, options: this.#options };
    return words([], typed, prefix);
  }

  flags(typed: string): Completion {
    const { options } = this.#command;
    const visible = options.filter(({ hidden, long }) => !hidden && long !== undefined);
    return words([...visible.map(({ long = '', description }) => [long, description] as const), HELP], typed);
  }

  commands(typed: string): Completion {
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
    return argument === undefined ? words([], typed) : { kind: 'files' };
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

const HELP = ['--help', HELP_TEXT] as const;

type Word = readonly [value: string, description: string];
const plain = (value: string): Word => [value, ''];

function words(all: readonly Word[], typed: string, prefix = ''): Completion {
  const suggestions = all
    .filter(([value]) => value.startsWith(typed))
    .map(([value, description]) => ({ value: prefix + value, description }));
  return { kind: 'words', suggestions };
}
