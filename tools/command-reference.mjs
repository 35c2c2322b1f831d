// The text of docs/commands.md, from the declarations that `quorate --help` prints. It explains an option that many
// commands take only once.
import { CliContext } from '../dist/cli/cli-context.js';
import { COMMON_OPTIONS } from '../dist/cli/options.js';
import { buildProgram } from '../dist/cli/run-cli.js';

/** @typedef {import('@commander-js/extra-typings').CommandUnknownOpts} Command */
/** @typedef {(head: readonly string[], rows: readonly (readonly string[])[]) => string} Table */
/** @typedef {{ name: string, term: string, meaning: string }} Part An option or an argument. */
/** @typedef {{ name: string, command: Command, isGroup: boolean, parts: readonly Part[] }} Entry */

/** An option is shared if at least this many commands take it with the same meaning. */
const MIN_SHARING_COMMANDS = 5;
/** Only pods run these, so the manual leaves their options to `--help`. */
const POD_COMMANDS = ['kubernetes prepare-pod', 'kubernetes prepare-strimzi', 'kubernetes pre-stop'];
/** @type {ReadonlySet<unknown>} */
const COMMON = new Set(COMMON_OPTIONS);

/** @param {Table} table */
export async function commandReference(table) {
  // No command runs, so nothing else of the process is needed.
  const context = new CliContext(/** @type {import('../dist/cli/cli-io.js').CliIo} */ ({ version: '' }));
  const names = (await buildProgram([], context)).commands.map((command) => command.name());
  const program = await buildProgram(names, context);
  const entries = entriesBelow(program, '');
  const shared = sharedOptions(entries);
  const index = subcommands(program).map((each) => [link(each.name()), each.description()]);
  return [
    table(['command', 'what it does'], index),
    '## Common options',
    table(['option', 'meaning'], optionsOf(program, true).map(row)),
    '## Shared options',
    'A command takes these where its first line lists them.',
    table(['option', 'meaning'], shared.map(row)),
    ...entries.flatMap((entry) => section(entry, entries, shared, table)),
  ].join('\n\n');
}

/** @param {Command} parent @param {string} prefix @returns {Entry[]} */
function entriesBelow(parent, prefix) {
  return subcommands(parent).flatMap((command) => {
    const name = `${prefix}${command.name()}`;
    const inner = entriesBelow(command, `${name} `);
    const parts = [...argumentsOf(command), ...optionsOf(command, false)];
    return [{ name, command, isGroup: inner.length > 0, parts }, ...inner];
  });
}

/** @param {Command} command */
function subcommands(command) {
  const visible = command.createHelp().visibleCommands(command);
  return visible.filter((each) => each.name() !== 'help');
}

/** @param {Command} command @returns {Part[]} */
function argumentsOf(command) {
  const help = command.createHelp();
  return help
    .visibleArguments(command)
    .map((each) => ({ name: each.name(), term: each.name(), meaning: help.argumentDescription(each) }));
}

/** @param {Command} command @param {boolean} isCommon @returns {Part[]} */
function optionsOf(command, isCommon) {
  const help = command.createHelp();
  return command.options
    .filter((each) => !each.hidden && COMMON.has(each) === isCommon)
    .map((each) => ({ name: `--${each.name()}`, term: each.flags, meaning: help.optionDescription(each) }));
}

/** Of several meanings of one name, only the most frequent is shared. @param {readonly Entry[]} entries */
function sharedOptions(entries) {
  const uses = (/** @type {Part} */ option) => entries.filter(({ parts }) => includes(parts, option)).length;
  return entries
    .flatMap(({ parts }) => parts)
    .filter((part) => part.name.startsWith('--') && uses(part) >= MIN_SHARING_COMMANDS)
    .sort((a, b) => uses(b) - uses(a))
    .filter((part, index, all) => all.findIndex(({ name }) => name === part.name) === index);
}

/** @param {Entry} entry @param {readonly Entry[]} entries @param {readonly Part[]} shared @param {Table} table */
function section({ name, command, isGroup, parts }, entries, shared, table) {
  const heading = `${name.includes(' ') ? '###' : '##'} ${name}`;
  if (isGroup) return [heading];
  const own = parts.filter((part) => !includes(shared, part));
  const listed = parts.filter((part) => includes(shared, part)).map((part) => ` [${part.term}]`);
  const others = own.some((part) => part.name.startsWith('--')) ? ' [options]' : '';
  const usage = command
    .createHelp()
    .commandUsage(command)
    .replace(' [options]', `${others}${listed.join('')}`);
  const head = [heading, `\`${usage}\`: ${escaped(command.description())}.`];
  if (own.length === 0 || POD_COMMANDS.includes(name)) return head;
  return [...head, table(['takes', 'meaning'], rowsOf(name, own, entries))];
}

/**
 * Several parts that one earlier command explains become one row, which refers to it.
 *
 * @param {string} command @param {readonly Part[]} own @param {readonly Entry[]} entries
 */
function rowsOf(command, own, entries) {
  const firstWith = (/** @type {Part} */ part) => entries.find(({ parts }) => includes(parts, part))?.name ?? command;
  return own.flatMap((part) => {
    const first = firstWith(part);
    const alike = own.filter((each) => firstWith(each) === first);
    if (first === command || alike.length === 1) return [row(part)];
    return part === alike[0] ? [[alike.map(({ name }) => `\`${name}\``).join(', '), `as in ${link(first)}`]] : [];
  });
}

/** @param {readonly Part[]} parts @param {Part} wanted */
function includes(parts, wanted) {
  return parts.some(({ term, meaning }) => term === wanted.term && meaning === wanted.meaning);
}

/** @param {Part} part */
function row({ term, meaning }) {
  return [`\`${term}\``, escaped(meaning)];
}

/** @param {string} command */
function link(command) {
  return `[${command}](#${command.replaceAll(' ', '-')})`;
}

/** @param {string} text */
function escaped(text) {
  return text.replace(/[<*]/g, '\\$&');
}
