/** Quorate's own configs are for the whole cluster. Their names have a common beginning. */
import { type Failure, failure } from '../../base/error.ts';

export const CLUSTER_PREFIX = 'quorate.';

/** For such a config on a topic, or on a single broker. */
export function onlyForCluster(name: string): Failure {
  return failure('INVALID_CONFIG', `'${name}' is for the whole cluster: set it as a default of all brokers`);
}
