/** Gets the verdicts of Java plug-ins for a request in Kafka's protocol. */
import { messageOf, QuorateError } from '../../base/error.ts';
import type { Request } from '../../net/kafka/wire/frames.ts';
import { type Caller, consulted, type RequestHead } from '../access/caller.ts';
import { memberOfRequest } from '../access/plugins/members.ts';
import { guardRefusal, isOpen } from './refusals.ts';
import { clusterOperations } from './requests/cluster-operations.ts';
import { BROKER_LOGGER, loggerRefusal } from './requests/own-node.ts';
import { maySeeConfigs } from './requests/topic.ts';
import type { Context, RequestPlugins } from './serving.ts';

/** Calls `serve` with the context for this request. `disconnect` is called if a later step throws. */
export function consultPlugins(
  request: Request,
  context: Context,
  serve: (context: Context) => void,
  disconnect: () => void,
): void {
  if (context.caller === null || isOpen(request.api)) {
    serve(context);
    return;
  }
  const plugins = pluginsFor(request, context, disconnect);
  plugins.after(
    consulted(context.caller, plugins.head, (caller) => checkBesidesCommands(request, context, caller)),
    (caller) => serve({ ...context, caller, origin: { ...context.origin, principal: caller.name }, plugins }),
  );
}

/** `disconnect` is called if a step after a result of the plug-ins throws. */
export function pluginsFor(request: Request, context: Context, disconnect: () => void): RequestPlugins {
  const { api, apiVersion, clientId, correlationId } = request;
  const head: RequestHead = {
    api,
    apiVersion,
    clientId,
    correlationId,
    software: context.client.software,
    member: memberOfRequest(request),
  };
  // As in Kafka, a heartbeat extends the session even if its broker has stopped waiting for a slow authorizer.
  const isDropped = (): boolean => context.isOver() && api !== 'BrokerHeartbeat';
  const after = <T>(result: Promise<T>, next: (value: T) => void): void => {
    result
      .then((value) => (isDropped() ? undefined : next(value)))
      .catch((thrown: unknown) => {
        if (thrown instanceof QuorateError || context.failed === undefined) context.refused(messageOf(thrown));
        else context.failed(thrown);
        disconnect();
      });
  };
  return { head, after };
}

/** Commands are checked when they are run. */
function checkBesidesCommands(request: Request, context: Context, caller: Caller): void {
  guardRefusal(request, caller);
  context.interceptor?.check?.(request, context, caller);
  if (request.api === 'DescribeCluster') clusterOperations(request.body, caller);
  if (request.api === 'CreateTopics') for (const { name } of request.body.topics) maySeeConfigs(caller, name);
  if (request.api !== 'DescribeConfigs' && request.api !== 'IncrementalAlterConfigs') return;
  if (request.body.resources.some(({ resourceType }) => resourceType === BROKER_LOGGER))
    loggerRefusal(caller, request.api);
}
