/** The paths of the console's API. `api.ts` describes the responses. */

import { QuorateError } from '../../base/error.ts';
import type { HttpEvents, HttpRequest, HttpResponse, Route } from '../http/http-route.ts';
import { json } from '../http/json-response.ts';
import * as admin from './admin-views.ts';
import { auditRoute } from './audit-view.ts';
import { BrokersView } from './brokers-view.ts';
import { makeChange } from './changes.ts';
import { withCommandLine } from './command-line.ts';
import { ConsoleClient, type ConsoleReader } from './console-client.ts';
import type { ControllerNode } from './console-node.ts';
import { electionsView } from './elections-view.ts';
import { KafkaViews } from './kafka/kafka-views.ts';
import { logPage } from './log-view.ts';
import { JobPaceMeter } from './maintenance/job-pace.ts';
import { JobPlanner } from './maintenance/job-planner.ts';
import { healingView, jobsView } from './maintenance/jobs-view.ts';
import { replicasView } from './maintenance/replicas-view.ts';
import { okToStopRoute, stopCheck } from './ok-to-stop.ts';
import { overviewOf } from './overview.ts';
import { OwnClient } from './own-client.ts';
import { partitionMap } from './partition-map.ts';
import { Query } from './query.ts';
import { quorumView } from './quorum-view.ts';
import { requireRead } from './rights/plugin-rights.ts';
import { Slices } from './slices.ts';
import { Ticks } from './ticks.ts';
import { TopicOrder } from './topic-order.ts';
import { TopicsView } from './topics-view.ts';
import { Verdicts } from './verdicts.ts';

const PAGE = ['offset', 'limit'] as const;
const TOPICS = ['text', 'only', 'order', ...PAGE] as const;

export function consoleRoutes(node: ControllerNode): readonly Route[] {
  const client = new ConsoleClient(node, new OwnClient(node));
  const slices = new Slices();
  const kafka = new KafkaViews(node);
  const planner = new JobPlanner(kafka);
  const pace = new JobPaceMeter(client, () => performance.now());
  return [
    ...metadataRoutes(client, slices, kafka),
    reading('/api/healing', [], () => healingView(client)),
    reading('/api/job-pace', [], async (_query, _named, request) => ({
      ...(await pace.measure(kafka.sizesOf(request))),
      ...withCommandLine(node, 'jobs', 'follow'),
    })),
    auditRoute(client),
    reading('/api/elections', ['from', 'to'], electionsView(client)),
    reading('/api/log', ['before', 'after', 'limit', 'type', 'text', 'noOps'], (query) => logPage(node, slices, query)),
    reading('/api/snapshot', [], () => admin.snapshot(node)),
    {
      method: 'POST',
      path: '/api/changes',
      role: 'admin',
      handle: async (request) => json(await makeChange(client, slices, planner, request)),
    },
  ];
}

/** The routes that need only the current metadata and the leader, so that a shadow and a stand-in have them too. */
export function metadataRoutes(
  client: ConsoleReader,
  slices: Slices,
  kafka: KafkaViews = new KafkaViews(client.node),
): readonly Route[] {
  const { node } = client;
  const order = new TopicOrder(node, slices);
  const ticks = new Ticks(node);
  const verdicts = new Verdicts(client, () => ticks.notifySoon());
  const brokers = new BrokersView(client);
  const topics = new TopicsView(node, slices, order);
  return [
    { method: 'GET', path: '/api/events', role: 'readOnly', handle: () => ({ events: (send) => ticks.listen(send) }) },
    reading('/api/overview', [], () => overviewOf(node, verdicts.get())),
    okToStopRoute(client, kafka),
    reading('/api/stop-check/:id', [], (_, { id = '' }, request) =>
      stopCheck(client, kafka, request, wholeNumber(id, "a node's id")),
    ),
    reading('/api/jobs', [], () => jobsView(client)),
    reading('/api/quorum', [], quorumView(client)),
    reading('/api/brokers', ['state', 'text', ...PAGE], (query) => brokers.list(query)),
    reading('/api/brokers/:id', [], (_, { id = '' }) => brokers.describe(wholeNumber(id, "a broker's id"))),
    reading('/api/replicas/:id', PAGE, (query, { id = '' }) =>
      replicasView(node, slices, wholeNumber(id, "a broker's id"), query),
    ),
    reading('/api/explain/brokers/:id', [], (_, { id = '' }) =>
      admin.explainBroker(client, wholeNumber(id, "a broker's id")),
    ),
    reading('/api/explain/partitions/:topic/:partition', [], (_, { topic = '', partition = '' }) =>
      admin.explainPartition(client, topic, wholeNumber(partition, 'a partition')),
    ),
    reading('/api/topics', TOPICS, (query) => topics.list(query)),
    reading('/api/topics/:name', ['only', ...PAGE], (query, { name = '' }) => topics.describe(name, query)),
    reading('/api/partitions/map', [], partitionMap(node, slices, order)),
    reading('/api/moves', PAGE, (query) => admin.moves(client, query)),
    reading('/api/features', [], () => admin.features(client)),
    reading('/api/users', ['text', ...PAGE], (query) => admin.users(client, query)),
    reading('/api/acls', ['text', ...PAGE], (query, _, request) => admin.acls(client, query, request)),
    reading('/api/settings/topics/:name', [], (_, { name = '' }, request) =>
      admin.settings(client, 'TOPIC', name, (resource) => kafka.configs(resource, request)),
    ),
    reading('/api/settings/brokers/:id', [], (_, { id = '' }, request) =>
      admin.settings(client, 'BROKER', id, (resource) => kafka.configs(resource, request)),
    ),
    reading('/api/kafka/groups', ['text', ...PAGE], (query, _, request) => kafka.groups(query, request)),
    reading('/api/kafka/groups/:id', [], (_, { id = '' }, request) => kafka.group(id, request)),
    reading('/api/kafka/sizes', TOPICS, async (query, _, request) =>
      kafka.sizes((await topics.list(query)).items, request),
    ),
    reading('/api/kafka/sizes/:topic', [], async (query, { topic = '' }, request) =>
      kafka.sizes([(await topics.describe(topic, query)).topic], request),
    ),
    reading('/api/kafka/disks/:id', PAGE, async (query, { id = '' }, request) => {
      const brokerId = wholeNumber(id, "a broker's id");
      return kafka.disks(brokerId, (await replicasView(node, slices, brokerId, query)).items, request);
    }),
    reading('/api/kafka/messages/:topic/:partition', ['before', 'limit'], (query, named, request) =>
      kafka.messages(named.topic ?? '', wholeNumber(named.partition ?? '', 'a partition'), query, request),
    ),
    // `quorate dev` handles this path itself. Other controllers have no lab.
    reading('/api/lab', [], () => null),
  ];
}

/** A route that changes nothing. `parameters` are those that it accepts. */
export function reading(
  path: string,
  parameters: readonly string[],
  handler: (query: Query, named: HttpRequest['parameters'], request: HttpRequest) => unknown,
): Route {
  const handle = async (request: HttpRequest): Promise<HttpResponse | HttpEvents> => {
    await requireRead(path, request);
    return json(await handler(new Query(request.query, parameters), request.parameters, request));
  };
  return { method: 'GET', path, role: 'readOnly', handle };
}

function wholeNumber(text: string, what: string): number {
  if (!/^\d{1,10}$/.test(text))
    throw new QuorateError('INVALID_ARGUMENT', `${what} must be a whole number, not '${text}'`);
  return Number(text);
}
