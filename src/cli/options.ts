/** Declares options and parses their values. Has the options that several commands share. */

import { Argument, type InferOptions, InvalidArgumentError, Option } from '@commander-js/extra-typings';
import { MAX_INT32 } from '../base/ids.ts';
import { addressText, parseAddressList } from '../config/address.ts';
import { DEFAULT_CONFIG_FILE } from '../config/config.ts';

/** The options and arguments of a command, in the order of its help. */
export type Parts = readonly (Option | Argument)[];

/** The values of the options in `P`, by name: `--dry-run` becomes `dryRun?: true`. */
export type ValuesOf<P> = P extends readonly [infer First, ...infer Rest] ? ValueOf<First> & ValuesOf<Rest> : unknown;

type ValueOf<Part> =
  Part extends Option<infer Usage, infer Preset, infer Default, infer Parsed, infer Mandatory, infer Choices>
    ? InferOptions<unknown, Usage, Default, Parsed, Mandatory, Preset, Choices>
    : unknown;

/** `parse` converts the value. It gets the earlier value too, if the option is repeated. */
export function option<Usage extends string, T = undefined>(
  usage: Usage,
  what: string,
  parse?: (text: string, before: T) => T,
): Option<Usage, undefined, undefined, NoInfer<T>> {
  const plain = new Option<Usage, undefined, undefined, T>(usage, what);
  return parse === undefined ? plain : plain.argParser(parse);
}

export function argument<Usage extends string>(usage: Usage, what?: string): Argument<Usage> {
  return new Argument(usage, what);
}

/**
 * Stores the value of an option under `name`, not under the name that commander takes from its flag. The type says the
 * same.
 */
export function storedAs<Name extends string, T>(
  name: Name,
  given: Option<string, undefined, undefined, T>,
): Option<`--${Name} <value>`, undefined, undefined, T extends undefined ? true : T> {
  return Object.assign(given, { attributeName: () => name, negate: false }) as never;
}

const OUTPUT_FORMATS = ['text', 'json', 'yaml'] as const;
export type OutputFormat = (typeof OUTPUT_FORMATS)[number];

export const DEFAULT_TIMEOUT_SECONDS = 30;

const CONNECTION_OPTIONS = [
  option('--bootstrap-server <host:port,…>', 'controllers to connect to, instead of those in the configuration')
    .argParser(addresses)
    .conflicts('bootstrapController'),
  option('--bootstrap-controller <host:port,…>', 'the same as --bootstrap-server', addresses),
  option('--tls-ca <file>', 'connect with TLS, and trust the CA certificates in this PEM file'),
  option('--tls-cert <file>', 'PEM file with the client certificate'),
  option('--tls-key <file>', "PEM file with the certificate's private key"),
  option('--command-config <file>', 'read the TLS and SASL settings from the .properties file of a Kafka client'),
] as const;

export function isConnectionOption(given: object): boolean {
  return CONNECTION_OPTIONS.some((each) => each === given);
}

/** The options of every command. They may come before or after the command's name. */
export const COMMON_OPTIONS = [
  option('-o, --output <format>', 'format of the results').choices(OUTPUT_FORMATS),
  option('--json', 'the same as -o json'),
  option('--timeout <seconds>', `how long to wait for a response (default: ${DEFAULT_TIMEOUT_SECONDS})`, seconds),
  option('--debug', 'print stack traces of errors'),
  option('-c, --config <file>', `server.properties or cluster.yaml (default: ${DEFAULT_CONFIG_FILE})`),
  ...CONNECTION_OPTIONS,
] as const;
export type GlobalOptions = ValuesOf<typeof COMMON_OPTIONS>;

/** Heading of the common options in the help of a command, below the command's own. */
export const COMMON_HEADING = 'Common options:';

export const HELP_TEXT = 'show this help';

/** Parses the id of a node, or the number of a partition. */
export const idNumber = wholeNumber(0, MAX_INT32);

export const DRY_RUN = option('--dry-run', 'check everything, change nothing');

export const NODE = option('--node-id <id>', 'id of this controller in the configuration', idNumber);
/** The options of commands that work on one controller of the configuration. */
export type NodeOptions = GlobalOptions & ValueOf<typeof NODE>;

export function outputFormat(options: GlobalOptions): OutputFormat {
  return options.json === true ? 'json' : (options.output ?? 'text');
}

function addresses(text: string): readonly string[] {
  const parsed = parseAddressList(text);
  if (typeof parsed === 'string') throw new InvalidArgumentError(parsed);
  return parsed.map(addressText);
}

function seconds(text: string): number {
  const value = Number(text);
  if (!(value >= 0.001 && value <= 86_400)) throw new InvalidArgumentError('allowed: seconds from 0.001 to 86400');
  return value;
}

/** Parses a whole number as the value of an option. */
export function wholeNumber(min: number, max: number): (text: string) => number {
  return (text) => {
    const value = /^-?\d{1,15}$/.test(text) ? Number(text) : Number.NaN;
    if (!(value >= min && value <= max))
      throw new InvalidArgumentError(`allowed: a whole number from ${min} to ${max}`);
    return value;
  };
}

/** Collects the values of a repeatable option. Does not split at commas, because names may contain them. */
export function gather(text: string, before: readonly string[] | undefined): readonly string[] {
  return [...(before ?? []), text];
}
