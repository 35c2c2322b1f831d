/** The records in `__consumer_offsets` and `__transaction_state` that say something about a topic. */
import { WireReader } from '../wire/reader.ts';
import type { Decoded, Schema } from '../wire/schema.ts';
import { coderOf } from '../wire/struct-coder.ts';
import { FieldError } from '../wire/wire-error.ts';
import type { DataRecord } from './data-batch.ts';

const OFFSET_KEY = { groupId: 'string', topic: 'string', partition: 'int32' } as const;
/** Each of these may be followed by fields that are not needed here. */
const OFFSET_VALUE = {
  offset: 'int64',
  leaderEpoch: 'int32 3+',
  metadata: 'string',
  committedMs: 'timestamp',
  /** Zero if the coordinator has not stored it, as before Kafka 4.1. */
  topicId: 'uuid 4+ tag0',
} as const;
const TRANSACTION_VALUE = {
  producerId: 'int64',
  producerEpoch: 'int16',
  timeoutMs: 'int32',
  status: 'int8',
  topics: ['?', [{ name: 'string', partitions: '[]int32' }]],
  updatedMs: 'timestamp',
  startedMs: 'timestamp',
} as const;

/** The other kinds of keys are about the members of groups. */
const LAST_OFFSET_KEY = 1;
export const TRANSACTION_STATUS = { ongoing: 1, prepareCommit: 2, prepareAbort: 3 } as const;

export type OffsetKey = Decoded<typeof OFFSET_KEY>;

/** null: the record is not about a committed offset. */
export function offsetKeyOf({ key }: DataRecord): OffsetKey | null {
  if (key === null || new WireReader(key).int16() > LAST_OFFSET_KEY) return null;
  return read(OFFSET_KEY, key, { flexibleFrom: Number.POSITIVE_INFINITY, newest: LAST_OFFSET_KEY });
}

export function offsetValueOf(value: Uint8Array): Decoded<typeof OFFSET_VALUE> {
  return read(OFFSET_VALUE, value, { flexibleFrom: 4, newest: 4 });
}

export function transactionValueOf(value: Uint8Array): Decoded<typeof TRANSACTION_VALUE> {
  return read(TRANSACTION_VALUE, value, { flexibleFrom: 1, newest: 1 });
}

function read<S extends Schema>(
  schema: S,
  bytes: Uint8Array,
  { flexibleFrom, newest }: { readonly flexibleFrom: number; readonly newest: number },
): Decoded<S> {
  const reader = new WireReader(bytes);
  const version = reader.int16();
  if (version < 0 || version > newest) throw new FieldError(`a record has the unknown version ${version}`);
  return coderOf(schema, version, flexibleFrom).read(reader) as Decoded<S>;
}
