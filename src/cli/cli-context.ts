import { visibleText } from '../base/text/visible-text.ts';
import type { CliIo } from './cli-io.ts';
import { EXIT_CODES } from './exit-codes.ts';
import type { OutputFormat } from './options.ts';
import { wrapLine } from './wrap-line.ts';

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
  #yamlText: (data: unknown) => string = String;

  constructor(io: CliIo) {
    const err: CliIo['err'] = (text) => io.err(linesText(text.replace(/\n$/, '')));
    // A copy would read `interrupted`, which changes how the process handles signals.
    this.io = Object.assign(Object.create(io) as CliIo, { err });
    this.errUnescaped = (text) => io.err(text);
  }

  /** Call this before the command runs. The library for YAML takes long to load. */
  async useFormat(format: OutputFormat): Promise<void> {
    this.format = format;
    if (format === 'yaml') this.#yamlText = (await import('./yaml-text.ts')).yamlText;
  }

  readonly exitWith = (code: number): void => {
    this.exitCode = code;
  };

  /** Prints the result of a command. `text` returns the lines for people; without lines, nothing is printed. */
  readonly print = (data: unknown, text: () => readonly string[]): void => {
    if (this.format === 'yaml') this.io.out(this.#yamlText(data));
    else if (this.format === 'json') this.io.out(linesText(JSON.stringify(data)));
    else for (const line of this.#wrapped(text().map(visibleLine))) this.io.out(`${line}\n`);
  };

  /** Scripts get each line whole. */
  #wrapped(lines: readonly string[]): readonly string[] {
    const columns = this.io.columns();
    return columns === null ? lines : lines.flatMap((line) => wrapLine(line, columns));
  }

  /** Prints one item of a stream. */
  readonly printItem = (data: unknown, text: () => Lines): void => {
    this.io.out(this.itemText(data, text));
  };

  /** A line of JSON, a YAML document, or lines of text. */
  itemText(data: unknown, text: () => Lines): string {
    if (this.format === 'yaml') return `---\n${this.#yamlText(data)}`;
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
