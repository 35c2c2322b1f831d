/** Finds what the brokers of Kafka 3 accept, but those of Kafka 4 do not start with. Pure. */
import { firstNames } from '../base/text/sentences.ts';
import { KAFKA_SEGMENT_BYTES } from '../controller/configs/topic-configs.ts';
import type { ReadonlyState } from '../metadata/readonly-state.ts';

const MAX_NAMED = 10;

/** Each is a sentence with its way out. */
export function upgradeWarnings({ configs }: Pick<ReadonlyState, 'configs'>): readonly string[] {
  const names = [...configs.all()].flatMap(({ resourceType, resourceName, values }) =>
    resourceType === 'TOPIC' && Number(values.get('segment.bytes')) < KAFKA_SEGMENT_BYTES ? resourceName : [],
  );
  if (names.length === 0) return [];
  const what = `Brokers of Kafka 4 do not start with a segment.bytes below ${KAFKA_SEGMENT_BYTES}`;
  return [`${what}. Before you run that release, raise it for these topics: ${firstNames(names, MAX_NAMED)}.`];
}
