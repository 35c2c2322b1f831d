/** `quorate config validate` and `show`: read a configuration as a controller does at its start. */

import { QuorateError } from '../base/error.ts';
import { DEFAULT_CONFIG_FILE } from '../config/config.ts';
import { type LoadedConfig, loadConfigOrDefault } from '../config/load-config.ts';
import { nodeConfig, ownIdOf } from '../config/node-config.ts';
import { type ShownSetting, withoutSecrets } from '../config/shown-settings.ts';
import type { CliContext } from './cli-context.ts';
import { command, group } from './command.ts';
import { EXIT_CODES } from './exit-codes.ts';
import { argument, idNumber, type NodeOptions, option } from './options.ts';
import { textTable } from './text-table.ts';
import { yamlText } from './yaml-text.ts';

const FILE = argument('[file]', 'cluster.yaml or a Kafka .properties file; the same as -c');
const VALIDATE = [FILE, option('--node-id <id>', 'also show the settings of this controller', idNumber)] as const;
const SHOW = [FILE, option('--node-id <id>', 'show only the settings of this controller', idNumber)] as const;

export const CONFIG_COMMANDS = group(
  command('validate', 'list all problems in a configuration file, with line and column', VALIDATE, validate),
  command('show', 'show each setting in effect, and where it comes from', SHOW, show),
);

function validate({ print, exitWith }: CliContext, options: NodeOptions, named?: string): void {
  const loaded = loadedOrProblems(named ?? options.config);
  if (!('config' in loaded)) {
    const file = named ?? options.config ?? DEFAULT_CONFIG_FILE;
    print({ file, valid: false, problems: loaded, warnings: [] }, () => loaded);
    exitWith(EXIT_CODES.usage);
    return;
  }
  const { config, warnings } = loaded;
  const { file } = config;
  const nodeId = options.nodeId ?? ownIdOf(config);
  const node = nodeId === null ? null : withoutSecrets(nodeConfig(config, nodeId));
  const data = { file, valid: true, problems: [], warnings, ...(node === null ? {} : { node }) };
  print(data, () => [
    ...warnings.map((warning) => `warning: ${warning}`),
    `${file} is valid: controllers ${config.controllers.map(({ id }) => id).join(', ')}`,
    ...(node === null ? [] : yamlText(node).trimEnd().split('\n')),
  ]);
}

function show({ io, print }: CliContext, options: NodeOptions, named?: string): void {
  const { config, warnings, settings } = loadConfigOrDefault(named ?? options.config);
  for (const warning of warnings) io.err(`warning: ${warning}\n`);
  const nodeId = options.nodeId ?? ownIdOf(config);
  // Throws if there is no such controller.
  if (nodeId !== null) nodeConfig(config, nodeId);
  const shown = settings(nodeId);
  print({ file: config.file, nodeId, settings: shown }, () =>
    textTable(shown, { Setting: (setting) => setting.name, Value: valueText, From: (setting) => setting.from }),
  );
}

function valueText({ value }: ShownSetting): string {
  if (value === null) return '-';
  return typeof value === 'string' ? value : JSON.stringify(value);
}

/** The configuration, or one line for each problem. `file` undefined: the default configuration. */
export function loadedOrProblems(file: string | undefined): LoadedConfig | readonly string[] {
  try {
    return loadConfigOrDefault(file);
  } catch (thrown) {
    if (!(thrown instanceof QuorateError) || thrown.code !== 'INVALID_ARGUMENT') throw thrown;
    return thrown.message.split('\n');
  }
}
