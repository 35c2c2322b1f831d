/** Encodes and decodes the payload of a batch (message `Records` of records.proto), for one set of record kinds. */
import { SHORT_LIVED } from '../../base/bytes.ts';
import type { Message } from '../message.ts';
import type { ProtoType } from '../proto-type.ts';
import { LENGTH_DELIMITED } from '../wire-types.ts';
import { ByteReader } from './byte-reader.ts';
import type { ByteWriter } from './byte-writer.ts';
import { compileRecord, type RecordCodec } from './compile-record.ts';

interface Named {
  readonly kind: string;
}

/**
 * Each kind with its field number in the message `Record`, and either its declaration or a codec that is written by
 * hand.
 */
export type RecordTable<T extends Named> = {
  readonly [R in T as R['kind']]: readonly [field: number, content: Message<Omit<R, 'kind'>> | RecordCodec<R>];
};

type AnyEntry = readonly [field: number, content: { readonly proto: ProtoType } | RecordCodec<object>];

export class RecordsCodec<T extends Named> {
  readonly #entries = new Map<string, readonly [number, RecordCodec<object>]>();
  readonly #codecs: (RecordCodec<object> | undefined)[] = [];
  readonly #what: string;

  /** `what` describes the records in error messages. */
  constructor(table: RecordTable<T>, what: string) {
    for (const [kind, [field, content]] of Object.entries<AnyEntry>(table)) {
      const codec = 'proto' in content ? compileRecord(content.proto, kind) : content;
      this.#entries.set(kind, [field, codec]);
      this.#codecs[field] = codec;
    }
    this.#what = what;
  }

  /** Throws INVALID_REQUEST for a text that is not valid Unicode. */
  encode(records: readonly T[], writer: ByteWriter): Uint8Array {
    writer.reset();
    for (const record of records) {
      writer.tag(1, LENGTH_DELIMITED);
      const start = writer.begin();
      this.write(writer, record);
      writer.end(start);
    }
    return SHORT_LIVED.copy(writer.bytes.subarray(0, writer.length));
  }

  /**
   * The result does not refer to `payload`. Throws MALFORMED_MESSAGE, also for unknown kinds: if they were skipped,
   * this node's state would differ from that of the others.
   */
  decode(payload: Uint8Array): T[] {
    const reader = new ByteReader(payload);
    const records: T[] = [];
    for (let field = reader.nextField(); field !== 0; field = reader.nextField()) {
      if (field === 1) records.push(reader.nested((nested) => this.read(nested)));
      else reader.skip();
    }
    return records;
  }

  /** One record as a `Record` message. */
  write(writer: ByteWriter, record: T): void {
    const [field, codec] = this.#entries.get(record.kind) as readonly [number, RecordCodec<object>];
    writer.tag(field, LENGTH_DELIMITED);
    const start = writer.begin();
    codec.write(writer, record);
    writer.end(start);
  }

  read(reader: ByteReader): T {
    const field = reader.nextField();
    if (field === 0) reader.fail('a record is empty');
    const codec = this.#codecs[field];
    if (codec === undefined) reader.fail(`this release knows no ${this.#what} record of kind ${field}`);
    const record = reader.nested(codec.read);
    if (reader.nextField() !== 0) reader.fail('a record has more than one body');
    return record as T;
  }
}
