/** `quorate config validate` and `show`: read a configuration as a node does at its start. */

import { textTable } from '../../base/text/text-table.ts';
import { DEFAULT_CONFIG_FILE } from '../../config/config.ts';
import { hostEnvironmentOf } from '../../config/host-environment.ts';
import { loadConfigOrDefault } from '../../config/load-config.ts';
import { nodeConfig, ownIdOf } from '../../config/node-config.ts';
import { type ShownSetting, withoutSecrets } from '../../config/shown-settings.ts';
import { validateNode } from '../../node/checks/check-node.ts';
import { type ConfigOptions, type Configuration, configurationOrProblems, nodeOf } from '../../node/configured-node.ts';
import type { CliContext } from '../cli-context.ts';
import { command, group } from '../command.ts';
import { CONFIG_FILE, OVERRIDE } from '../config-options.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { idNumber, option } from '../options.ts';
import { yamlText } from '../yaml-text.ts';

const VALIDATE = [
  CONFIG_FILE,
  option('--node-id <id>', 'check this controller, and show its settings', idNumber),
  OVERRIDE,
] as const;
const SHOW = [
  CONFIG_FILE,
  option('--node-id <id>', 'show only the settings of this controller', idNumber),
  OVERRIDE,
] as const;

export const CONFIG_COMMANDS = group(
  command(
    'validate',
    'list all problems in a configuration, and what would keep its node from starting',
    VALIDATE,
    validate,
  ),
  command('show', 'show each setting in effect, and where it comes from', SHOW, show),
);

async function validate({ io, print, exitWith }: CliContext, given: ConfigOptions, named?: string): Promise<void> {
  const options = { ...given, ...(named !== undefined && { config: named }) };
  const loaded = configurationOrProblems(options);
  if (!('config' in loaded)) {
    print({ file: options.config ?? DEFAULT_CONFIG_FILE, valid: false, problems: loaded, warnings: [] }, () => loaded);
    exitWith(EXIT_CODES.usage);
    return;
  }
  const { file, config } = loaded;
  const nodeId = options.nodeId ?? (config === null ? null : ownIdOf(config));
  const node = nodeId === null && (config?.controllers.length ?? 0) > 1 ? null : nodeOf(loaded, nodeId);
  const checked = node === null ? { problems: [], warnings: [] } : await validateNode(io, node);
  const { problems } = checked;
  const warnings = [...loaded.warnings, ...checked.warnings];
  const valid = problems.length === 0;
  const settings = config === null || nodeId === null ? null : withoutSecrets(nodeConfig(config, nodeId));
  print({ file, valid, problems, warnings, ...(settings !== null && { node: settings }) }, () => [
    ...warnings.map((warning) => `warning: ${warning}`),
    ...(valid ? [`${file} is valid: ${contentOf(loaded)}`] : problems),
    ...(settings === null || options.nodeId === undefined ? [] : yamlText(settings).trimEnd().split('\n')),
  ]);
  if (!valid) exitWith(EXIT_CODES.usage);
}

function contentOf({ config, broker }: Configuration): string {
  const controllers = config === null ? [] : [`controllers ${config.controllers.map(({ id }) => id).join(', ')}`];
  return [...controllers, ...(broker === null ? [] : [`broker ${broker.nodeId}`])].join('; ');
}

function show({ io, print }: CliContext, options: ConfigOptions, named?: string): void {
  const { config, warnings, settings } = loadConfigOrDefault(named ?? options.config, hostEnvironmentOf(options));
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
