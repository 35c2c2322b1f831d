/** The paths of the console's API, and what each one needs. `api.ts` describes the responses. */

import { QuorateError } from '../../base/error.ts';
import { type Need, onCluster, onTopic } from '../../schema/commands/needs.ts';
import {
  type GuardedRoute,
  type HttpEvents,
  type HttpRequest,
  type HttpResponse,
  ONLY_THE_ROLE,
  type Route,
} from '../http/http-route.ts';
import { json } from '../http/json-response.ts';
import * as admin from './admin-views.ts';
import { auditRoute } from './audit-view.ts';
import { BrokersView } from './brokers-view.ts';
import { makeChange } from './changes.ts';
import { withCommandLine } from './command-line.ts';
import { ConsoleClient, type ConsoleReader } from './console-client.ts';
import type { ControllerNode } from './console-node.ts';
import { electionsView } from './elections-view.ts';
import { HealthVerdicts } from './health-verdicts.ts';
import { KafkaViews } from './kafka/kafka-views.ts';
import { logPage } from './log-view.ts';
import { JobPaceMeter } from './maintenance/job-pace.ts';
import { JobPlanner } from './maintenance/job-planner.ts';
import { healingView, jobsView } from './maintenance/jobs-view.ts';
import { keptTopicsView } from './maintenance/kept-topics.ts';
import { disksView, replicasView } from './maintenance/replicas-view.ts';
import { okToStopRoute, stopCheck } from './ok-to-stop.ts';
import { overviewOf } from './overview.ts';
import { OwnClient } from './own-client.ts';
import { partitionMap } from './partition-map.ts';
import { Query } from './query.ts';
import { quorumView } from './quorum-view.ts';
import { asController, asUser } from './rights/user-readers.ts';
import { viewerOf, visibleTexts } from './rights/visible-topics.ts';
import { Ticks } from './ticks.ts';
import { TopicOrder } from './topic-order.ts';
import { TopicsView } from './topics-view.ts';

const PAGE = ['offset', 'limit'] as const;
const SEARCH = ['text', ...PAGE] as const;
const TOPICS = ['text', 'only', 'order', ...PAGE] as const;

type Needs = GuardedRoute['needs'];

/** For a route whose path names a topic, as `:name` or as `:topic`. */
function ofTopic(...operations: readonly Need['operation'][]): Needs {
  return ({ name = '', topic = name }) => operations.map((operation) => onTopic(operation, topic));
}

const OF_GROUP: Needs = ({ id = '' }) => [{ operation: 'DESCRIBE', resourceType: 'GROUP', resourceName: id }];
const OF_BROKER_CONFIGS: Needs = () => [onCluster('DESCRIBE_CONFIGS')];
/** Other clients get the same records by a Fetch. */
const OF_LOG: Needs = () => [onCluster('CLUSTER_ACTION')];

export function consoleRoutes(node: ControllerNode): readonly Route[] {
  const client = new ConsoleClient(node, new OwnClient(node));
  const kafka = new KafkaViews(node);
  const planner = new JobPlanner(kafka);
  const pace = new JobPaceMeter(client, () => performance.now());
  return [
    ...metadataRoutes(client, kafka),
    reading('/api/healing', ONLY_THE_ROLE, [], (_query, _named, request) => healingView(asUser(client, request))),
    reading('/api/job-pace', ONLY_THE_ROLE, [], async (_query, _named, request) => ({
      ...(await pace.measure(kafka.sizesOf(request))),
      ...withCommandLine(node, 'jobs', 'follow'),
    })),
    // A follower could not ask a Java authorizer about the names before it has them.
    reading('/api/kept-topics', ONLY_THE_ROLE, SEARCH, (query, _, request) =>
      keptTopicsView(asController(client, request), query),
    ),
    auditRoute(client),
    reading('/api/elections', ONLY_THE_ROLE, ['from', 'to'], electionsView(client)),
    reading('/api/log', OF_LOG, ['before', 'after', 'limit', 'type', 'text', 'noOps'], (query, _, { rights }) =>
      logPage(node, query, rights),
    ),
    reading('/api/snapshot', ONLY_THE_ROLE, [], () => admin.snapshot(node)),
    {
      method: 'POST',
      path: '/api/changes',
      role: 'admin',
      // Each command of a change declares its own needs.
      needs: ONLY_THE_ROLE,
      handle: async (request) => json(await makeChange(client, planner, kafka, request)),
    },
  ];
}

/** The routes that need only the current metadata and the leader, so that a shadow and a stand-in have them too. */
export function metadataRoutes(
  client: ConsoleReader,
  kafka: KafkaViews = new KafkaViews(client.node),
): readonly Route[] {
  const topics = new TopicsView(client.node, new TopicOrder(client.node));
  return [
    ...clusterRoutes(client, kafka),
    ...topicRoutes(client, topics),
    ...adminRoutes(client, kafka),
    ...kafkaRoutes(client, topics, kafka),
    // `quorate dev` handles this path itself. Other controllers have no lab.
    reading('/api/lab', ONLY_THE_ROLE, [], () => null),
  ];
}

function clusterRoutes(client: ConsoleReader, kafka: KafkaViews): readonly Route[] {
  const { node } = client;
  const ticks = new Ticks(node);
  const verdicts = new HealthVerdicts(client, () => ticks.notifySoon());
  const brokers = new BrokersView(client);
  /** For a view that is made of data which all users share. */
  const forUser = async <T>(request: HttpRequest, view: () => Promise<T>): Promise<T> =>
    visibleTexts(viewerOf(node, request), await view());
  const handle = (): HttpEvents => ({ events: (send) => ticks.listen(send) });
  return [
    { method: 'GET', path: '/api/events', role: 'readOnly', needs: ONLY_THE_ROLE, handle },
    reading('/api/overview', ONLY_THE_ROLE, [], (_query, _named, request) =>
      forUser(request, async () => overviewOf(node, await verdicts.get(viewerOf(node, request)))),
    ),
    okToStopRoute(client, kafka),
    reading('/api/stop-check/:id', ONLY_THE_ROLE, [], (_, { id = '' }, request) =>
      stopCheck(client, kafka, request, wholeNumber(id, "a node's id")),
    ),
    reading('/api/quorum', ONLY_THE_ROLE, [], quorumView(client)),
    reading('/api/brokers', ONLY_THE_ROLE, ['state', 'text', ...PAGE], (query, _, request) =>
      forUser(request, () => brokers.list(query)),
    ),
    reading('/api/brokers/:id', ONLY_THE_ROLE, [], (_, { id = '' }, request) =>
      forUser(request, () => brokers.describe(brokerIdOf(id))),
    ),
    reading('/api/explain/brokers/:id', ONLY_THE_ROLE, [], (_, { id = '' }, request) =>
      admin.explainBroker(asUser(client, request), brokerIdOf(id)),
    ),
  ];
}

function topicRoutes(client: ConsoleReader, topics: TopicsView): readonly Route[] {
  const { node } = client;
  const map = partitionMap(node, topics.order);
  return [
    reading('/api/topics', ONLY_THE_ROLE, TOPICS, (query, _, request) => topics.list(query, viewerOf(node, request))),
    reading('/api/topics/:name', ofTopic('DESCRIBE'), ['only', ...PAGE], (query, { name = '' }, request) =>
      topics.describe(name, query, viewerOf(node, request)),
    ),
    reading('/api/partitions/map', ONLY_THE_ROLE, [], (_query, _named, request) => map(viewerOf(node, request))),
    reading('/api/replicas/:id', ONLY_THE_ROLE, PAGE, (query, { id = '' }, request) =>
      replicasView(node, brokerIdOf(id), query, viewerOf(node, request)),
    ),
    reading(
      '/api/explain/partitions/:topic/:partition',
      ofTopic('DESCRIBE'),
      [],
      (_, { topic = '', partition = '' }, request) =>
        admin.explainPartition(asUser(client, request), topic, wholeNumber(partition, 'a partition')),
    ),
    reading('/api/jobs', ONLY_THE_ROLE, [], (_query, _named, request) => jobsView(asUser(client, request))),
    reading('/api/moves', ONLY_THE_ROLE, PAGE, (query, _, request) => admin.moves(asUser(client, request), query)),
  ];
}

function adminRoutes(client: ConsoleReader, kafka: KafkaViews): readonly Route[] {
  const settings = (type: 'TOPIC' | 'BROKER', name: string, request: HttpRequest) =>
    admin.settings(asUser(client, request), type, name, (resource) => kafka.configs(resource, request));
  return [
    reading('/api/features', ONLY_THE_ROLE, [], (_query, _named, request) => admin.features(asUser(client, request))),
    reading('/api/users', ONLY_THE_ROLE, SEARCH, (query, _, request) => admin.users(asUser(client, request), query)),
    reading('/api/acls', ONLY_THE_ROLE, SEARCH, (query, _, request) => admin.acls(asUser(client, request), query)),
    reading('/api/settings/topics/:name', ofTopic('DESCRIBE_CONFIGS'), [], (_, { name = '' }, request) =>
      settings('TOPIC', name, request),
    ),
    reading('/api/settings/brokers/:id', OF_BROKER_CONFIGS, [], (_, { id = '' }, request) =>
      settings('BROKER', id, request),
    ),
  ];
}

function kafkaRoutes({ node }: ConsoleReader, topics: TopicsView, kafka: KafkaViews): readonly Route[] {
  return [
    reading('/api/kafka/groups', ONLY_THE_ROLE, SEARCH, (query, _, request) => kafka.groups(query, request)),
    reading('/api/kafka/groups/:id', OF_GROUP, [], (_, { id = '' }, request) => kafka.group(id, request)),
    reading('/api/kafka/sizes', ONLY_THE_ROLE, TOPICS, async (query, _, request) =>
      kafka.sizes((await topics.list(query, viewerOf(node, request))).items, request),
    ),
    reading('/api/kafka/sizes/:topic', ofTopic('DESCRIBE'), [], async (query, { topic = '' }, request) =>
      kafka.sizes([(await topics.describe(topic, query, viewerOf(node, request))).topic], request),
    ),
    reading('/api/kafka/disks/:id', ONLY_THE_ROLE, PAGE, async (query, { id = '' }, request) => {
      const usage = await kafka.disks(brokerIdOf(id), request);
      return disksView(node, brokerIdOf(id), query, viewerOf(node, request), usage);
    }),
    reading(
      '/api/kafka/messages/:topic/:partition',
      ofTopic('DESCRIBE', 'READ'),
      ['before', 'limit'],
      (query, named, request) =>
        kafka.messages(named.topic ?? '', wholeNumber(named.partition ?? '', 'a partition'), query, request),
    ),
  ];
}

/** A route that changes nothing. `parameters` are those that it accepts. */
function reading(
  path: string,
  needs: Needs,
  parameters: readonly string[],
  handler: (query: Query, named: HttpRequest['parameters'], request: HttpRequest) => unknown,
): Route {
  const handle = async (request: HttpRequest): Promise<HttpResponse> =>
    json(await handler(new Query(request.query, parameters), request.parameters, request));
  return { method: 'GET', path, role: 'readOnly', needs, handle };
}

function brokerIdOf(text: string): number {
  return wholeNumber(text, "a broker's id");
}

function wholeNumber(text: string, what: string): number {
  if (!/^\d{1,10}$/.test(text))
    throw new QuorateError('INVALID_ARGUMENT', `${what} must be a whole number, not '${text}'`);
  return Number(text);
}
