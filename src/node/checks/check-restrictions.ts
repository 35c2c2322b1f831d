/** Checks that a controller keeps out the clients that Kafka's would keep out with the same settings. */
import { readFile } from 'node:fs/promises';
import { QuorateError } from '../../base/error.ts';
import type { NodeConfig } from '../../config/config.ts';
import { unobeyedSettingsOf } from '../../config/node-config.ts';
import { IMPLICIT_OPTIONS, optionsIn } from '../../jvm/java-options.ts';
import { ifReadable } from '../watch/limits/kernel-files.ts';
import { type Finding, problem } from './doctor-finding.ts';
import type { CheckRules } from './purposes.ts';

/** A node that starts only logs these: the quorum may need it. */
export function checkRestrictions(controller: NodeConfig, { starts }: CheckRules): readonly Finding[] {
  return starts ? [] : unobeyedSettingsOf(controller).map((message) => problem('settings', message));
}

/**
 * Throws INVALID_ARGUMENT if the Java options of a running Kafka restrict what this controller would not. An operator's
 * shell lacks the variables of Kafka's service, and so may the new service.
 */
export async function requireOptionsObeyed({ unobeyedSettings }: NodeConfig, kafkaPid: number): Promise<void> {
  const listIn = async (name: string): Promise<readonly string[]> =>
    (await ifReadable(readFile(`/proc/${kafkaPid}/${name}`, 'utf8')))?.split('\0') ?? [];
  const variables = Object.fromEntries((await listIn('environ')).map((entry) => entry.split(/=(.*)/s, 2)));
  const lines = unobeyedSettings?.([...optionsIn(variables, IMPLICIT_OPTIONS), ...(await listIn('cmdline'))]) ?? [];
  if (lines.length === 0) return;
  throw new QuorateError('INVALID_ARGUMENT', lines.map((line) => `Kafka's process ${kafkaPid}: ${line}`).join('\n'));
}
