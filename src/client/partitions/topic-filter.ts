/** Applies the filters of DescribeTopics in the client, for what the controller could not decide or has ignored. */
import { isFailure } from '../../base/error.ts';
import { type DefaultMinimums, minIsrOf } from '../../metadata/min-isr.ts';
import { type FilteredTopic, passesFilter } from '../../metadata/partitions/partition-filters.ts';
import type { DescribeTopicsCommand, DescribeTopicsReply, TopicDescription } from '../../schema/commands/commands.ts';
import { ownMinIsr } from '../minimums/partition-minimums.ts';

/** Finds the minimums of topics without their own. `topic` is one of them. */
export type FindMinimums = (topic: string) => Promise<DefaultMinimums>;

type Filters = Pick<DescribeTopicsCommand, 'filter' | 'brokerId'>;

export class TopicFilter {
  readonly #filters: Filters;
  readonly #findMinimums: FindMinimums | undefined;
  #defaults: DefaultMinimums | undefined;

  constructor(filters: Filters, findMinimums: FindMinimums | undefined) {
    this.#filters = filters;
    this.#findMinimums = findMinimums;
  }

  /** Lets the controller decide about topics without a minimum of their own, once the defaults are known. */
  defaults(): Pick<DescribeTopicsCommand, 'defaultMinIsr'> {
    if (this.#defaults === undefined) return {};
    const brokers = Array.from(this.#defaults.byBroker, ([brokerId, value]) => ({ brokerId, value }));
    return { defaultMinIsr: { brokers, others: this.#defaults.highest } };
  }

  async kept(topics: DescribeTopicsReply['topics']): Promise<DescribeTopicsReply['topics']> {
    if (this.#filters.filter === undefined && this.#filters.brokerId === undefined) return topics;
    if (this.#findMinimums !== undefined && this.#defaults === undefined) {
      const plain = topics.find((topic): topic is TopicDescription => !isFailure(topic) && ownMinIsr(topic) === null);
      if (plain !== undefined) this.#defaults = await this.#findMinimums(plain.name);
    }
    return topics.flatMap((topic): DescribeTopicsReply['topics'] => {
      if (isFailure(topic)) return [topic];
      const partitions = this.#partitionsOf(topic);
      return partitions.length === 0 ? [] : [{ ...topic, partitions }];
    });
  }

  #partitionsOf(described: TopicDescription): TopicDescription['partitions'] {
    const { filter, brokerId } = this.#filters;
    const [own, defaults] = [ownMinIsr(described), this.#defaults];
    const topic: FilteredTopic = {
      hasOverrides: described.configs.length > 0 || described.areConfigsHidden === true,
      minIsr: (leader) => (defaults === undefined ? own : minIsrOf(own, defaults, leader)),
    };
    return described.partitions.filter(
      ({ leader, replicas, isr, addingReplicas }) =>
        (brokerId === undefined || replicas.includes(brokerId)) &&
        (filter === undefined ||
          passesFilter(filter, topic, {
            leader,
            preferredLeader: replicas[0] ?? -1,
            inSync: isr.length,
            replicationFactor: replicas.length - addingReplicas.length,
            // Only the controller knows the kind of the brokers, and it has applied this.
            maxNeeded: Number.POSITIVE_INFINITY,
          })),
    );
  }
}
