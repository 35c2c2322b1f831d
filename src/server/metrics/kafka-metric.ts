/** How a metric of Kafka's controller is declared, and the data from which it is read. */
import type { ReplicaKey } from '../../raft/membership/voters.ts';
import type { Histogram } from './histogram.ts';
import type { Scrape } from './scrape.ts';

type Shared = 'status' | 'state' | 'partitions' | 'brokers' | 'voterCount' | 'measures' | 'recent' | 'wallMs';

/** A controller or a stand-in at one moment. A stand-in leaves out what is optional. */
export interface KafkaScrape
  extends Pick<Scrape, Shared>,
    Partial<Pick<Scrape, 'traffic' | 'snapshot' | 'snapshotAgeMs'>> {
  readonly isVoter: boolean;
  readonly vote: ReplicaKey | null;
  readonly logEndEpoch: number;
  readonly votersWithoutAddress: number;
  readonly ignoresStaticVoters: boolean;
  /** When the last applied record was appended; null: unknown. */
  readonly lastAppliedMs: number | null;
  /** null: this node does not lead. */
  readonly leading: {
    readonly observers: number;
    readonly isChangingVoters: boolean;
    readonly msSinceHeartbeat: ByBroker;
  } | null;
}

export type ByBroker = ReadonlyMap<number, number>;

export interface KafkaMetric {
  /** The Java class of a gauge's value, or the class of the metric. A meter reads its count. */
  readonly javaType: 'Integer' | 'Long' | 'Double' | 'String' | 'Meter' | 'Histogram';
  readonly help: string;
  /** null: the metric is absent at present. */
  readonly read: (scrape: KafkaScrape) => number | string | ByBroker | Histogram | null;
  /** What JMX shows for a gauge while the controller hangs. Without it, the gauge is absent. */
  readonly whenExpired?: number | string;
}

export interface KafkaMetricGroup {
  readonly domain: 'kafka.controller' | 'kafka.server';
  /** A type that ends in `-metrics` is one MBean, with an attribute for each metric. */
  readonly type: string;
  /** The values describe the metadata, so they are outdated until the node has caught up. */
  readonly needsMetadata?: true;
  /** A broker has metrics with these names, which stay its own. */
  readonly isLeftToBroker?: true;
  readonly metrics: Readonly<Record<string, KafkaMetric>>;
}

type Declare = (help: string, read: KafkaMetric['read'], more?: Pick<KafkaMetric, 'whenExpired'>) => KafkaMetric;

function declare(javaType: KafkaMetric['javaType']): Declare {
  return (help, read, more) => ({ javaType, help, read, ...more });
}

export const integer: Declare = declare('Integer');
export const long: Declare = declare('Long');
export const double: Declare = declare('Double');
export const text: Declare = declare('String');
export const meter: Declare = declare('Meter');
export const durations: Declare = declare('Histogram');
