/** The options of every command. They may come before or after the command's name. */
import { type Command, InvalidArgumentError, Option } from 'commander';
import { QuorateError } from '../base/error.ts';
import { addressText, parseAddressList } from '../config/address.ts';
import { DEFAULT_CONFIG_FILE } from '../config/config.ts';
import type { CliContext } from './cli-context.ts';

const OUTPUT_FORMATS = ['text', 'json', 'yaml'] as const;
export type OutputFormat = (typeof OUTPUT_FORMATS)[number];

export const DEFAULT_TIMEOUT_SECONDS = 30;

const CONFIG_OPTION = new Option(
  '-c, --config <file>',
  `cluster.yaml or a Kafka .properties file (default: ${DEFAULT_CONFIG_FILE})`,
);

/** As parsed by commander. */
export interface TlsOptions {
  readonly tlsCa?: string;
  readonly tlsCert?: string;
  readonly tlsKey?: string;
  readonly commandConfig?: string;
}

/** As parsed by commander. */
export interface GlobalOptions extends TlsOptions {
  readonly output?: OutputFormat;
  readonly json?: true;
  readonly timeout?: number;
  readonly debug?: true;
  readonly config?: string;
  readonly bootstrapServer?: readonly string[];
  readonly bootstrapController?: readonly string[];
}

/** Of commands that work on one controller of the configuration. */
export interface NodeOptions extends GlobalOptions {
  readonly nodeId?: number;
}

/** Heading of these options in the help of a command, below the command's own. */
export const COMMON_OPTIONS = 'Common options:';

export const HELP_TEXT = 'show this help';

/** Adds the common options to the program itself, and to each command that can be run. */
export function addGlobalOptions(command: Command, configOption: Option = CONFIG_OPTION): Command {
  return command
    .optionsGroup(COMMON_OPTIONS)
    .addOption(new Option('-o, --output <format>', 'format of the results').choices(OUTPUT_FORMATS))
    .option('--json', 'the same as -o json')
    .option(
      '--timeout <seconds>',
      `how long to wait for an answer (default: ${DEFAULT_TIMEOUT_SECONDS})`,
      positiveNumber,
    )
    .option('--debug', 'print stack traces of errors')
    .addOption(configOption)
    .addOption(
      new Option('--bootstrap-server <host:port,…>', 'controllers to connect to, instead of those in the configuration')
        .argParser(addresses)
        .conflicts('bootstrapController'),
    )
    .addOption(
      new Option('--bootstrap-controller <host:port,…>', 'the same as --bootstrap-server').argParser(addresses),
    )
    .option('--tls-ca <file>', 'connect with TLS, and trust the authorities in this PEM file')
    .option('--tls-cert <file>', 'PEM file with the client certificate')
    .option('--tls-key <file>', "PEM file with the certificate's private key")
    .option('--command-config <file>', 'take certificates and user from the .properties file of a Kafka client')
    .optionsGroup('Options:');
}

/** Adds a command that can be run. */
export function subcommand(parent: Command, name: string, description: string): Command {
  return addGlobalOptions(parent.command(name).description(description));
}

/** The options of the command that is running. */
export function globalOptions(command: Command): GlobalOptions {
  return command.optsWithGlobals<GlobalOptions>();
}

/** The action of a command: calls `work` with the options and arguments of the command line. */
export function runs<O extends GlobalOptions, A extends readonly unknown[]>(
  context: CliContext,
  work: (context: CliContext, options: O, ...args: A) => void | Promise<void>,
): (...given: unknown[]) => void | Promise<void> {
  return (...given) => {
    const command = given.at(-1) as Command;
    return work(context, globalOptions(command) as O, ...(given.slice(0, -2) as unknown as A));
  };
}

export function outputFormat(options: GlobalOptions): OutputFormat {
  return options.json === true ? 'json' : (options.output ?? 'text');
}

function addresses(text: string): readonly string[] {
  const parsed = parseAddressList(text);
  if (typeof parsed === 'string') throw new InvalidArgumentError(parsed);
  return parsed.map(addressText);
}

function positiveNumber(text: string): number {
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

export const MAX_INT32 = 2_147_483_647;

/** Parses the id of a node, or the number of a partition. */
export const idNumber: (text: string) => number = wholeNumber(0, MAX_INT32);

/** Collects the values of a repeatable option. Does not split at commas, because names may contain them. */
export function gather(text: string, before: readonly string[] | undefined): readonly string[] {
  return [...(before ?? []), text];
}

/** An error for a wrong combination of options. */
export function usageError(message: string): QuorateError {
  return new QuorateError('INVALID_ARGUMENT', message);
}
