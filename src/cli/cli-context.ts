import type { CliIo } from './cli-io.ts';
import { EXIT_CODES } from './exit-codes.ts';
import type { OutputFormat } from './options.ts';
import { wrapLine } from './wrap-line.ts';

/** The environment of a running command. It prints results: as text, or the same data as JSON or YAML. */
export class CliContext {
  readonly io: CliIo;
  format: OutputFormat = 'text';
  /** The exit code of a command that does not throw. */
  exitCode: number = EXIT_CODES.ok;
  #yamlText: (data: unknown) => string = String;

  constructor(io: CliIo) {
    this.io = io;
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
    else if (this.format === 'json') this.io.out(`${JSON.stringify(data)}\n`);
    else for (const line of this.#wrapped(text())) this.io.out(`${line}\n`);
  };

  /** Scripts get each line whole. */
  #wrapped(lines: readonly string[]): readonly string[] {
    const columns = this.io.columns();
    return columns === null ? lines : lines.flatMap((line) => wrapLine(line, columns));
  }

  /** Prints one item of a stream. */
  readonly printItem = (data: unknown, text: () => string): void => {
    this.io.out(this.itemText(data, text));
  };

  /** A line of JSON, a YAML document, or a line of text. */
  itemText(data: unknown, text: () => string): string {
    if (this.format === 'yaml') return `---\n${this.#yamlText(data)}`;
    return `${this.format === 'json' ? JSON.stringify(data) : text()}\n`;
  }
}
