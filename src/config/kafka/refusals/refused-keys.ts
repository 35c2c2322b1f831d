/**
 * Finds the keys of a Kafka file by which Kafka's controllers protect something, and Quorate's cannot. If such a key
 * were ignored, the controller would start without the protection. So the operator has to write something else, or to
 * name the key in `quorate.ignored.keys`.
 */
import { refusedRowOf, splitKey } from '../../../base/settings/kafka/find-setting.ts';
import type { RefusedRow } from '../../../base/settings/kafka/setting-rows.ts';
import { type ConfigProblem, problem, shown } from '../../config-problem.ts';
import type { KafkaFile } from '../kafka-file.ts';
import { IGNORED_KEYS_KEY } from '../kafka-keys.ts';

/** The protocol of each listener of the controller, by its name. */
export type ListenerProtocols = ReadonlyMap<string, string>;

/** Rejects the file for a key with which no controller starts. */
export function rejectRefusedKeys(file: KafkaFile, protocols: ListenerProtocols): void {
  for (const { key, message } of find(file, protocols, true)) file.refuse(key, message);
}

/** The keys with which a controller starts all the same. */
export function unobeyedKeys(file: KafkaFile, protocols: ListenerProtocols): readonly ConfigProblem[] {
  return find(file, protocols, false).map(({ key, message }) => problem([key], message));
}

/** Follows a setting and its value in a sentence: what is lost, and the two ways out. */
export function refusalText({ task, letsIn, instead }: RefusedRow, key: string, file: KafkaFile): string {
  const loss = `which ${task}. A controller does not obey that, so it lets in ${letsIn}`;
  return `${loss}. Instead, ${instead}. To accept the loss, set ${IGNORED_KEYS_KEY}=${[...file.ignored, key].join(',')}`;
}

export function mattersTo({ protocol }: RefusedRow, protocols: Iterable<string>): boolean {
  return [...protocols].some((each) => protocol?.test(each) ?? true);
}

function find(
  file: KafkaFile,
  protocols: ListenerProtocols,
  stopsStart: boolean,
): readonly { readonly key: string; readonly message: string }[] {
  return file.keys().flatMap((key) => {
    const row = refusedRowOf(splitKey(key).bare);
    if (row === undefined || (row.stopsStart ?? false) !== stopsStart) return [];
    if (!mattersTo(row, protocolsUsing(file, key, row, protocols))) return [];
    const value = file.value(key);
    if (value === null || row.harmless?.test(value)) return [];
    return { key, message: `is ${shown(value)}, ${refusalText(row, key, file)}` };
  });
}

/** A listener that has its own value does not use the one for all listeners. */
function protocolsUsing(file: KafkaFile, key: string, row: RefusedRow, protocols: ListenerProtocols): string[] {
  const { listener } = splitKey(key);
  const usesKey = (name: string): boolean =>
    listener === null ? row.protocol === undefined || !file.has(`listener.name.${name}.${key}`) : name === listener;
  return [...protocols].flatMap(([name, protocol]) => (usesKey(name.toLowerCase()) ? protocol : []));
}
