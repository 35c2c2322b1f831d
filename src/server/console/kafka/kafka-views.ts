/**
 * GET /api/kafka/…: consumer groups, sizes, messages and settings. This controller asks the brokers, with the rights of
 * the console's user.
 */

import { QuorateError } from '../../../base/error.ts';
import type { BrokerLogin } from '../../../brokers/broker-login.ts';
import { BrokerQueries } from '../../../brokers/broker-queries.ts';
import type { ConfigReport } from '../../../brokers/config-reader.ts';
import type { Visible } from '../../../brokers/console/broker-reader.ts';
import { BrokerThread } from '../../../brokers/console/broker-thread.ts';
import type { DiskUsage } from '../../../brokers/readings.ts';
import type { GroupRequests, LogRequests } from '../../../client/broker-requests.ts';
import { orWhy } from '../../../client/health/survey.ts';
import type { SizesOf } from '../../../client/moves/cluster-layout.ts';
import type { DisksOf } from '../../../client/moves/cluster-space.ts';
import type { ConfigResource } from '../../../schema/commands/commands.ts';
import { type Need, onCluster } from '../../../schema/commands/needs.ts';
import type { HttpRequest } from '../../http/http-route.ts';
import type { TopicRow } from '../api.ts';
import { toolLine } from '../command-line.ts';
import { asOf, type ConsoleNode } from '../console-node.ts';
import type { Query } from '../query.ts';
import { UserRights } from '../rights/user-rights.ts';
import { brokerLogin } from './broker-login.ts';
import type { GroupDetail, GroupList, MessagePage, TopicSizes } from './kafka-api.ts';

const MAX_GROUPS = 100;
const MAX_MESSAGES = 100;
const DEFAULT_MESSAGES = 20;
/** How many partitions one request for sizes may cover. */
const MAX_PARTITIONS = 5_000;

/** Kafka's tools for groups that are not consumer groups, by type. */
const GROUP_TOOLS: Readonly<Record<string, string>> = { share: 'kafka-share-groups', streams: 'kafka-streams-groups' };

/** A broker requires this to list all groups, and to describe its directories. */
const DESCRIBE_CLUSTER = onCluster('DESCRIBE');
const READ_GROUP = { operation: 'READ', resourceType: 'GROUP' } as const;

type SessionRequest = Pick<HttpRequest, 'login' | 'rights'>;

export class KafkaViews {
  readonly #node: ConsoleNode;
  readonly #thread: BrokerThread;
  readonly #brokers: BrokerQueries;

  constructor(node: ConsoleNode) {
    this.#node = node;
    this.#thread = new BrokerThread(node.stopped);
    this.#brokers = new BrokerQueries(node.stopped);
  }

  /** Parameters `text`, `offset`, `limit`. */
  async groups(query: Query, request: SessionRequest): Promise<GroupList> {
    const { offset, limit } = query.page();
    const login = await this.#loginOf(request, DESCRIBE_CLUSTER);
    const search = { text: query.text('text'), offset, limit: Math.min(limit, MAX_GROUPS) };
    const visible = await this.#visibleTo(request, () => this.#thread.ask(login, 'groupIds', undefined));
    const found = await this.#thread.ask(login, 'groups', { ...search, visible });
    return { asOf: asOf(this.#node), ...found, command: toolLine(login, 'kafka-consumer-groups', '--list') };
  }

  /** Throws RESOURCE_NOT_FOUND. */
  async group(id: string, request: SessionRequest): Promise<GroupDetail> {
    const login = await this.#loginOf(request, { operation: 'DESCRIBE', resourceType: 'GROUP', resourceName: id });
    const visible = await this.#visibleTo(request, async () => [id]);
    const found = await this.#thread.ask(login, 'group', { id, visible });
    if (found === null) throw new QuorateError('RESOURCE_NOT_FOUND', `there is no group '${id}'`);
    const tool = GROUP_TOOLS[found.group.type] ?? 'kafka-consumer-groups';
    const command = toolLine(login, tool, '--describe', '--group', id);
    return { asOf: asOf(this.#node), ...found, command };
  }

  /** Sizes of the topics on one page of the list. */
  async sizes(topics: readonly Pick<TopicRow, 'name' | 'partitions'>[], request: SessionRequest): Promise<TopicSizes> {
    const rights = new UserRights(request.login, this.#node.config);
    const visible = await rights.describable(
      'TOPIC',
      topics.map(({ name }) => name),
    );
    const few: { name: string; partitions: number }[] = [];
    let remaining = MAX_PARTITIONS;
    for (const { name, partitions } of topics) {
      if (!visible.has(name)) continue;
      remaining -= partitions;
      if (remaining >= 0) few.push({ name, partitions });
    }
    return {
      asOf: asOf(this.#node),
      topics: await this.#thread.ask(await this.#loginOf(request, DESCRIBE_CLUSTER), 'sizes', { topics: few }),
    };
  }

  /** With all replicas, also those of topics that the user may not see. A text: why they are not known. */
  disks(brokerId: number, request: SessionRequest): Promise<DiskUsage | string> {
    return orWhy(async () => {
      const login = await this.#loginOf(request, DESCRIBE_CLUSTER);
      const brokers = login.brokers.filter(({ id }) => id === brokerId);
      if (brokers.length === 0) return `broker ${brokerId} is not active`;
      return this.#brokers.ask({ ...login, brokers }, 'disks', null);
    });
  }

  /** The sizes of replicas, for the plan of a move job. */
  sizesOf(request: SessionRequest): SizesOf {
    return async (places) => {
      if (this.#node.driver.inspect().state.brokers.clusterKind() !== 'kafka')
        return "only Kafka's brokers report them";
      return orWhy(async () =>
        this.#brokers.ask(await this.#loginOf(request, DESCRIBE_CLUSTER), 'replicaSizes', places),
      );
    };
  }

  /** The free space of the brokers, for the plan of a move job. */
  disksOf(request: SessionRequest): DisksOf {
    return async (names, brokerIds) => {
      if (this.#node.driver.inspect().state.brokers.clusterKind() !== 'kafka') return null;
      return orWhy(async () => {
        const login = await this.#loginOf(request, DESCRIBE_CLUSTER);
        const brokers = login.brokers.filter(({ id }) => brokerIds?.includes(id) ?? true);
        return brokers.length === 0 ? [] : this.#brokers.ask({ ...login, brokers }, 'diskReports', names);
      });
    };
  }

  /** The requests that check the logs of a restored topic. */
  logsOf(request: SessionRequest): LogRequests {
    return (query) =>
      orWhy(async () => {
        const login = await this.#loginOf(request, {
          operation: 'DESCRIBE',
          resourceType: 'TOPIC',
          resourceName: query.topic,
        });
        return this.#brokers.ask(login, 'servedLogs', query);
      });
  }

  /** The requests that give groups their offsets on a restored topic. Each needs Read on the topic and the group. */
  groupsOf(request: SessionRequest): GroupRequests {
    return (query, { groups, ...asked }) =>
      orWhy(async () => {
        const onTopic = { operation: 'READ', resourceType: 'TOPIC', resourceName: asked.topic } as const;
        await request.rights.require(onTopic);
        const login = await this.#loginOf(request, onTopic);
        const ids = [...groups.keys()];
        const mayRead = await request.rights.filter(READ_GROUP, () => ids);
        const rights = new UserRights(request.login, this.#node.config);
        const allowed = await rights.allowed(READ_GROUP, mayRead === null ? ids : ids.filter(mayRead));
        const own = new Map([...groups].filter(([id]) => allowed.has(id)));
        const obstacles = new Map(
          own.size === 0 ? [] : await this.#brokers.ask(login, query, { ...asked, groups: own }),
        );
        for (const id of ids) if (!allowed.has(id)) obstacles.set(id, { kind: 'no-group-right' });
        return obstacles;
      });
  }

  /** Parameters `before`, `limit`. Throws UNKNOWN_TOPIC_OR_PARTITION. */
  async messages(topic: string, partition: number, query: Query, request: SessionRequest): Promise<MessagePage> {
    const { state } = this.#node.driver.inspect();
    const count = state.topics.byName(topic)?.partitionCount ?? 0;
    if (partition >= count)
      throw new QuorateError('UNKNOWN_TOPIC_OR_PARTITION', `topic '${topic}' has no partition ${partition}`);
    const limit = query.number('limit', 1, MAX_MESSAGES) ?? DEFAULT_MESSAGES;
    const before = query.number('before');
    const login = await this.#loginOf(request, { operation: 'READ', resourceType: 'TOPIC', resourceName: topic });
    const found = await this.#thread.ask(login, 'messages', { topic, partition, before, limit });
    if (found === null)
      throw new QuorateError('NOT_LEADER_OR_FOLLOWER', `partition ${partition} of topic ${topic} has no leader now`);
    const from = ['--partition', String(partition), '--offset', String(found.items.at(-1)?.offset ?? found.from)];
    const command = toolLine(login, 'kafka-console-consumer', '--topic', topic, ...from);
    return { asOf: asOf(this.#node), ...found, command };
  }

  /**
   * What the brokers report about one resource. A string explains why they do not; null: they are not Kafka brokers.
   */
  async configs(resource: ConfigResource, request: SessionRequest): Promise<readonly ConfigReport[] | string | null> {
    if (this.#node.driver.inspect().state.brokers.clusterKind() !== 'kafka') return null;
    return orWhy(async () => {
      const { resourceType, resourceName } = resource;
      const operation = 'DESCRIBE_CONFIGS';
      const hasOwnAcls = resourceType === 'TOPIC' || resourceType === 'GROUP';
      const login = await this.#loginOf(
        request,
        hasOwnAcls ? { operation, resourceType, resourceName } : onCluster(operation),
      );
      // Only a broker itself describes its settings.
      const brokers = login.brokers.filter(({ id }) => resourceType !== 'BROKER' || `${id}` === resourceName);
      if (brokers.length === 0) return `broker ${resourceName} is not active`;
      return this.#brokers.ask({ ...login, brokers }, 'configs', { resources: [resource], names: null });
    });
  }

  /** null: all that the brokers return. */
  async #visibleTo(
    { login, rights: own }: SessionRequest,
    listGroups: () => Promise<readonly string[]>,
  ): Promise<Visible | null> {
    const rights = new UserRights(login, this.#node.config);
    const describe = (resourceType: 'GROUP' | 'TOPIC') => ({ operation: 'DESCRIBE', resourceType }) as const;
    if (!rights.isLimited && !own.isLimited(describe('GROUP')) && !own.isLimited(describe('TOPIC'))) return null;
    // The brokers see the address of this node, so they cannot apply an ACL that denies the user's host.
    const visible = async (type: 'GROUP' | 'TOPIC', names: readonly string[]): Promise<ReadonlySet<string>> => {
      const maySee = await own.filter(describe(type), () => names);
      return rights.describable(type, maySee === null ? names : names.filter(maySee));
    };
    const groups = await listGroups();
    const topics = Array.from(this.#node.driver.inspect().state.topics.all(), ({ name }) => name);
    return {
      groups: await visible('GROUP', groups),
      topics: await visible('TOPIC', topics),
    };
  }

  /** `need`: what a broker requires for the query. */
  async #loginOf({ login }: SessionRequest, need: Need): Promise<BrokerLogin> {
    const { brokers } = this.#node.driver.inspect().state;
    if (brokers.clusterKind() === 'native')
      throw new QuorateError(
        'UNSUPPORTED_VERSION',
        'this information is available only from Kafka brokers, and this cluster has native brokers',
      );
    await new UserRights(login, this.#node.config).require(need);
    return brokerLogin(login, brokers.all(), this.#node.config);
  }
}
