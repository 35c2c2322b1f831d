/**
 * With the built-in ACLs, the role of a route is all that the console checks: a user who may alter the cluster could
 * grant itself any other right. That does not hold for a Java authorizer, so it is asked about each change and topic.
 */

import { succeeded, throwFailure } from '../../../base/error.ts';
import type { ControllerService } from '../../../engine/driver/ports.ts';
import { type Command, isRead, type Replies } from '../../../schema/commands/commands.ts';
import { type Need, onCluster, onTopic } from '../../../schema/commands/needs.ts';
import { decide } from '../../access/caller.ts';
import { consultedOn, submitFor } from '../../access/submit-for.ts';
import type { HttpRequest } from '../../http/http-route.ts';
import { type ConsoleClient, replyOf } from '../console-client.ts';

/** Runs what the user may run of a command. */
export async function executeFor<C extends Command>(
  { pluginCaller, principal, address }: HttpRequest,
  client: { readonly leads?: boolean } & Pick<ConsoleClient, 'execute'>,
  command: C,
): Promise<Replies[C['kind']]> {
  const origin = { principal, address };
  if (pluginCaller === undefined) return client.execute(command, origin);
  const caller = await consultedOn(pluginCaller, command);
  const part = succeeded(caller.authorizeParts(command));
  const service = caller.serviceFor?.(command) ?? null;
  if (service !== null && (client.leads === true || isRead(command))) {
    const submit: ControllerService['submit'] = (_command, done) =>
      submitFor(caller, service, { command, origin, done });
    return replyOf({ service: { submit } }, command);
  }
  return part.completion()(await client.execute(part.command as C, origin));
}

/** The request by which other clients get the same as from a route, and its need. */
const READS: Readonly<Record<string, (named: HttpRequest['parameters']) => readonly [string, Need]>> = {
  '/api/log': () => ['Follow', onCluster('CLUSTER_ACTION')],
  '/api/topics/:name': ({ name = '' }) => ['DescribeTopics', onTopic('DESCRIBE', name)],
  '/api/explain/partitions/:topic/:partition': ({ topic = '' }) => ['Explain', onTopic('DESCRIBE', topic)],
  '/api/settings/topics/:name': ({ name = '' }) => ['DescribeConfigs', onTopic('DESCRIBE_CONFIGS', name)],
  '/api/settings/brokers/:id': () => ['DescribeConfigs', onCluster('DESCRIBE_CONFIGS')],
};

/** Throws if the user may not read the route with this path. */
export async function requireRead(path: string, { pluginCaller, parameters }: HttpRequest): Promise<void> {
  const read = READS[path]?.(parameters);
  if (pluginCaller === undefined || read === undefined) return;
  const [api, need] = read;
  throwFailure(await decide(pluginCaller, api, (caller) => caller.authorizeRequest(api, 'readOnly', need)));
}
