/** The source of a configuration that has no file, only environment variables. */
import { type ConfigSource, pathText } from '../config-problem.ts';
import { variableName } from './environment-names.ts';
import type { Environment } from './placeholders.ts';

export const ENVIRONMENT = 'the environment';

export const environmentSource: ConfigSource = {
  file: ENVIRONMENT,
  placeOf: () => ({ line: 0, column: 0 }),
  pathText,
  defines: () => false,
  // No variable sets this path, so name the one that would.
  variableAt: (path) => variableName(pathText(path.filter((part) => typeof part === 'string'))),
};

/** Whether a configuration without a file is possible. It needs the controllers, which have no default. */
export function hasControllers(environment: Environment): boolean {
  return (environment[variableName('controllers')] ?? '') !== '';
}

/** The option ` -c FILE` for a suggested command; empty if there is no file. */
export function configFlag(file: string): string {
  return file === ENVIRONMENT ? '' : ` -c ${file}`;
}
