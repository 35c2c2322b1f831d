/** The option `--wait`: repeats a check of the cluster until it passes. */
import { type ErrorCode, QuorateError } from '../../base/error.ts';
import type { CliIo } from '../cli-io.ts';
import { option, wholeNumber } from '../options.ts';

export const DEFAULT_WAIT_SECONDS = 600;
export const MAX_WAIT_SECONDS = 604_800;
const RETRY_MS = 1_000;
/** Errors that end by themselves when nodes have restarted or elected a leader. */
const TRANSIENT: readonly ErrorCode[] = [
  'UNREACHABLE',
  'NOT_CONTROLLER',
  'REQUEST_TIMED_OUT',
  'OUTCOME_UNKNOWN',
  'SHUTTING_DOWN',
  'OVERLOADED',
];

export function isTransient(thrown: unknown): thrown is QuorateError {
  return thrown instanceof QuorateError && TRANSIENT.includes(thrown.code);
}

export const WAIT = option(
  '--wait [seconds]',
  `repeat the check until it passes, at most this long (default: ${DEFAULT_WAIT_SECONDS})`,
  wholeNumber(0, MAX_WAIT_SECONDS),
);

/**
 * Returns the first result without a problem, or the last one when the time is over or the user interrupts. Prints what
 * it waits for whenever that changes. `wait` is the value of the option; without it, the check runs once.
 */
export async function repeatCheck<T>(
  io: Pick<CliIo, 'err' | 'interrupted' | 'monotonicMs' | 'pause'>,
  wait: number | true | undefined,
  check: () => Promise<T>,
  problemOf: (result: T) => string | undefined,
): Promise<T> {
  const deadlineMs = io.monotonicMs() + 1_000 * (wait === true ? DEFAULT_WAIT_SECONDS : (wait ?? 0));
  const isOver = (): boolean => io.monotonicMs() >= deadlineMs || io.interrupted.aborted;
  for (let printed: string | undefined; ;) {
    let problem: string | undefined;
    try {
      const result = await check();
      problem = problemOf(result);
      if (problem === undefined || isOver()) return result;
    } catch (thrown) {
      if (!isTransient(thrown) || isOver()) throw thrown;
      problem = thrown.message;
    }
    if (problem !== printed) io.err(`waiting: ${problem}\n`);
    printed = problem;
    await io.pause(RETRY_MS, io.interrupted);
  }
}
