/**
 * Lets a Kafka broker try a change of its configs, and changes nothing. The broker combines the change with its file
 * and the stored configs, and asks each of its parts whether it could apply the result while it runs. Only then does it
 * forward the request to the active controller, as a dry run.
 */
import { ERROR_NUMBERS } from '../base/error.ts';
import { CONFIG_RESOURCE_TYPES } from '../metadata/records.ts';
import type { AlterConfigsCommand, IncrementalAlterConfigsCommand } from '../schema/commands/commands.ts';
import type { BrokerConnection, BrokerConnections } from './broker-connections.ts';
import { throwRejection } from './broker-errors.ts';

/** The change of one resource: some of its configs, or all of them. */
export type TriedChange =
  | ({ readonly kind: 'IncrementalAlterConfigs' } & IncrementalAlterConfigsCommand['resources'][number])
  | ({ readonly kind: 'AlterConfigs' } & AlterConfigsCommand['resources'][number]);

const OPERATIONS = { SET: 0, DELETE: 1, APPEND: 2, SUBTRACT: 3 } as const;
/** A policy is asked only after the broker has accepted the change, and it is asked again before the change is made. */
const ACCEPTED: readonly number[] = [ERROR_NUMBERS.NONE, ERROR_NUMBERS.POLICY_VIOLATION];
const REJECTED: readonly number[] = [
  ERROR_NUMBERS.INVALID_REQUEST,
  ERROR_NUMBERS.INVALID_CONFIG,
  ERROR_NUMBERS.UNKNOWN_SERVER_ERROR,
];
/** Kafka puts the reason into a sentence that was made for something else. */
const WRAPPER = /^Invalid value (?:[\w.]+ConfigException: )?(.*) for configuration Invalid dynamic configuration$/s;

/** Why the broker rejects the change, in its own words, which may quote secrets; null: it accepts the change. */
export async function configTrial(brokers: BrokerConnections, change: TriedChange): Promise<string | null> {
  const [result] = (await send(brokers.first, change)).responses;
  if (result === undefined) return 'its response was empty';
  if (ACCEPTED.includes(result.errorCode)) return null;
  if (!REJECTED.includes(result.errorCode)) throwRejection(result);
  return result.errorMessage?.replace(WRAPPER, '$1') || 'it gives no reason, so see its log';
}

function send(broker: BrokerConnection, change: TriedChange) {
  const resource = { resourceType: CONFIG_RESOURCE_TYPES[change.resourceType], resourceName: change.resourceName };
  if (change.kind === 'AlterConfigs')
    return broker.request(change.kind, { resources: [{ ...resource, configs: change.configs }], validateOnly: true });
  const configs = change.configs.map(({ name, operation, value }) => ({
    name,
    configOperation: OPERATIONS[operation],
    value,
  }));
  return broker.request(change.kind, { resources: [{ ...resource, configs }], validateOnly: true });
}
