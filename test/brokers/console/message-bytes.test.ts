import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { contentOf, MAX_SHOWN_BYTES } from '../../../src/brokers/console/message-bytes.ts';

const partsOf = (bytes: Uint8Array | string) => contentOf(Buffer.from(bytes))?.parts;

test('shows text unchanged, including line breaks and markup', () => {
  const text = '<b>tea</b>\n\tGrüße, 订单 🍵';
  expect(contentOf(Buffer.from(text))).toEqual({ parts: [text], bytes: Buffer.byteLength(text), isCut: false });
});

test('shows control characters, invalid UTF-8 and direction overrides as bytes', () => {
  expect(partsOf(Buffer.from([0, 1, 65, 66, 0xff, 0xc3, 67]))).toEqual([{ hex: '0001' }, 'AB', { hex: 'ffc3' }, 'C']);
  expect(partsOf('a\u202eb')).toEqual(['a', { hex: 'e280ae' }, 'b']);
});

test('distinguishes a null value from an empty one', () => {
  expect(contentOf(null)).toBe(null);
  expect(contentOf(Buffer.alloc(0))).toEqual({ parts: [], bytes: 0, isCut: false });
});

test('truncates a long value at a character boundary', () => {
  const text = `x${'ü'.repeat(MAX_SHOWN_BYTES)}`;
  const content = contentOf(Buffer.from(text));
  expect(content).toMatchObject({ bytes: Buffer.byteLength(text), isCut: true });
  expect(content?.parts).toHaveLength(1);
});

test('the displayed parts contain all bytes of any value in order', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 40 }), (bytes) => {
      const parts = contentOf(bytes)?.parts ?? [];
      const back = parts.map((part) => (typeof part === 'string' ? Buffer.from(part) : Buffer.from(part.hex, 'hex')));
      expect(Buffer.concat(back)).toEqual(Buffer.from(bytes));
    }),
  );
});
