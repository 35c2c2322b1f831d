/** Records and messages share one notation, but each has its own codec. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { InvariantError } from '../../../src/base/assert.ts';
import { ByteReader } from '../../../src/schema/bytes/byte-reader.ts';
import { ByteWriter } from '../../../src/schema/bytes/byte-writer.ts';
import { compileRecord } from '../../../src/schema/bytes/compile-record.ts';
import { CONTROL_RECORDS } from '../../../src/schema/bytes/control-records.ts';
import { RECORDS } from '../../../src/schema/bytes/metadata-records.ts';
import { absentAs, bool, enumOf, inline, int32, repeated, string } from '../../../src/schema/fields.ts';
import { type Message, message } from '../../../src/schema/message.ts';
import { controlRecord, singleRecord } from './arbitraries.ts';

const DECLARED = new Map(
  Object.entries({ ...RECORDS, ...CONTROL_RECORDS }).map(([kind, [, content]]) => [kind, content as Message<unknown>]),
);

describe('compileRecord', () => {
  it('reads what the codec of messages writes for the same declaration, and the other way round', async () => {
    await fc.assert(
      fc.property(fc.oneof(singleRecord, controlRecord), ({ kind, ...content }) => {
        const declared = DECLARED.get(kind) as Message<unknown>;
        const codec = compileRecord(declared.proto);
        expect(codec.read(new ByteReader(Uint8Array.from(declared.encode(content))))).toEqual(content);
        const writer = new ByteWriter();
        codec.write(writer, content);
        expect(declared.decode(writer.finish())).toEqual(content);
      }),
      { numRuns: 500 },
    );
  });

  it('rejects a field with the wrong wire type, which the codec of messages skips', () => {
    const declared = message({ name: [1, string] });
    const numberInField1 = Uint8Array.of(0x08, 7);
    expect(declared.decode(numberInField1)).toEqual({ name: '' });
    expect(() => compileRecord(declared.proto).read(new ByteReader(numberInField1))).toThrow(
      'a field has wire type 0 instead of 2 (byte 1 of 2)',
    );
  });

  it('leaves out an optional property whose field is absent, and keeps the kind', () => {
    const codec = compileRecord(message({ name: [1, absentAs(undefined, string)] }).proto, 'Example');
    expect(codec.read(new ByteReader(new Uint8Array()))).toStrictEqual({ kind: 'Example' });
    expect(codec.read(new ByteReader(Uint8Array.of(0x0a, 0)))).toStrictEqual({ kind: 'Example', name: '' });
  });

  it.each([
    ['an inline object', message({ inner: inline({ name: [1, string] }) }).proto],
    ['an int32 that may be negative', message({ count: [1, int32] }).proto],
    ['a repeated bool', message({ flags: [1, repeated(bool)] }).proto],
    ['an enum that accepts unknown numbers', message({ state: [1, enumOf({ ON: 1 }, { unknown: 'ON' })] }).proto],
  ])('rejects a declaration with %s', (_, proto) => {
    expect(() => compileRecord(proto)).toThrow(InvariantError);
  });
});
