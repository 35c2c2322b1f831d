/**
 * A shell that appends lines to the files of one directory, and rolls them.
 *
 * It is a process and not a thread: a thread that is stuck on a disk would keep the node from ending. It also writes
 * the last lines of a node that is killed. It opens the file for each line, so Log4j or logrotate may rename it.
 *
 * Invariants:
 * 1. This process never touches the directory.
 * 2. The lines that wait have a limit. Lost lines are reported.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { messageOf } from '../../../base/error.ts';
import { IGNORE_DIAGNOSTIC_SIGNALS } from '../../../jvm/diagnostic-signals.ts';
import { settlesWithin } from '../../children/child-process.ts';

/**
 * A line of input is `append FILE TEXT` or `roll FILE MAX_BYTES`. The shell ends with its input. It ignores the signals
 * that systemd sends to all processes of a unit, because the node logs its stop after them.
 */
const SCRIPT = `${IGNORE_DIAGNOSTIC_SIGNALS}; trap '' HUP INT TERM
while read -r action name rest; do
  [ -d "$1" ] || mkdir -p "$1"
  file=$1/$name
  if [ "$action" = append ]; then printf '%s\\n' "$rest" >>"$file"
  elif [ -f "$file" ] && [ ! -L "$file" ] && [ $(wc -c <"$file") -ge "$rest" ]; then
    for n in 8 7 6 5 4 3 2 1; do [ ! -e "$file.$n" ] || mv -f "$file.$n" "$file.$((n + 1))"; done
    mv -f "$file" "$file.1"
  fi
done`;

/** Enough for the denials of a request with 10,000 topics. */
const MAX_WAITING_BYTES = 8 * 1024 * 1024;
/** How often the size of a file is checked while it fills. */
const CHECKS_PER_FILE = 100;
/** The least time between two starts of the shell. */
const RESTART_MS = 1_000;
const CLOSE_TIMEOUT_MS = 1_000;

export interface LogFile {
  /** Without blanks. */
  readonly name: string;
  /** The size at which it is rolled; null: another program rolls it. */
  readonly maxBytes: number | null;
}

export class LineWriter {
  readonly #dir: string;
  readonly #onProblem: (problem: string) => void;
  /** For each file: how much more may be written before its size is checked. */
  readonly #bytesUntilCheck = new Map<string, number>();
  #shell: ChildProcess | null = null;
  #nextStartMs = 0;

  /** `dir` must be absolute. */
  constructor(dir: string, onProblem: (problem: string) => void) {
    this.#dir = dir;
    this.#onProblem = onProblem;
  }

  /** `line` must have no control characters. */
  append({ name, maxBytes }: LogFile, line: string): void {
    this.#shell ??= this.#start();
    const input = this.#shell?.stdin;
    if (!input?.writable) return;
    if (input.writableLength > MAX_WAITING_BYTES) {
      this.#onProblem('lines come faster than the disk takes them');
      return;
    }
    if (maxBytes !== null) {
      const left = (this.#bytesUntilCheck.get(name) ?? 0) - line.length;
      if (left < 0) input.write(`roll ${name} ${maxBytes}\n`);
      this.#bytesUntilCheck.set(name, left < 0 ? maxBytes / CHECKS_PER_FILE : left);
    }
    input.write(`append ${name} ${line}\n`);
  }

  /** Waits a moment for the last lines. A shell that is stuck ends when its disk responds. */
  async close(): Promise<void> {
    const shell = this.#shell;
    this.#shell = null;
    this.#nextStartMs = Number.POSITIVE_INFINITY;
    if (shell === null) return;
    shell.stdin?.end();
    if (!(await settlesWithin(new Promise((resolve) => shell.once('close', resolve)), CLOSE_TIMEOUT_MS)))
      this.#onProblem('the last lines were not written in time');
  }

  #start(): ChildProcess | null {
    if (performance.now() < this.#nextStartMs) return null;
    this.#nextStartMs = performance.now() + RESTART_MS;
    try {
      const shell = spawn('/bin/sh', ['-c', SCRIPT, 'quorate-log-writer', this.#dir], {
        stdio: ['pipe', 'ignore', 'pipe'],
        cwd: '/',
        env: { PATH: process.env.PATH },
        detached: true,
      });
      const end = (how: unknown): void => {
        if (this.#shell !== shell) return;
        this.#shell = null;
        this.#onProblem(`the process that writes the files has ended: ${messageOf(how)}`);
      };
      shell.on('error', end).on('exit', (code, signal) => end(signal ?? `exit code ${code}`));
      shell.stdin.on('error', end);
      shell.stderr.on('error', end).on('data', (text) => this.#onProblem(String(text).split('\n', 1).join()));
      return shell;
    } catch (thrown) {
      this.#onProblem(messageOf(thrown));
      return null;
    }
  }
}
