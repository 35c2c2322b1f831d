/** Serves the built page with responses of a made-up cluster, through the listener that serves it in production. */

import { createServer, type Server } from 'node:net';
import type {
  ChangeRequest,
  ChangeResult,
  LabRequest,
  PartitionMap,
  TopicRow,
} from '../../../src/server/console/api.ts';
import { consolePage } from '../../../src/server/http/console-page.ts';
import { HttpListener } from '../../../src/server/http/http-listener.ts';
import type { HttpRequest, Route } from '../../../src/server/http/http-route.ts';
import { json, refusal } from '../../../src/server/http/json-response.ts';
import { HOSTILE_NAMES, type MockCluster } from './mock-cluster.ts';
import { maintenanceResponses, rebalanceResult } from './mock-maintenance.ts';

const TICK_MS = 1_000;
/** Enough to see how a page of the log looks. */
const MAX_RECORDS = 32;
const LOGGED_OUT = refusal('CLUSTER_AUTHORIZATION_FAILED', 'the user or the password is wrong', 401);

export class MockServer {
  readonly #cluster: MockCluster;
  readonly #streams = new Set<() => void>();
  /** What the page has asked for. */
  readonly asked: string[] = [];
  /** Rejects requests as if the user's password had changed. */
  refusesLogin = false;
  /** The changes that the page has requested. */
  readonly changes: unknown[] = [];
  #server: Server | null = null;
  #http: HttpListener | null = null;
  #port = 0;

  constructor(cluster: MockCluster) {
    this.#cluster = cluster;
  }

  get url(): string {
    return `http://127.0.0.1:${this.#port}`;
  }

  /** Event streams that are open now. */
  get streams(): number {
    return this.#streams.size;
  }

  /** As a controller does when leader, epoch or role change. */
  tickNow(): void {
    for (const send of this.#streams) send();
  }

  /** Listens on the same port as before, if there was one. */
  async start(): Promise<void> {
    const http = new HttpListener({ routes: this.#routes(), names: new Set(), log: () => undefined });
    const server = createServer((socket) => http.take(socket, null));
    await new Promise<void>((resolve) => server.listen(this.#port, '127.0.0.1', resolve));
    const address = server.address();
    if (address === null || typeof address === 'string') throw new Error('it listens on no port');
    this.#port = address.port;
    this.#server = server;
    this.#http = http;
  }

  async stop(): Promise<void> {
    const server = this.#server;
    const closed = new Promise((resolve) => server?.close(resolve) ?? resolve(null));
    this.#http?.close();
    await closed;
  }

  #routes(): readonly Route[] {
    const cluster = this.#cluster;
    const get = (path: string, respond: (request: HttpRequest) => unknown): Route => ({
      method: 'GET',
      path,
      role: null,
      handle: (request) => {
        this.asked.push(path);
        if (this.refusesLogin) return LOGGED_OUT;
        const value = respond(request);
        if (value === null) return refusal('UNKNOWN_TOPIC_OR_PARTITION', 'there is no such thing', 404);
        return json(value === 'none' ? null : value);
      },
    });
    return [
      {
        method: 'GET',
        path: '/api/events',
        role: null,
        handle: () => (this.refusesLogin ? LOGGED_OUT : { events: (send) => this.#stream(send) }),
      },
      get('/api/overview', () => cluster.overview()),
      get('/api/quorum', () => cluster.quorum()),
      get('/api/elections', () => ({
        asOf: cluster.asOf(),
        lanes: cluster.lanes(),
        command: 'quorate quorum history',
      })),
      get('/api/log', ({ query }) => {
        const records = cluster.records(Math.min(MAX_RECORDS, Number(query.get('limit') ?? MAX_RECORDS)));
        const startOffset = records.at(-1)?.offset ?? 0;
        const about = { startOffset, endOffset: cluster.logEndOffset, logStartOffset: 31_000 };
        return { asOf: cluster.asOf(), records, ...about, command: 'quorate log dump' };
      }),
      ...this.#lists(get),
      ...brokerResponses(cluster, get),
      ...activeControllerResponses(cluster, get),
      ...maintenanceResponses(cluster, get),
      ...this.#changing(),
      ...consolePage(),
    ];
  }

  #lists(get: (path: string, respond: (request: HttpRequest) => unknown) => Route): readonly Route[] {
    const cluster = this.#cluster;
    const problem = null;
    return [
      get('/api/brokers', ({ query }) => {
        const state = query.get('state');
        const found = cluster.brokers.filter((broker) => state === null || broker.state === state);
        return { ...pageOf(found, query, 'quorate brokers list'), asOf: cluster.asOf(), problem };
      }),
      get('/api/brokers/:id', ({ parameters }) => {
        const broker = cluster.brokers.find(({ id }) => String(id) === parameters.id);
        if (broker === undefined) return null;
        const features = [{ name: 'metadata.version', min: 1, max: 27 }];
        const directories = ['QCxmNUnpSCWNIi4qGAlrkQ', 'a6Xv0zVfTvO-hS5Yc5gYbg'];
        const about = { incarnationId: 'x2RmzTQ0TVqyGBuiUnHRpg', features, directories, problem };
        return { asOf: cluster.asOf(), broker, ...about, command: `quorate brokers describe --id ${broker.id}` };
      }),
      get('/api/explain/brokers/:id', ({ parameters }) => {
        const broker = cluster.brokers.find(({ id }) => String(id) === parameters.id);
        if (broker === undefined) return null;
        const { id, state, reason } = broker;
        const words = { summary: `Broker ${id} is ${state}.`, reason, remedy: reason === null ? null : 'Wait.' };
        return { asOf: cluster.asOf(), brokerId: id, state, ...words, command: `quorate brokers explain ${id}` };
      }),
      get('/api/topics', ({ query }) => {
        const text = (query.get('text') ?? '').toLowerCase();
        const found = cluster.topics.filter(
          ({ name, offline }) => name.toLowerCase().includes(text) && (query.get('only') !== 'offline' || offline > 0),
        );
        return { ...pageOf(found, query, 'quorate topics list'), asOf: cluster.asOf() };
      }),
      get('/api/topics/:name', ({ parameters, query }) => {
        const topic = cluster.topics.find(({ name }) => name === parameters.name);
        if (topic === undefined) return null;
        const brokers = cluster.brokers.map(({ id, state }) => ({ id, isFenced: state === 'fenced' }));
        const page = pageOf(cluster.partitions(topic), query, `quorate topics describe --topic '${topic.name}'`);
        return { ...page, asOf: cluster.asOf(), topic, brokers };
      }),
      get('/api/partitions/map', () => ({
        asOf: cluster.asOf(),
        ...mapOf(cluster.topics),
        command: 'quorate topics describe',
      })),
      get('/api/lab', () => (cluster.hasLab ? { processes: cluster.processes() } : 'none')),
    ];
  }

  #changing(): readonly Route[] {
    const cluster = this.#cluster;
    const post = (path: string, respond: (body: unknown) => unknown): Route => ({
      method: 'POST',
      path,
      role: null,
      handle: ({ body }) => {
        this.changes.push(body);
        return json(respond(body));
      },
    });
    return [
      post('/api/changes', (body) => {
        const change = body as ChangeRequest;
        if (change.kind === 'rebalance') return rebalanceResult(change.dryRun);
        if (change.kind === 'restore-topic') return restoreResult(cluster, change);
        if (change.kind !== 'create-topic')
          return { command: 'quorate partitions elect', message: 'Nothing would change.' };
        const verb = change.dryRun ? 'gets' : 'was created with';
        return {
          command: `quorate topics create --topic '${change.name}' --partitions ${change.partitions}`,
          message: `Topic ${change.name} ${verb} ${change.partitions} partitions of ${change.replicationFactor} replicas each.`,
        };
      }),
      post('/api/lab', (body) => {
        const { name, action } = body as LabRequest;
        if (action === 'kill' && name === `controller-${cluster.leaderId}`) cluster.killLeader();
        this.tickNow();
        return { processes: cluster.processes() };
      }),
    ];
  }

  #stream(send: (event: string, data: unknown) => void): () => void {
    const tick = (): void => send('tick', this.#cluster.tick());
    this.#streams.add(tick);
    tick();
    const timer = setInterval(tick, TICK_MS);
    return () => {
      clearInterval(timer);
      this.#streams.delete(tick);
    };
  }
}

function restoreResult(cluster: MockCluster, change: Extract<ChangeRequest, { kind: 'restore-topic' }>): ChangeResult {
  const { topic, newName, dryRun } = change;
  const lacks = ['Partition 2 will be empty, because no running node has the files (broker 103 is down).'];
  if (!dryRun) cluster.keptTopics = cluster.keptTopics.filter(({ name }) => name !== topic);
  return {
    command: `quorate topics restore --topic ${topic} --as ${newName}`,
    message: `Topic ${topic} ${dryRun ? 'can be' : 'is'} restored as ${newName}.`,
    lacks: dryRun ? lacks : [],
    lackCodes: dryRun ? ['no-log:2'] : [],
  };
}

/** What the command line lists too. */
function activeControllerResponses(
  cluster: MockCluster,
  get: (path: string, respond: (request: HttpRequest) => unknown) => Route,
): readonly Route[] {
  const acl = { resourceType: 'TOPIC', patternType: 'PREFIXED', host: '*', operation: 'DESCRIBE_CONFIGS' };
  const acls = HOSTILE_NAMES.map((name, index) => {
    const permissionType = index === 0 ? 'DENY' : 'ALLOW';
    return { ...acl, resourceName: name, principal: `User:${name}`, permissionType };
  });
  const moved = { topic: 'orders.created', partition: 3, leader: 101, leaderEpoch: 4, trouble: null };
  const moves = [{ ...moved, replicas: [101, 102, 103], isr: [101, 102], adding: [102, 103], removing: [101] }];
  const levels = [19, 20, 21].map((level) => ({ level, name: `3.${level - 12}-IV0` }));
  const users = HOSTILE_NAMES.map((name) => ({ name, mechanisms: ['SCRAM-SHA-512'] }));
  const list = (path: string, items: readonly unknown[]): Route =>
    get(path, ({ query }) => ({ ...pageOf(items, query, 'quorate …'), asOf: cluster.asOf() }));
  return [
    list('/api/moves', moves),
    get('/api/kept-topics', ({ query }) => {
      const page = pageOf(cluster.keptTopics, query, 'quorate topics kept');
      return { ...page, asOf: cluster.asOf(), keepMs: 21_600_000, isComplete: true, silentBrokerIds: [103] };
    }),
    list('/api/users', users),
    list('/api/acls', acls),
    get('/api/features', () => {
      return { asOf: cluster.asOf(), items: [{ name: 'metadata.version', level: 20, levels }], command: 'quorate …' };
    }),
    get('/api/snapshot', () => {
      const snapshot = { endOffset: 31_000, epoch: 11, bytes: 4_711_000, wallMs: cluster.startedMs - 60_000 };
      const log = { logStartOffset: 31_000, logEndOffset: cluster.logEndOffset };
      return { asOf: cluster.asOf(), snapshot, ...log, command: 'quorate snapshot save metadata.checkpoint' };
    }),
  ];
}

/** What Kafka's brokers know. */
function brokerResponses(
  cluster: MockCluster,
  get: (path: string, respond: (request: HttpRequest) => unknown) => Route,
): readonly Route[] {
  const text = (value: string) => ({ parts: [value], bytes: value.length, isCut: false });
  const groups = ['billing', ...HOSTILE_NAMES].map((id, index) => {
    return { id, type: 'classic', state: 'Stable', members: 1, topics: 1, lag: index === 1 ? null : index * 1_234 };
  });
  const sizeOf = ({ name, partitions }: TopicRow) => ({
    name,
    partitions: Array.from({ length: partitions }, (_, partition) => {
      return { partition, start: 0, end: partition === 1 ? null : 1_000 * partition, bytes: 4_711 * partition };
    }),
  });
  return [
    get('/api/kafka/groups', ({ query }) => ({
      ...pageOf(groups, query, 'kafka-consumer-groups --list'),
      asOf: cluster.asOf(),
      silent: [103],
    })),
    get('/api/kafka/groups/:id', ({ parameters }) => {
      const group = groups.find(({ id }) => id === parameters.id);
      if (group === undefined) return null;
      const assigned = [{ topic: 'orders.created', partitions: [0, 1, 2, 5] }];
      const members = [{ id: 'consumer-1-5d0c', clientId: 'consumer-1', host: '10.0.2.7', assigned }];
      const partitions = [
        { topic: 'orders.created', partition: 0, committed: 900, end: 1_000, lag: 100 },
        { topic: 'orders.created', partition: 1, committed: 900, end: null, lag: null },
      ];
      return { asOf: cluster.asOf(), group, members, partitions, command: 'kafka-consumer-groups --describe' };
    }),
    get('/api/kafka/sizes', () => ({ asOf: cluster.asOf(), topics: cluster.topics.map(sizeOf) })),
    get('/api/kafka/sizes/:topic', ({ parameters }) => {
      return {
        asOf: cluster.asOf(),
        topics: cluster.topics.filter(({ name }) => name === parameters.topic).map(sizeOf),
      };
    }),
    get('/api/kafka/messages/:topic/:partition', () => {
      const values = [...HOSTILE_NAMES.map(text), null, { parts: ['id', { hex: '00ff' }], bytes: 9_000, isCut: true }];
      const headers = [{ name: text('trace'), value: text('5d0c') }];
      const items = values.map((value, index) => {
        return { offset: 41 - index, wallMs: cluster.startedMs, key: index === 0 ? null : text('key'), value, headers };
      });
      return {
        asOf: cluster.asOf(),
        start: 0,
        end: 42,
        stableEnd: 41,
        from: 42 - items.length,
        before: 42,
        items,
        command: 'kafka-console-consumer',
      };
    }),
    get('/api/settings/:kind/:name', () => {
      const setting = {
        isSecret: false,
        isAssumed: false,
        difference: null,
        documentation: 'How long records are kept.',
      };
      const items = [
        { ...setting, name: 'cleanup.policy', value: 'delete', source: 'default', isChanged: false, isAssumed: true },
        { ...setting, name: 'retention.ms', value: '86400000', source: 'this topic', isChanged: true },
        { ...setting, name: 'ssl.key.password', value: null, isSecret: true, source: 'all brokers', isChanged: true },
      ];
      return { asOf: cluster.asOf(), items, problem: null, command: 'quorate configs describe --all' };
    }),
  ];
}

function pageOf<T>(all: readonly T[], query: URLSearchParams, command: string) {
  const offset = Number(query.get('offset') ?? 0);
  return { total: all.length, items: all.slice(offset, offset + Number(query.get('limit') ?? 100)), command };
}

function mapOf(topics: readonly TopicRow[]): Pick<PartitionMap, 'total' | 'cells'> {
  const cells = topics.flatMap(({ name, partitions, offline, underReplicated, underMinIsr }) =>
    Array.from({ length: partitions }, (_, partition) => ({
      topic: name,
      firstPartition: partition,
      topics: 0,
      partitions: 1,
      offline: partition < offline ? 1 : 0,
      underMinIsr: partition < underMinIsr ? 1 : 0,
      underReplicated: partition < underReplicated ? 1 : 0,
    })),
  );
  return { total: cells.length, cells };
}
