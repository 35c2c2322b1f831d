/** The partitions that a Kafka broker has set aside. */
import { absentAs, onlyTrue, repeated, string, uint32 } from '../../fields.ts';
import { message } from '../../message.ts';

export const MAX_STRAY_NAMES = 10;

/** Partitions in folders named `…-stray`. Kafka renames a folder if the metadata lacks its replica. */
export interface StrayPartitions {
  readonly count: number;
  /** The first ten, such as `orders-0`. */
  readonly names: readonly string[];
  /** All belong to topics that the node knows to be deleted. */
  readonly areOfDeletedTopics?: true;
}

export const strayPartitions = message<StrayPartitions>({
  count: [1, uint32],
  names: [2, repeated(string)],
  areOfDeletedTopics: [3, absentAs(undefined, onlyTrue)],
});
