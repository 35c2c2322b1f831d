/**
 * The JSON under /api/kafka: data from Kafka's brokers, with the rights of the logged-in user. Types only, as in
 * `../api.ts`.
 */
import type { DiskUsage, Group, GroupRow, Groups, MessageRange, TopicSize } from '../../../brokers/readings.ts';
import type { AsOf, Page, WithCommandLine } from '../api.ts';

/** GET /api/kafka/groups?text=…&offset=0&limit=100 */
export type GroupList = Groups & Page<GroupRow>;

/** GET /api/kafka/groups/:id */
export type GroupDetail = Group & WithCommandLine;

/** GET /api/kafka/sizes takes the parameters of /api/topics; GET /api/kafka/sizes/:topic is about one. */
export interface TopicSizes {
  readonly asOf: AsOf;
  /** Topics with very many partitions are left out. */
  readonly topics: readonly TopicSize[];
}

/** GET /api/kafka/disks/:id takes the parameters of /api/replicas/:id. */
export interface BrokerDisks extends DiskUsage {
  readonly asOf: AsOf;
  /** Why the lists are empty; null: the broker has answered. */
  readonly problem: string | null;
}

/** GET /api/kafka/messages/:topic/:partition?before=OFFSET&limit=20 */
export type MessagePage = MessageRange & WithCommandLine;
