/** Logs a denied action with the facts that Kafka's authorizer logs. The event also reaches `kafka-authorizer.log`. */
import type { Log } from '../../base/log.ts';
import type { Denial } from '../../controller/access/client.ts';

/** Call this for each denied action that a client has requested, but not for what a list leaves out. */
export function logDenial(log: Log, denial: Denial): void {
  const { principal, host, operation, resourceType, resourceName, request, rule, count = 1 } = denial;
  log('debug', 'access-denied', { principal, host, operation, resourceType, resourceName, request, rule, count });
}
