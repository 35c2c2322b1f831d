/**
 * The JSON under /api/kafka: data from Kafka's brokers, with the rights of the logged-in user. Types only, as in
 * `../api.ts`.
 */
import type {
  DiskUsage,
  Group,
  GroupRow,
  Groups,
  MessageRange,
  ReplicaOnDisk,
  TopicSize,
} from '../../../brokers/readings.ts';
import type { AsOf, BrokerReplica, Page, WithCommandLine } from '../api.ts';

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

/** GET /api/kafka/disks/:id takes the parameters of /api/replicas/:id, and `replicas` has those of that page. */
export interface BrokerDisks extends DiskUsage {
  readonly asOf: AsOf;
  /** A page of the replicas in another order: the largest first. `onDisk` null: the broker does not report it. */
  readonly largest: readonly (BrokerReplica & { readonly onDisk: ReplicaOnDisk | null })[];
  /** Why the lists are empty; null: the broker has answered. */
  readonly problem: string | null;
}

/** GET /api/kafka/messages/:topic/:partition?before=OFFSET&limit=20 */
export type MessagePage = MessageRange & WithCommandLine;
