/**
 * How commands are declared. The types of a command's options and arguments follow from their declarations:
 *
 *     const DELETE = [argument('<name>'), option('--wait <ms>', 'how long', wholeNumber(0, 1000)), DRY_RUN] as const;
 *     command('delete', 'delete a topic', DELETE, remove);
 *     function remove(context: CliContext, options: OptionsOf<typeof DELETE>, name: string) { … options.wait … }
 */
import type { Argument, CommandUnknownOpts, InferArgument } from '@commander-js/extra-typings';
import { must } from '../base/assert.ts';
import type { CliContext } from './cli-context.ts';
import {
  COMMON_HEADING,
  COMMON_OPTIONS,
  type GlobalOptions,
  isConnectionOption,
  type Parts,
  type ValuesOf,
} from './options.ts';

/** The options that the function of a command gets: those in `P`, and the common ones. */
export type OptionsOf<P extends Parts> = GlobalOptions & ValuesOf<P>;

/** The values of the arguments in `P`, in order. */
type ArgumentsOf<P> = P extends readonly [infer First, ...infer Rest]
  ? First extends Argument<infer Usage, infer Default, infer Parsed, infer Required, infer Choices>
    ? [InferArgument<Usage, Default, Parsed, Required, Choices>, ...ArgumentsOf<Rest>]
    : ArgumentsOf<Rest>
  : [];

type Work<P extends Parts> = (
  context: CliContext,
  options: OptionsOf<P>,
  ...args: ArgumentsOf<P>
) => void | Promise<void>;

/** Adds options, an action or further commands to a command of commander. */
export type Definition = (target: CommandUnknownOpts, context: CliContext) => void;

/** Makes a command call `work`. For commands at the top, whose names are in `commands.ts`. */
export function runs<const P extends Parts>(parts: P, work: NoInfer<Work<P>>): Definition {
  return (target, context) => {
    addParts(target, parts);
    target.action(() =>
      work(context, target.optsWithGlobals() as OptionsOf<P>, ...(target.processedArgs as ArgumentsOf<P>)),
    );
  };
}

/** A command that can be run. `what` describes it in the help. */
export function command<const P extends Parts>(
  name: string,
  what: string,
  parts: P,
  work: NoInfer<Work<P>>,
): Definition {
  return named(name, what, runs(parts, work));
}

/** For a command that connects to nothing. It accepts the options of a connection, but its help leaves them out. */
export function offline(definition: Definition): Definition {
  return (parent, context) => {
    definition(parent, context);
    const added = must(parent.commands.at(-1), 'the definition adds a command');
    const usual = added.createHelp();
    added.configureHelp({
      ...added.configureHelp(),
      visibleOptions: (shown) => usual.visibleOptions(shown).filter((each) => !isConnectionOption(each)),
    });
  };
}

/** Several commands, in the order of the help. */
export function group(...commands: readonly Definition[]): Definition {
  return (target, context) => {
    for (const add of commands) add(target, context);
  };
}

/** Puts a command or a group under a name. */
export function named(name: string, what: string, definition: Definition): Definition {
  return (parent, context) => definition(parent.command(name).description(what), context);
}

/**
 * Adds the common options, and then `parts`. An option in `parts` takes the place of a common one with the same flag.
 */
export function addParts(target: CommandUnknownOpts, parts: Parts): void {
  const own = parts.filter((part) => 'flags' in part);
  const common = COMMON_OPTIONS.map(
    (option) => own.find(({ long }) => long === option.long) ?? option.helpGroup(COMMON_HEADING),
  );
  for (const option of new Set([...common, ...own])) target.addOption(option);
  for (const part of parts) if (!('flags' in part)) target.addArgument(part);
}
