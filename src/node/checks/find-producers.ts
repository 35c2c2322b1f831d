/** Finds in a broker's logs the topics that would prevent an early fail-over, without a controller. The call blocks. */
import { closerOf } from '../../base/brokers/early-gate.ts';
import { messageOf } from '../../base/error.ts';
import { queryDirectory } from '../broker-data/logs/query-directory.ts';

export interface FoundProducers {
  /** Those with a producer without idempotence, by name. Kafka's own are left out. */
  readonly topics: readonly string[];
  /** Why a log could not be read; null: all could. */
  readonly error: string | null;
}

const NO_CONFIGS = { early: [], lossless: [] };

export function findProducers(dirs: readonly string[]): FoundProducers {
  const topics = new Set<string>();
  let error: string | null = null;
  for (const dir of dirs) {
    try {
      for (const result of queryDirectory(dir, null, new Map())) {
        if (result.kind === 'failed') error ??= result.error;
        else if (result.kind === 'plain') topics.add(result.topic);
      }
    } catch (thrown) {
      error ??= messageOf(thrown);
    }
  }
  const closes = (topic: string): boolean =>
    closerOf({ topic, disturbed: 'NOT_IDEMPOTENT', leavesOneReplica: false }, NO_CONFIGS) !== null;
  return { topics: [...topics].filter(closes).sort(), error };
}
