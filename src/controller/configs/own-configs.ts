/** Quorate's own configs. They are for the whole cluster, and only the controllers read them. */
import { type Failure, failure } from '../../base/error.ts';

export function isOwnConfig(name: string): boolean {
  return name.startsWith('quorate.');
}

/** For such a config on a topic, or on a single broker. */
export function onlyForCluster(name: string): Failure {
  return failure('INVALID_CONFIG', `'${name}' is for the whole cluster: set it as a default of all brokers`);
}
