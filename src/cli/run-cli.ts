/** Runs the program with its arguments and returns the exit code. An error becomes one clear line. */

import { fileURLToPath } from 'node:url';
import { Command, CommanderError, Help } from '@commander-js/extra-typings';
import { type ErrorCode, messageOf, QuorateError } from '../base/error.ts';
import { packageFile } from '../base/package-files.ts';
import { visibleText } from '../base/text/visible-text.ts';
import { CliContext, linesText } from './cli-context.ts';
import type { CliIo } from './cli-io.ts';
import { addParts } from './command.ts';
import { addCommands } from './commands.ts';
import { addCompletionCommands } from './completion/completion-command.ts';
import { EXIT_CODES, type ExitCode, exitCodeOf } from './exit-codes.ts';
import { COMMON_HEADING, HELP_TEXT, option, outputFormat } from './options.ts';
import { splitShortOptions } from './short-options.ts';
import { forActionOption, forExcessArgument, withSuggestion } from './suggestions.ts';
import { wrapLine } from './wrap-line.ts';

export async function runCli(given: readonly string[], io: CliIo): Promise<number> {
  const context = new CliContext(io);
  const program = await buildProgram(given, context);
  const args = splitShortOptions(program, given);
  try {
    await program.parseAsync(args, { from: 'user' });
    return context.exitCode;
  } catch (thrown) {
    if (thrown instanceof CommanderError) return reportUsage(io, args, thrown, program);
    return reportError(io, args, thrown);
  }
}

/** Only the commands that `args` names get their options and subcommands. */
export async function buildProgram(args: readonly string[], context: CliContext): Promise<Command> {
  const program = new Command('quorate');
  addParts(program, []);
  program
    .description("Run and manage a metadata quorum: the controllers for Kafka's brokers, or for brokers of your own.")
    .version(context.io.version, '-V, --version', 'print the version')
    .addHelpOption(option('-h, --help', HELP_TEXT).helpGroup(COMMON_HEADING))
    .addHelpText('after', () => `\nMessages that name docs/ mean the manual in ${fileURLToPath(packageFile('docs'))}`)
    .configureHelp({ groupItems: commonOptionsLast })
    .enablePositionalOptions()
    .showSuggestionAfterError()
    .exitOverride()
    .hook('preAction', (_program, command) => context.useFormat(outputFormat(command.optsWithGlobals())))
    .configureOutput({
      writeOut: (text) => context.io.out(text),
      writeErr: context.errUnescaped,
      // Errors are thrown, and printed by `report`.
      outputError: () => undefined,
      // A fixed width, so that the output is the same on every terminal and in the golden files.
      getOutHelpWidth: () => 120,
      getErrHelpWidth: () => 120,
      getOutHasColors: () => context.io.color,
      getErrHasColors: () => context.io.color,
    });
  await addCommands(program, args, context);
  addCompletionCommands(program, context);
  return program;
}

const commonOptionsLast: Help['groupItems'] = (all, visible, groupOf) => {
  const rank = (item: (typeof all)[number]): number => Number(groupOf(item) === COMMON_HEADING);
  return new Help().groupItems(
    [...all].sort((a, b) => rank(a) - rank(b)),
    visible,
    groupOf,
  );
};

function reportUsage(io: CliIo, args: readonly string[], error: CommanderError, program: Command): ExitCode {
  // Requested help and version are not errors. A group without a command has already printed its help.
  if (error.exitCode === 0) return EXIT_CODES.ok;
  if (error.code !== 'commander.help') {
    const message = error.message.replace(/^error: /, '').replace(/\s*\n\s*/g, ' ');
    const advice = forActionOption(program, args, error.code) || withSuggestion(args, message);
    report(io, args, 'INVALID_ARGUMENT', `${message}${advice}${forExcessArgument(program, error.code)}`);
  }
  return EXIT_CODES.usage;
}

function reportError(io: CliIo, args: readonly string[], thrown: unknown): ExitCode {
  const code: ErrorCode = thrown instanceof QuorateError ? thrown.code : 'UNKNOWN_SERVER_ERROR';
  report(io, args, code, messageOf(thrown));
  if (args.includes('--debug') && thrown instanceof Error) io.err(linesText(String(thrown.stack).split('\n')));
  return exitCodeOf(code);
}

/** Error codes that are not printed, because their names add nothing to the message. */
const QUIET_CODES: readonly ErrorCode[] = [
  'INVALID_ARGUMENT',
  'STORAGE_STATE',
  'KAFKA_STORAGE_ERROR',
  'INCONSISTENT_CLUSTER_ID',
  'UNREACHABLE',
  'UNKNOWN_SERVER_ERROR',
];

function report(io: CliIo, args: readonly string[], code: ErrorCode, message: string): void {
  if (wantsJson(args)) {
    io.err(linesText(JSON.stringify({ error: { code, message } })));
    return;
  }
  const name = QUIET_CODES.includes(code) ? '' : `${code}: `;
  const label = io.color ? '\u001b[31merror:\u001b[0m' : 'error:';
  for (const line of message.split('\n')) {
    const wrapped = wrapLine(`error: ${name}${visibleText(line)}`, io.columns() ?? Number.POSITIVE_INFINITY);
    io.err(`${wrapped.join('\n').replace('error:', label)}\n`);
  }
}

/** Also works if the arguments could not be parsed. */
function wantsJson(args: readonly string[]): boolean {
  return args.some(
    (arg, index) =>
      arg === '--json' ||
      arg === '-ojson' ||
      arg === '--output=json' ||
      (arg === 'json' && ['-o', '--output'].includes(args[index - 1] ?? '')),
  );
}
