/** The number of messages and bytes in partitions. Pure. */
import type { TopicSize } from '../../../src/brokers/readings.ts';

type Partitions = TopicSize['partitions'];

/** The distance between the first and the last offset; null: a partition has no leader. */
export function messagesIn(partitions: Partitions): number | null {
  return sumOf(partitions.map(({ start, end }) => (start === null || end === null ? null : end - start)));
}

export function bytesIn(partitions: Partitions): number | null {
  return sumOf(partitions.map(({ bytes }) => bytes));
}

function sumOf(values: readonly (number | null)[]): number | null {
  return values.length === 0 || values.includes(null)
    ? null
    : values.reduce<number>((sum, value) => sum + (value ?? 0), 0);
}
