/** Accepts `-t=VALUE` and `-daemon` like Kafka's tools. Commander would make the equals sign a part of the value. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';

/** Splits each short option that is written with `=` into two arguments. Values of other options stay as they are. */
export function splitShortOptions(program: CommandUnknownOpts, args: readonly string[]): readonly string[] {
  const split: string[] = [];
  let command = program;
  let isValue = false;
  const takesValue = (flag: string): boolean =>
    command.options.some(({ short, long, required }) => required && (short === flag || long === flag));
  for (const [index, arg] of args.entries()) {
    if (!isValue && arg === '--') return [...split, ...args.slice(index)];
    const isJoined: boolean = !isValue && arg[2] === '=' && takesValue(arg.slice(0, 2));
    if (!isValue && arg === '-daemon' && command.name() === 'server') split.push('--daemon');
    else split.push(...(isJoined ? [arg.slice(0, 2), arg.slice(3)] : [arg]));
    if (!isValue) command = command.commands.find((each) => each.name() === arg) ?? command;
    isValue = !isValue && takesValue(arg);
  }
  return split;
}
