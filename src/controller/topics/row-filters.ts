/** Applies the filters of DescribeTopics to the rows of the partition table, without describing them. */
import { wholeNumberOf } from '../../base/settings/config-values.ts';
import { MIN_INSYNC_REPLICAS, minIsrOf, neededInSync } from '../../metadata/min-isr.ts';
import { maskSize } from '../../metadata/partitions/isr-mask.ts';
import { servingLeaderAt } from '../../metadata/partitions/offline-partitions.ts';
import { type FilteredTopic, passesFilter } from '../../metadata/partitions/partition-filters.ts';
import type { StateView } from '../../metadata/state-view.ts';
import type { DescribeTopicsCommand } from '../../schema/commands/commands.ts';

/** The filter for the rows of a topic with these configs; null: they are hidden from the client. */
type FilterOf = (configs: ReadonlyMap<string, string> | null) => (row: number) => boolean;

/** null: the command has no filter. */
export function rowFilters(state: StateView, command: DescribeTopicsCommand): FilterOf | null {
  const { filter, brokerId, defaultMinIsr: given } = command;
  if (filter === undefined && brokerId === undefined) return null;
  const { partitions } = state;
  const defaults = given && {
    byBroker: new Map(given.brokers.map((one) => [one.brokerId, one.value])),
    highest: given.others,
  };
  return (configs) => {
    const text = configs?.get(MIN_INSYNC_REPLICAS);
    const own = text === undefined ? null : wholeNumberOf(text);
    const topic: FilteredTopic = {
      hasOverrides: configs?.size !== 0,
      // The client must hear of a topic whose minimum it may not know.
      minIsr: (leader) => (defaults === undefined || configs === null ? own : minIsrOf(own, defaults, leader)),
    };
    return (row) =>
      (brokerId === undefined || partitions.isReplica(row, brokerId)) &&
      (filter === undefined ||
        passesFilter(filter, topic, {
          leader: servingLeaderAt(state, row),
          preferredLeader: partitions.replicaAt(row, 0),
          inSync: maskSize(partitions.isrMaskOf(row)),
          replicationFactor: partitions.replicaCountOf(row) - partitions.addingOf(row).length,
          maxNeeded: neededInSync(state.brokers, Number.POSITIVE_INFINITY, partitions.replicaCountOf(row)),
        }));
  };
}
