/**
 * Runs the system's tools. Every call is synchronous, so the clean-up after a signal never races with a command that
 * mounts or freezes a disk.
 */
import { spawnSync } from 'node:child_process';

/** A program and its arguments. */
export type Command = readonly string[];

export interface CommandResult {
  readonly isOk: boolean;
  readonly stdout: string;
  /** What the program printed to standard error, or why it did not start. */
  readonly error: string;
}

/** The signals with which a terminal or a supervisor ends a whole process group. */
export const END_SIGNALS: readonly NodeJS.Signals[] = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/** The command runs in its own process group, so that a second Ctrl-C does not interrupt the clean-up. */
export function tryCommand(command: Command, input = ''): CommandResult {
  const [program = '', ...args] = command;
  const options = { encoding: 'utf8', env: { ...process.env, LC_ALL: 'C' }, input, detached: true } as const;
  const { status, signal, stdout, stderr, error } = spawnSync(program, args, options);
  // The signal came before the new process had left this group, and so before the program began.
  if (signal !== null && END_SIGNALS.includes(signal)) return tryCommand(command, input);
  return { isOk: status === 0, stdout: stdout ?? '', error: error?.message ?? stderr.trim() };
}

/** Returns the output. Throws if the command fails. */
export function runCommand(command: Command, input = ''): string {
  const { isOk, stdout, error } = tryCommand(command, input);
  if (!isOk) throw new Error(`"${command.join(' ')}" failed: ${error}`);
  return stdout;
}
