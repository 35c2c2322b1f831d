/** The parts of the machine and of the command line that affect a configuration. */
import { hostname } from 'node:os';
import type { Environment } from './environment/placeholders.ts';

export interface HostEnvironment {
  readonly hostname: string;
  readonly environment: Environment;
  /** The values of `--override`, each `key=value`. */
  readonly overrides?: readonly string[];
  /** Where relative paths of a Kafka file start. Default: the working directory of this process. */
  readonly workingDirectory?: string;
  /** The directory that has the fixed paths of Kafka's container images, such as `etc/kafka/secrets`. Default: `/`. */
  readonly imageRoot?: string;
}

export const thisMachine: HostEnvironment = { hostname: hostname(), environment: process.env };

/** This machine, with the overrides of a command line. */
export function hostEnvironmentOf(options: { readonly override?: readonly string[] | undefined }): HostEnvironment {
  return { ...thisMachine, overrides: options.override ?? [] };
}

export function workingDirectoryOf(host: HostEnvironment): string {
  return host.workingDirectory ?? process.cwd();
}
