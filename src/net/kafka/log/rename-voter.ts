/**
 * Gives a voter another id in Kafka's batches.
 *
 * 1. Only that id in Voters records changes, and the checksums of their batches. Every byte keeps its position.
 * 2. A damaged batch never gets a valid checksum.
 */
import { crc32c } from '../../../base/crc32c.ts';
import { VotersRecord } from '../wire/messages/control-records.ts';
import { WireReader } from '../wire/reader.ts';
import { elementCoder } from '../wire/struct-coder.ts';
import { naming } from '../wire/wire-error.ts';
import { CHECKED_FROM, CONTROL, CRC_AT, HEADER_BYTES } from './batch.ts';
import { PREFIX_BYTES, partOf } from './read-batches.ts';

const LENGTH_AT = 8;
/** The attributes are the first field that the checksum covers. */
const ATTRIBUTES_AT = CHECKED_FROM;

export interface Renamed {
  /** The given bytes if nothing has changed, or else a copy. */
  readonly bytes: Uint8Array;
  /** Whether the bytes have the header of a batch of metadata. In a snapshot, the voters come before the first one. */
  readonly reachesMetadata: boolean;
}

/** `bytes` begin with a batch. An incomplete batch at their end stays as it is. Throws a WireError. */
export function renameVoter(bytes: Uint8Array, from: number, to: number): Renamed {
  return naming('a record batch', null, () => {
    const view = viewOf(bytes);
    let result = bytes;
    let reachesMetadata = false;
    for (let start = 0, end = 0; start + HEADER_BYTES <= bytes.length; start = end) {
      end = start + PREFIX_BYTES + view.getInt32(start + LENGTH_AT);
      if (end < start + HEADER_BYTES) new WireReader(bytes).fail('the batch length is invalid', start);
      const isControl = (view.getInt16(start + ATTRIBUTES_AT) & CONTROL) !== 0;
      reachesMetadata ||= !isControl;
      const positions = isControl && end <= bytes.length ? positionsOfVoter(bytes, start, end, from) : [];
      if (positions.length === 0) continue;
      if (result === bytes) result = new Uint8Array(bytes);
      const copy = viewOf(result);
      for (const position of positions) copy.setInt32(position, to);
      copy.setUint32(start + CRC_AT, crc32c(result, start + CHECKED_FROM, end));
    }
    return { bytes: result, reachesMetadata };
  });
}

/** Where the Voters records of a control batch have this id. */
function positionsOfVoter(bytes: Uint8Array, start: number, end: number, id: number): number[] {
  const batch = new WireReader(bytes, start + CRC_AT, end);
  if (batch.uint32() !== crc32c(bytes, start + CHECKED_FROM, end)) batch.fail('the checksum is wrong');
  batch.position = start + HEADER_BYTES;
  const positions: number[] = [];
  while (batch.left > 0) {
    const record = partOf(batch);
    record.int8(); // attributes
    record.varint(); // time since the first record
    record.varint(); // offset
    const key = partOf(record);
    key.int16(); // version
    if (key.int16() === VotersRecord.type) positions.push(...positionsInRecord(partOf(record), id));
  }
  return positions;
}

function positionsInRecord(value: WireReader, id: number): number[] {
  const version = value.int16();
  if (version !== 0) value.fail(`VotersRecord has no version ${version}`);
  const voter = elementCoder(VotersRecord.fields, ['voters'], version, 0);
  const positions: number[] = [];
  for (let left = value.uvarint() - 1; left > 0; left--) {
    // The id is the first field of a voter.
    const { position } = value;
    if ((voter.read(value) as { readonly voterId: number }).voterId === id) positions.push(position);
  }
  return positions;
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}
