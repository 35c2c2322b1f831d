/** Suggestions for users who know the commands of other programs. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { closestName } from '../base/text/closest-name.ts';
import { shellWord } from '../base/text/shell-word.ts';

const COMMANDS: Readonly<Record<string, string>> = {
  status: 'cluster health, or quorum describe --status',
  health: 'cluster health',
  controllers: 'quorum describe --replication',
  members: 'quorum describe --replication',
  'member list': 'quorum describe --replication',
  leader: 'quorum describe --status',
  version: '--version',
  start: 'controller, or dev to try a whole cluster on this machine',
  format: 'storage format',
  backup: 'snapshot save',
  restore: 'snapshot restore',
};

const GROUPS =
  "only brokers know consumer groups: use Kafka's kafka-consumer-groups with a broker's address, or the console";

const UNKNOWN_COMMAND = /^unknown command '([^']+)'/;
const MISSING_OPTION = /^required option '(--[\w-]+)/;
/** What other programs call the option for the addresses to connect to. */
const ADDRESSES = /^unknown option '--(bootstrap|brokers?|endpoints?)'/;
/** Maximum number of wrong letters in an option. */
const MISTYPED = 2;

/** Users of Kafka's tools type `topics --list`. Returns the advice to use `topics list`, or '' if none fits. */
export function forActionOption(program: CommandUnknownOpts, args: readonly string[], errorCode: string): string {
  const group = program.commands.find((child) => child.name() === args[0]);
  if (errorCode !== 'commander.unknownOption' || group === undefined) return '';
  const names = group.commands.map((child) => child.name());
  const action = names.includes(args[1] ?? '') ? undefined : names.find((name) => args.includes(`--${name}`));
  return action === undefined ? '' : `; use quorate ${group.name()} ${action}`;
}

/** A suggestion to append to the error message of a wrong command line; '' if there is none. */
export function withSuggestion(args: readonly string[], message: string): string {
  const [, unknown] = UNKNOWN_COMMAND.exec(message) ?? [];
  const command = args[0] === unknown && unknown !== undefined ? COMMANDS[unknown] : undefined;
  if (args[0] === unknown && (unknown === 'groups' || unknown === 'consumer-groups')) return `; ${GROUPS}`;
  if (command !== undefined) return `; use quorate ${command}`;
  if (ADDRESSES.test(message)) return '; use --bootstrap-server';
  const [, missing] = MISSING_OPTION.exec(message) ?? [];
  if (missing === undefined) return '';
  const name = args[2];
  if (missing === '--topic' && name !== undefined && !name.startsWith('-')) return `; use --topic ${name}`;
  const typed = args.find((arg) => arg.startsWith('--') && closestName(arg, [missing], MISTYPED) !== null);
  return typed === undefined ? '' : `; write ${missing} instead of ${typed}`;
}

/** The options that name what a command is about, by its group. */
const SUBJECTS: Readonly<Record<string, string>> = {
  topics: '--topic',
  partitions: '--topic',
  brokers: '--id',
  cluster: '--id',
};

/** For `topics describe t`, names the option that the word belongs to; '' if there is none. `program` has parsed. */
export function forExcessArgument(program: CommandUnknownOpts, errorCode: string): string {
  if (errorCode !== 'commander.excessArguments') return '';
  const below = (parent?: CommandUnknownOpts): CommandUnknownOpts | undefined =>
    parent?.commands.find((child) => child.name() === parent.args[0]);
  const command = below(below(program));
  const flag = SUBJECTS[program.args[0] ?? ''];
  if (command?.options.some(({ long }) => long === flag) !== true || command.registeredArguments.length > 0) return '';
  return ` Use ${flag} ${shellWord(command.args[0] ?? '')}`;
}

const MS = { ms: 1, s: 1000, m: 60_000, min: 60_000, h: 3_600_000, d: 86_400_000, w: 604_800_000 };
const [KIB, MIB, GIB] = [2 ** 10, 2 ** 20, 2 ** 30];
const BYTES = { k: KIB, kb: KIB, kib: KIB, m: MIB, mb: MIB, mib: MIB, g: GIB, gb: GIB, gib: GIB };

/**
 * Settings are plain numbers, as in Kafka. Converts values such as `7d` or `1GB` to the unit of the setting; null: not
 * such a value.
 */
export function plainNumber(setting: string, value: string): number | null {
  const [, number = '', unit = ''] = /^(\d+)\s*([a-z]+)$/i.exec(value) ?? [];
  const units = setting.endsWith('.ms') ? MS : setting.endsWith('.bytes') ? BYTES : {};
  const factor = new Map<string, number>(Object.entries(units)).get(unit.toLowerCase());
  return factor === undefined ? null : Number(number) * factor;
}
