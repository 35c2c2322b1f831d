/** The data from which metrics are read, and the functions that declare a metric. */
import type { BoundUse } from '../../base/limiter.ts';
import type { DriverInspection } from '../../engine/driver/inspection.ts';
import type { PeerTransport } from '../../net/peer/peer-transport.ts';
import type { ReplicaDescription } from '../../raft/status.ts';
import type { FailedDirectory } from '../../schema/commands/brokers.ts';
import type { DiskSpace } from '../../schema/commands/disk-space.ts';
import type { ListenerVerdict } from '../../schema/commands/listener-checks.ts';
import type { Sickness } from '../../schema/commands/sickness.ts';
import type { NodeStatus } from '../../schema/descriptions.ts';
import type { BrokerRow, PartitionCounts } from '../console/api.ts';
import type { Metric } from './exposition.ts';
import type { Measures } from './measures.ts';
import type { RecentAverages } from './recent-averages.ts';
import { brokerStateOf } from './row-counts.ts';

/** What a controller, a shadow and a stand-in all know at the moment of a scrape. */
export interface CommonScrape extends Pick<DriverInspection, 'state'> {
  readonly status: NodeStatus;
  readonly voterCount: number;
  readonly partitions: PartitionCounts;
  readonly failedDirectories: readonly FailedDirectory[];
  /** Number of brokers in each state. */
  readonly brokers: Readonly<Record<BrokerRow['state'], number>>;
  readonly bounds: readonly BoundUse[];
  readonly certificates: readonly { readonly listener: string; readonly subject: string; readonly validTo: string }[];
  /** How long the event loop has been busy. */
  readonly busyMs: number;
  /** The release of Quorate. */
  readonly version: string;
}

/** The scheduled backups of one controller. */
export interface BackupStatus {
  /** Of the newest one; Infinity: none is known. */
  readonly ageMs: number;
  readonly intervalMs: number;
  readonly failures: number;
}

/** A controller at the moment of a scrape. */
export interface Scrape extends CommonScrape, DriverInspection {
  readonly measures: Measures;
  readonly recent: RecentAverages;
  readonly sickBrokers: readonly Sickness[];
  readonly listeners: readonly ListenerVerdict[];
  readonly followingVoters: readonly ReplicaDescription[];
  readonly traffic: PeerTransport['traffic'];
  /** null: unknown. */
  readonly disk: { readonly freeBytes: number; readonly sizeBytes: number } | null;
  /** Of Kafka's brokers, by id. */
  readonly diskSpaces: ReadonlyMap<number, DiskSpace>;
  /** Of the deleted topics, by broker id. */
  readonly keptBytes: ReadonlyMap<number, number>;
  /** null: there is no snapshot. */
  readonly snapshotAgeMs: number | null;
  /** null: it saves none. */
  readonly backups: BackupStatus | null;
  readonly wallMs: number;
}

export function brokerCounts(state: CommonScrape['state']): CommonScrape['brokers'] {
  const counts = { unfenced: 0, fenced: 0, stopping: 0 };
  for (const broker of state.brokers.all()) counts[brokerStateOf(broker)]++;
  return counts;
}

/** `Source` says which nodes can have the metric. */
type Declare = <Source = Scrape>(help: string, read: NoInfer<Metric<Source>['read']>) => Metric<NoInfer<Source>>;

function metric(type: Metric<Scrape>['type']): Declare {
  return (help, read) => ({ type, help, read });
}

export const gauge = metric('gauge');
export const counter = metric('counter');
export const histogram = metric('histogram');
export const untyped = metric('untyped');
