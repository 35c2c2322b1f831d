/**
 * Converts the text of a variable into a value for the schema. Lists and maps have the syntax of cluster.yaml; other
 * values stay strings.
 */

import { addressText, isLoopbackHost, parseAddress } from '../address.ts';
import { QUORATE } from '../config.ts';
import { shown } from '../config-problem.ts';
import { parseYaml } from '../limited-yaml.ts';
import { listItems } from '../plain-data.ts';
import type { SettingKind } from '../schema.ts';

/** The log directory of controllers that are given only by id and address. */
export const DEFAULT_DIRECTORY = '/var/lib/quorate';

export type ReadValue = { readonly value: unknown } | { readonly problem: string };

/** `key` is the last key of the path in cluster.yaml. */
export function readVariable(key: string, kind: SettingKind, text: string): ReadValue {
  if (kind === 'value' || kind === 'section') return { value: text };
  if (key === 'controllers' && /^\s*\d+@/.test(text)) return controllersAt(listItems(text));
  if (kind === 'list' && !/^\s*(\[|- )/.test(text)) return { value: listItems(text) };
  const document = parseYaml(text);
  if (!('what' in document)) return { value: document.toJS() as unknown };
  if (!document.isSyntax) return { problem: document.what };
  // Do not print the text: it may contain passwords of users.
  const what = key === 'security' ? 'is not valid YAML' : `is ${shown(text)}, which is not valid YAML`;
  return { problem: `${what}; allowed: as in cluster.yaml, or JSON` };
}

/**
 * Reads `id@host:port`. Each controller binds its port on all interfaces, or only on the loopback interface if the
 * address is local.
 */
function controllersAt(list: readonly string[]): ReadValue {
  const controllers: unknown[] = [];
  for (const item of list) {
    const [, id, rest = ''] = /^(\d{1,10})@(.*)$/.exec(item) ?? [];
    const address = parseAddress(rest);
    if (id === undefined || address === null || address.host === '')
      return { problem: `${shown(item)} is not a controller; allowed: id@host:port,…, or a list as in cluster.yaml` };
    const reached = addressText(address);
    controllers.push({
      id: Number(id),
      dir: DEFAULT_DIRECTORY,
      listeners: { [QUORATE]: isLoopbackHost(address.host) ? reached : `:${address.port}` },
      advertised: { [QUORATE]: reached },
    });
  }
  return { value: controllers };
}
