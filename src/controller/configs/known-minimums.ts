/**
 * What a controller knows about min.insync.replicas, as the input of `metadata/min-isr.ts`. A Kafka broker takes the
 * first of: the value for this broker, the value for all brokers, its file. The controller's own setting is the
 * assumption for a file that is not known.
 */
import { wholeNumberOf } from '../../base/settings/config-values.ts';
import { type BrokerRegistration, brokerKindOf } from '../../metadata/brokers.ts';
import {
  type BrokerMinimum,
  type DefaultMinimums,
  defaultMinimums,
  MIN_INSYNC_REPLICAS,
  minIsrOf,
  neededInSync,
} from '../../metadata/min-isr.ts';
import type { StateView } from '../../metadata/state-view.ts';
import type { BrokerMinInsyncReplicas } from '../../schema/commands/commands.ts';
import { type FileMinimums, minimumInLog } from './file-minimums.ts';
import { minIsrForElections, type ReplicationContext } from './replication-rules.ts';

export interface MinimumContext {
  readonly state: Pick<StateView, 'brokers' | 'configs'>;
  readonly options: ReplicationContext['options'];
  /** null: nobody asks the brokers, so their files are taken to have the controller's setting. */
  readonly fileMinimums: Pick<FileMinimums, 'get'> | null;
}

/** The value that a broker applies to topics without their own; null: it is native, or nobody asks it. */
export function describeMinimum(context: MinimumContext, broker: BrokerRegistration): BrokerMinInsyncReplicas | null {
  if (brokerKindOf(broker) !== 'kafka') return null;
  const inLog = minimumInLog(context.state.configs, broker.brokerId);
  if (inLog !== null) return { value: inLog, isFromFile: false, problem: null };
  const inFile = context.fileMinimums?.get(broker);
  if (inFile === undefined) return null;
  const isKnown = typeof inFile === 'number';
  return { value: isKnown ? inFile : null, isFromFile: true, problem: isKnown ? null : inFile };
}

/** The values of the brokers that may lead. A fenced broker may not, and it may never return. */
export function brokerMinimums(context: MinimumContext): readonly BrokerMinimum[] {
  const unfenced = context.state.brokers.all().filter(({ fenced }) => !fenced);
  return unfenced.map((broker) => {
    const described = describeMinimum(context, broker);
    return [broker.brokerId, described?.value ?? described?.problem ?? assumedMinimum(context)];
  });
}

/** `mayLead` leaves brokers out. */
export function knownDefaults(
  context: MinimumContext,
  mayLead: (brokerId: number) => boolean = () => true,
): DefaultMinimums {
  const minimums = brokerMinimums(context).filter(([brokerId]) => mayLead(brokerId));
  return defaultMinimums(minimums, assumedMinimum(context));
}

/** The topic's own value. */
export function topicMinimum({ configs }: Pick<StateView, 'configs'>, topicName: string): number | null {
  const value = configs.size === 0 ? null : configs.valueOf('TOPIC', topicName, MIN_INSYNC_REPLICAS);
  return value === null ? null : wholeNumberOf(value);
}

/** The minimums of partitions, for a scan. Rows of a topic are adjacent, so its value is looked up once for many. */
export class RowMinimums {
  readonly #state: StateView;
  readonly #defaults: DefaultMinimums;
  #topicNumber = -1;
  #ofTopic: number | null = null;

  constructor(state: StateView, defaults: DefaultMinimums) {
    this.#state = state;
    this.#defaults = defaults;
  }

  /** The minimum whichever broker leads. */
  highestAt(row: number): number {
    return minIsrOf(this.#ofTopicAt(row), this.#defaults);
  }

  /** The lowest minimum that this broker may apply as the leader. */
  lowestAt(row: number, leaderId: number): number {
    return this.#ofTopicAt(row) ?? this.#defaults.byBroker.get(leaderId) ?? 1;
  }

  /** How many replicas must be in sync under the present leader. */
  neededAt(row: number): number {
    const { partitions, brokers } = this.#state;
    const minIsr = minIsrOf(this.#ofTopicAt(row), this.#defaults, partitions.leaderOf(row));
    return neededInSync(brokers, minIsr, partitions.replicaCountOf(row));
  }

  #ofTopicAt(row: number): number | null {
    const { partitions, topics } = this.#state;
    if (partitions.topicNumberOf(row) !== this.#topicNumber) {
      this.#topicNumber = partitions.topicNumberOf(row);
      this.#ofTopic = topicMinimum(this.#state, topics.byNumber(this.#topicNumber)?.name ?? '');
    }
    return this.#ofTopic;
  }
}

/** The value for all brokers, or else the controller's setting. No topic has an empty name. */
function assumedMinimum(context: MinimumContext): number {
  return minIsrForElections(context, '');
}
