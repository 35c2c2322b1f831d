/** `quorate controller`: runs one controller until it is stopped. */

import { InvalidArgumentError } from '@commander-js/extra-typings';
import { ADDRESS_ALLOWED, type Address, parseAddress } from '../../config/address.ts';
import { readNode } from '../../node/read-config.ts';
import { runOnlyController } from '../../node/supervisor/run-controller.ts';
import type { CliContext } from '../cli-context.ts';
import { type OptionsOf, runs } from '../command.ts';
import { CONFIG_FILE, OVERRIDE, withFile } from '../config-options.ts';
import { option } from '../options.ts';
import { FIRST_START } from '../storage/format-options.ts';

/** The options of commands that run a node. */
export const RUN = [
  ...FIRST_START,
  OVERRIDE,
  option('--http <host:port>', 'serve the console, metrics and probes at this address', listenAddress),
  // The previous release runs this before a rolling restart, so its name and its output must stay.
  option('--check-restart', 'only check that the running node could start again').hideHelp(),
] as const;

const CONTROLLER = [
  CONFIG_FILE,
  ...RUN,
  // For `quorate dev`: its children must not outlive it, however it ends.
  option('--exit-with-parent', 'stop when standard input ends').hideHelp(),
] as const;

export const CONTROLLER_COMMAND = runs(CONTROLLER, run);

/** Parses the value of an option that names an address to bind. */
export function listenAddress(text: string): Address {
  const address = parseAddress(text);
  if (address === null) throw new InvalidArgumentError(`Allowed: ${ADDRESS_ALLOWED}.`);
  return address;
}

async function run({ io, exitWith }: CliContext, given: OptionsOf<typeof CONTROLLER>, named?: string): Promise<void> {
  io.surviveDiagnosticSignals?.();
  const options = withFile(given, named);
  const written = readNode(io, options);
  exitWith(await runOnlyController(io, { ...written, http: options.http ?? written.http }, options));
}
