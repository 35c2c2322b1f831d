// The text of docs/commands.md, from the declarations that `quorate --help` prints.
import { CliContext } from '../dist/cli/cli-context.js';
import { COMMON_OPTIONS } from '../dist/cli/options.js';
import { buildProgram } from '../dist/cli/run-cli.js';

/** @typedef {import('@commander-js/extra-typings').CommandUnknownOpts} Command */

/** @param {(head: readonly string[], rows: readonly (readonly string[])[]) => string} table */
export async function commandReference(table) {
  // No command runs, so nothing else of the process is needed.
  const context = new CliContext(/** @type {import('../dist/cli/cli-io.js').CliIo} */ ({ version: '' }));
  const names = (await buildProgram([], context)).commands.map((command) => command.name());
  const program = await buildProgram(names, context);
  const help = program.createHelp();
  /** @type {ReadonlySet<unknown>} */
  const common = new Set(COMMON_OPTIONS);
  /** @param {string} term @param {string} text */
  const row = (term, text) => [`\`${term}\``, text.replace(/[<*]/g, '\\$&')];
  /** @param {Command} command @param {boolean} isCommon */
  const optionRows = (command, isCommon) =>
    command.options
      .filter((option) => !option.hidden && common.has(option) === isCommon)
      .map((option) => row(option.flags, help.optionDescription(option)));
  /** @param {Command} command */
  const below = (command) => help.visibleCommands(command).filter((each) => each.name() !== 'help');
  /** @param {Command} command @param {string} name @returns {string[]} */
  const sections = (command, name) => {
    const heading = `${name.includes(' ') ? '###' : '##'} ${name}`;
    const inner = below(command).flatMap((each) => sections(each, `${name} ${each.name()}`));
    if (inner.length > 0) return [heading, ...inner];
    const rows = [
      ...help.visibleArguments(command).map((each) => row(each.name(), help.argumentDescription(each))),
      ...optionRows(command, false),
    ];
    const usage = `${row(help.commandUsage(command), command.description()).join(': ')}.`;
    return [heading, usage, ...(rows.length === 0 ? [] : [table(['takes', 'meaning'], rows)])];
  };
  const top = below(program);
  const index = top.map((each) => [`[${each.name()}](#${each.name()})`, each.description()]);
  return [
    table(['command', 'what it does'], index),
    '## Common options',
    table(['option', 'meaning'], optionRows(program, true)),
    ...top.flatMap((each) => sections(each, each.name())),
  ].join('\n\n');
}
