/** A process of the program under test, and the verdicts on its life and its log. */
import { join } from 'node:path';
import { EXIT_CODES } from '../../../src/cli/exit-codes.ts';
import { Program } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import type { Fields } from '../generate/trees.ts';
import type { Place, Problem } from '../subject.ts';
import { logLinesIn } from './log-lines.ts';
import { isThrownInLibrary } from './stacks.ts';

/** Events that a node logs only for a bug. */
const BUG_EVENTS = ['connection-failed', 'http-failed'];
/**
 * The lines of one event that a node may write, however many cases run. It may log each of about a hundred requests
 * once for each kind of client, and after that hardly anything.
 */
const MAX_LINES = { atOnce: 200, perSecond: 1 };
/** What a plug-in prints is its own choice. The principal builder of the tests greets every client. */
const PLUGIN_OUTPUT = 'plugin-output';
const LAST_LINES = { log: 6, errors: 24 };

export function launch(
  { checkout, dir }: Place,
  args: readonly string[],
  nodeOptions: readonly string[] = [],
): Program {
  return Program.node([...nodeOptions, join(checkout, 'bin', 'quorate'), ...args], { cwd: dir });
}

export async function runToSuccess(place: Place, args: readonly string[]): Promise<void> {
  const program = launch(place, args);
  if ((await program.ended).code !== 0) throw new Error(`quorate ${args.join(' ')} has failed:\n${program.stderr}`);
}

/** Whether the condition comes true in time. */
export function holdsWithin(condition: () => boolean | Promise<boolean>, timeoutMs: number): Promise<boolean> {
  return until(condition, 'a process', timeoutMs).then(
    () => true,
    () => false,
  );
}

/** A text without what differs between two occurrences of one fault. */
export function generalized(text: string): string {
  return text
    .replace(/(["'`]).*?\1/g, '…')
    .replace(/\d+/g, 'N')
    .slice(0, 140);
}

export class NodeProcess {
  readonly program: Program;
  readonly #counts = new Map<string, number>();
  #sinceMs = performance.now();
  readonly #readLetters = { stdout: 0, stderr: 0 };

  constructor(place: Place, args: readonly string[], nodeOptions: readonly string[] = []) {
    this.program = launch(place, args, nodeOptions);
  }

  /** Waits until `isReady` says so. Throws at once if the process ends first. */
  async awaitReady(isReady: () => boolean | Promise<boolean>): Promise<void> {
    await until(async () => this.program.hasEnded || (await isReady()), 'the node to start');
    if (this.program.hasEnded) throw new Error(`the node has not started:\n${this.lastLines()}`);
  }

  /** Lines before this moment do not count. */
  beginCounting(): void {
    this.#newLines();
    this.#sinceMs = performance.now();
  }

  /** null: it runs. */
  async ending(): Promise<Problem | null> {
    if (!this.program.hasEnded) return null;
    const { code, signal } = await this.program.ended;
    const fatal = logLinesIn(this.program.stdout).findLast(({ level }) => level === 'fatal' || level === 'error');
    const said = /^.*(Error|Assertion).*$/m.exec(this.program.stderr)?.[0] ?? fatal?.reason ?? fatal?.message ?? '';
    return {
      title: `the process ends with ${signal ?? code}: ${generalized(String(said))}`,
      detail: String(fatal?.stack ?? ''),
    };
  }

  /** Whether it has ended in order, with an error that has a code. That needs the flag `--debug`. */
  async hasEndedWithTypedError(): Promise<boolean> {
    const { code } = await this.program.ended;
    const { stdout, stderr } = this.program;
    // A shadow that cannot follow any longer gives its error as an obstacle to the migration.
    if (code === EXIT_CODES.unhealthy) return stdout.includes('Obstacle:');
    const isBug = /\b(Type|Range|Invariant)Error\b/.test(stdout + stderr);
    const isUncaught = /^Node\.js v/m.test(stderr);
    return code !== null && stderr.includes('QuorateError') && !isBug && !isUncaught;
  }

  /** Exceptions in Quorate's own code, the end of its JVM, and events that are logged too often. */
  logProblems(): readonly Problem[] {
    const problems: Problem[] = [];
    for (const line of this.#newLines()) {
      const event = String(line.event);
      if (event !== PLUGIN_OUTPUT) this.#counts.set(event, (this.#counts.get(event) ?? 0) + 1);
      if (event === 'plugin-jvm-ended')
        problems.push({ title: 'the JVM of the plug-ins ends', detail: String(line.why) });
      const stack = String(line.stack ?? '');
      if (BUG_EVENTS.includes(event) && !isThrownInLibrary(stack))
        problems.push({ title: `${event}: ${generalized(String(line.reason))}`, detail: stack });
    }
    const seconds = (performance.now() - this.#sinceMs) / 1000;
    for (const [event, count] of this.#counts)
      if (count > MAX_LINES.atOnce + MAX_LINES.perSecond * seconds)
        problems.push({
          title: `too many log lines: ${event}`,
          detail: `${count} in ${seconds.toFixed(1)} s`,
          isOfAllCases: true,
        });
    return problems;
  }

  lastLines(): string {
    const { stdout, stderr } = this.program;
    const tail = (text: string, count: number): readonly string[] => text.trimEnd().split('\n').slice(-count);
    return [...tail(stdout, LAST_LINES.log), ...tail(stderr, LAST_LINES.errors)]
      .map((line) => line.slice(0, 1200))
      .join('\n');
  }

  async stop(): Promise<void> {
    await this.program.crash();
  }

  #newLines(): readonly Fields[] {
    return (['stdout', 'stderr'] as const).flatMap((stream) => {
      const output = this.program[stream];
      const from = this.#readLetters[stream];
      this.#readLetters[stream] = output.lastIndexOf('\n') + 1;
      return logLinesIn(output.slice(from, this.#readLetters[stream]));
    });
  }
}
