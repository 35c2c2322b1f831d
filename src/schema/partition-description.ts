/**
 * The message for one partition. A plan or a check of a large cluster reads a million of them, so it has a codec by
 * hand beside its declaration. Both give the same bytes, values and errors.
 */
import type { Uuid } from '../base/uuid.ts';
import type { LeaderRecoveryState, PartitionDescription } from '../metadata/records.ts';
import { MAX_ITEMS } from './bounded-reader.ts';
import { absentAs, bool, frequentUuid, int32, mapped, repeated } from './fields.ts';
import { message, type Reader, type ValueCodec, valueCodec, type Writer } from './message.ts';
import { refuse } from './refuse.ts';
import { LENGTH_DELIMITED, VARINT } from './wire-types.ts';

const NONE: readonly never[] = [];

/** Whether the leader is still recovering from an unclean election. */
export const recovery = mapped<boolean, LeaderRecoveryState>(
  bool,
  (recovering) => (recovering ? 'RECOVERING' : 'RECOVERED'),
  (state) => state === 'RECOVERING',
);

export const declaredPartition = message<PartitionDescription>({
  partition: [1, int32],
  leader: [2, absentAs(-1, int32)],
  leaderEpoch: [3, int32],
  partitionEpoch: [4, int32],
  leaderRecoveryState: [5, recovery],
  replicas: [6, repeated(int32)],
  isr: [7, repeated(int32)],
  directories: [8, repeated(frequentUuid)],
  addingReplicas: [9, repeated(int32)],
  removingReplicas: [10, repeated(int32)],
  elr: [11, repeated(int32)],
  lastKnownElr: [12, repeated(int32)],
});

export const partitionDescription: ValueCodec<PartitionDescription> = valueCodec({
  ...declaredPartition,
  writeValue: writePartition,
  readValue: (reader, label) => {
    const start = reader.pos;
    const partition = readInOrder(reader);
    if (partition !== null) return partition;
    reader.pos = start;
    return declaredPartition.readValue(reader, label);
  },
});

function writePartition(writer: Writer, value: PartitionDescription): void {
  writer.fork();
  if (value.partition !== 0) writeNumber(writer, 1, value.partition, 'partition');
  if (value.leader !== -1) writeNumber(writer, 2, value.leader, 'leader');
  if (value.leaderEpoch !== 0) writeNumber(writer, 3, value.leaderEpoch, 'leader epoch');
  if (value.partitionEpoch !== 0) writeNumber(writer, 4, value.partitionEpoch, 'partition epoch');
  if (value.leaderRecoveryState === 'RECOVERING') writeNumber(writer, 5, 1, 'leader recovery state');
  writeNumbers(writer, 6, value.replicas, 'replicas');
  writeNumbers(writer, 7, value.isr, 'isr');
  for (const directory of value.directories)
    frequentUuid.writeValue(writer.uint32((8 << 3) | LENGTH_DELIMITED), directory, 'directories');
  writeNumbers(writer, 9, value.addingReplicas, 'adding replicas');
  writeNumbers(writer, 10, value.removingReplicas, 'removing replicas');
  writeNumbers(writer, 11, value.elr, 'elr');
  writeNumbers(writer, 12, value.lastKnownElr, 'last known elr');
  writer.ldelim();
}

function writeNumber(writer: Writer, field: number, value: number, label: string): void {
  rejectIfNoInt32(value, label);
  writer.uint32((field << 3) | VARINT).int32(value);
}

function writeNumbers(writer: Writer, field: number, values: readonly number[], label: string): void {
  if (values.length === 0) return;
  for (let i = 0; i < values.length; i++) rejectIfNoInt32(values[i] as number, label);
  writer.uint32((field << 3) | LENGTH_DELIMITED).int32s(values as number[]);
}

function rejectIfNoInt32(value: number, label: string): void {
  if ((value | 0) !== value) refuse(`${label} must be a 32-bit integer, not ${value}`);
}

/** null: the bytes are not as {@link writePartition} writes them, or may be enough for a list that is too long. */
function readInOrder(reader: Reader): PartitionDescription | null {
  const size = reader.size();
  const end = reader.pos + size;
  if (end > reader.len || size > MAX_ITEMS) return null;
  const partition: PartitionDescription = {
    partition: tryTag(reader, end, 1, VARINT) ? reader.int32() : 0,
    leader: tryTag(reader, end, 2, VARINT) ? reader.int32() : -1,
    leaderEpoch: tryTag(reader, end, 3, VARINT) ? reader.int32() : 0,
    partitionEpoch: tryTag(reader, end, 4, VARINT) ? reader.int32() : 0,
    leaderRecoveryState: tryTag(reader, end, 5, VARINT) && reader.bool() ? 'RECOVERING' : 'RECOVERED',
    replicas: readNumbers(reader, end, 6),
    isr: readNumbers(reader, end, 7),
    directories: readDirectories(reader, end, 8),
    addingReplicas: readNumbers(reader, end, 9),
    removingReplicas: readNumbers(reader, end, 10),
    elr: readNumbers(reader, end, 11),
    lastKnownElr: readNumbers(reader, end, 12),
  };
  return reader.pos === end ? partition : null;
}

/** Reads the tag of this field, if it comes next. */
function tryTag(reader: Reader, end: number, field: number, wireType: number): boolean {
  if (reader.pos >= end || reader.buf[reader.pos] !== ((field << 3) | wireType)) return false;
  reader.tag();
  return true;
}

/** The lists are collected here and then copied, because an array that has grown keeps space for 16 more items. */
const numbers: number[] = [];
const directories: Uuid[] = [];

function readNumbers(reader: Reader, end: number, field: number): readonly number[] {
  if (!tryTag(reader, end, field, LENGTH_DELIMITED)) return NONE;
  const size = reader.size();
  // A list that is longer than its message ends the reading just beyond that.
  const listEnd = Math.min(reader.pos + size, end + 1);
  let count = 0;
  while (reader.pos < listEnd) numbers[count++] = reader.int32();
  return numbers.slice(0, count);
}

function readDirectories(reader: Reader, end: number, field: number): readonly Uuid[] {
  let count = 0;
  while (tryTag(reader, end, field, LENGTH_DELIMITED))
    directories[count++] = frequentUuid.readValue(reader, 'directories');
  return directories.slice(0, count);
}
