/** GET /api/ok-to-stop: the check of `quorate cluster ok-to-stop`, for probes. Status 200: yes; 503: no. */

import { setTimeout as pause } from 'node:timers/promises';
import { QuorateError } from '../../base/error.ts';
import { isBrokerServing } from '../../brokers/probe/is-serving.ts';
import { checkStop, type StopOptions } from '../../client/health/check-stop.ts';
import { ACCEPT_OPTION, type AcceptedTopics, parseAcceptedTopics } from '../../client/health/harm-problems.ts';
import type { StopVerdict } from '../../client/health/stop-verdict.ts';
import { findMinimums } from '../../client/minimums/find-minimums.ts';
import type { BrokerMinimum } from '../../metadata/min-isr.ts';
import { MAX_REPLICAS } from '../../metadata/partitions/isr-mask.ts';
import type { BrokerDescription } from '../../schema/commands/commands.ts';
import { type HttpRequest, type HttpResponse, ONLY_THE_ROLE, type Route } from '../http/http-route.ts';
import { json } from '../http/json-response.ts';
import type { StopCheck } from './api.ts';
import { withCommandLine } from './command-line.ts';
import type { ConsoleReader } from './console-client.ts';
import type { KafkaViews } from './kafka/kafka-views.ts';
import { Query } from './query.ts';
import { asController } from './rights/user-readers.ts';
import { viewerOf, visibleTexts } from './rights/visible-topics.ts';

/** The parameters are named like the options of the command. Without `id`, the route asks about this node. */
export function okToStopRoute(client: ConsoleReader, kafka: Pick<KafkaViews, 'configs'>): Route {
  const handle = async (request: HttpRequest): Promise<HttpResponse> => {
    const query = new Query(request.query, ['id', 'min-insync-replicas', 'accept-no-spare']);
    const nodeIds = query.ids('id') ?? [client.node.config.nodeId];
    if (nodeIds.some((id) => id < 0))
      throw new QuorateError('INVALID_ARGUMENT', 'a shadow is no node of the cluster: name the nodes with ?id=');
    const minInsyncReplicas = query.number('min-insync-replicas', 1, MAX_REPLICAS) ?? undefined;
    const verdict = await check(client, kafka, request, nodeIds, {
      minInsyncReplicas,
      acceptNoSpare: acceptedIn(query),
    });
    return json(verdict, verdict.okToStop ? 200 : 503);
  };
  return { method: 'GET', path: '/api/ok-to-stop', role: 'readOnly', needs: ONLY_THE_ROLE, isProbe: true, handle };
}

/** The parameter `accept-no-spare`. Throws INVALID_ARGUMENT. */
export function acceptedIn(query: Query): AcceptedTopics {
  const text = query.text('accept-no-spare');
  const parsed = text === '' ? { accepted: [] } : parseAcceptedTopics(text);
  if (typeof parsed === 'string') throw new QuorateError('INVALID_ARGUMENT', `accept-no-spare is invalid; ${parsed}`);
  return parsed.accepted;
}

/** GET /api/stop-check/:id: the same check for the page, to which a no is not an error. */
export async function stopCheck(
  client: ConsoleReader,
  kafka: Pick<KafkaViews, 'configs'>,
  request: HttpRequest,
  nodeId: number,
): Promise<StopCheck> {
  const { okToStop, problems, remarks, topics } = await check(client, kafka, request, [nodeId]);
  // The page has no options, so it says what the command would say with this one.
  const isAcceptable = !okToStop && problems.every((problem) => problem.isAcceptable === true);
  const outcome = isAcceptable ? ['if you accept this outage, the node may stop: nothing else stands in the way'] : [];
  return {
    okToStop,
    reasons: [...problems.flatMap(({ message, remedy }) => [message, remedy]), ...outcome, ...remarks],
    topics: topics.map(({ name }) => name),
    ...withCommandLine(
      client.node,
      'cluster',
      'ok-to-stop',
      '--id',
      String(nodeId),
      ...(isAcceptable ? [ACCEPT_OPTION, 'all'] : []),
    ),
  };
}

/** Hidden topics are not named, but they count: their partitions must stay online too. */
async function check(
  client: ConsoleReader,
  kafka: Pick<KafkaViews, 'configs'>,
  request: HttpRequest,
  nodeIds: readonly number[],
  options: StopOptions = {},
): Promise<StopVerdict> {
  const requestMinimums = (brokers: readonly BrokerDescription[]): Promise<readonly BrokerMinimum[]> =>
    findMinimums(client, brokers, async (resource) => (await kafka.configs(resource, request)) ?? []);
  const sources = { admin: asController(client, request), requestMinimums, isBrokerServing, pause };
  return visibleTexts(viewerOf(client.node, request), await checkStop(sources, nodeIds, options));
}
