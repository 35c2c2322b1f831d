import { visibleText } from '../base/text/visible-text.ts';
import type { CliIo } from './cli-io.ts';
import { EXIT_CODES } from './exit-codes.ts';
import type { OutputFormat } from './options.ts';
import { wrapLine } from './wrap-line.ts';

/** Each write is a system call. */
const CHARACTERS_AT_ONCE = 65_536;

/** One line, or several. A line break within a line is escaped. */
export type Lines = string | readonly string[];

/**
 * The environment of a running command. It prints results: as text, or the same data as JSON or YAML.
 *
 * Any text may have parts that a client has chosen, so all of it is escaped here, and no command has to think of it.
 */
export class CliContext {
  /** Each call of its `err` prints one line. */
  readonly io: CliIo;
  /** Standard error, for text with colours or a layout of its own. The caller has escaped its parts. */
  readonly errUnescaped: CliIo['err'];
  format: OutputFormat = 'text';
  /** The exit code of a command that does not throw. */
  exitCode: number = EXIT_CODES.ok;
  #yamlPieces: (data: unknown) => Iterable<string> = () => [];

  constructor(io: CliIo) {
    const err: CliIo['err'] = (text) => io.err(linesText(text.replace(/\n$/, '')));
    // A copy would read `interrupted`, which changes how the process handles signals.
    this.io = Object.assign(Object.create(io) as CliIo, { err });
    this.errUnescaped = (text) => io.err(text);
  }

  /** Call this before the command runs. The library for YAML takes long to load. */
  async useFormat(format: OutputFormat): Promise<void> {
    this.format = format;
    if (format === 'yaml') this.#yamlPieces = (await import('./yaml-text.ts')).yamlPieces;
  }

  readonly exitWith = (code: number): void => {
    this.exitCode = code;
  };

  /** Prints the result of a command. `text` returns the lines for people; without lines, nothing is printed. */
  readonly print = (data: unknown, text: () => Iterable<LongLine>): void => {
    if (this.format === 'yaml') this.#write(this.#yamlPieces(data));
    else if (this.format === 'json') this.io.out(linesText(JSON.stringify(data)));
    else this.#write(this.#shown(text()));
  };

  /**
   * Prints a result that is one long list, part by part as it arrives. The output is that of {@link print}. If a part
   * fails, JSON lacks its closing bracket, so no program takes the rest for the whole.
   */
  readonly printList = async <T>(
    parts: AsyncIterable<readonly T[]>,
    dataOf: (item: T) => unknown,
    linesOf: (item: T) => Iterable<string>,
  ): Promise<void> => {
    let isEmpty = true;
    for await (const part of parts) {
      if (part.length === 0) continue;
      if (this.format === 'yaml') this.#write(this.#yamlPieces(part.map(dataOf)));
      else if (this.format === 'text') this.#write(this.#shown(part.values().flatMap(linesOf)));
      else this.io.out(`${isEmpty ? '[' : ','}${visibleLine(JSON.stringify(part.map(dataOf))).slice(1, -1)}`);
      isEmpty = false;
    }
    if (isEmpty) this.print([], () => []);
    else if (this.format === 'json') this.io.out(']\n');
  };

  /** Scripts get each line whole. */
  *#shown(lines: Iterable<LongLine>): Generator<string, void> {
    const columns = this.io.columns();
    for (const line of lines) {
      const pieces = typeof line === 'string' ? [line] : line;
      if (columns !== null) yield wrapLine(visibleLine([...pieces].join('')), columns).join('\n');
      else for (const piece of pieces) yield visibleLine(piece);
      yield '\n';
    }
  }

  #write(pieces: Iterable<string>): void {
    let text = '';
    for (const piece of pieces) {
      text += piece;
      if (text.length < CHARACTERS_AT_ONCE) continue;
      this.io.out(text);
      text = '';
    }
    if (text !== '') this.io.out(text);
  }

  /** Prints one item of a stream. */
  readonly printItem = (data: unknown, text: () => Lines): void => {
    this.io.out(this.itemText(data, text));
  };

  /** A line of JSON, a YAML document, or lines of text. */
  itemText(data: unknown, text: () => Lines): string {
    if (this.format === 'yaml') return `---\n${[...this.#yamlPieces(data)].join('')}`;
    return linesText(this.format === 'json' ? JSON.stringify(data) : text());
  }
}

/** Each line escaped, and with its line break. */
export function linesText(lines: Lines): string {
  return typeof lines === 'string' ? `${visibleLine(lines)}\n` : lines.map(linesText).join('');
}

/** Prints on standard error. */
export function errLines(io: Pick<CliIo, 'err'>, lines: Lines): void {
  for (const line of [lines].flat()) io.err(`${line}\n`);
}

/** The formats of Kafka's tools have tabs. */
function visibleLine(line: string): string {
  return visibleText(line, '\t');
}

/** A line, whole or in pieces. */
type LongLine = string | Iterable<string>;
