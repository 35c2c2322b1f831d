/**
 * Refuses a stored config that is meant to protect a controller, but that no controller reads from the metadata. Kafka
 * stores some of these, and its controllers ignore them too, so the operator would trust a rule that does not hold.
 */
import { type Failure, failure } from '../../base/error.ts';
import { isOnlyObeyedInFile, refusedRowOf, splitKey } from '../../base/settings/kafka/find-setting.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import type { LastingContext } from '../context.ts';

/** `resourceName`: the id of the node for which the config is to be stored. */
export function unobeyedConfigProblem(
  { state, options, isController }: Pick<LastingContext, 'state' | 'options' | 'isController'>,
  resourceName: string,
  name: string,
): Failure | null {
  const nodeId = Number(resourceName);
  if (resourceName === DEFAULT_BROKER_RESOURCE || !isController(nodeId)) return null;
  const { listener, bare } = splitKey(name);
  const isOfControllerListener = listener !== null && options.listenerNames.includes(listener.toUpperCase());
  // The broker of a node with both roles reads the other configs.
  if (!isOfControllerListener && state.brokers.get(nodeId) !== undefined) return null;
  const refused = refusedRowOf(bare);
  if (refused === undefined && !isOnlyObeyedInFile(bare)) return null;
  const way = refused?.instead ?? "write it into the node's file, and restart the node";
  return failure('INVALID_CONFIG', `controller ${nodeId} would not obey a stored '${name}'; instead, ${way}`);
}
