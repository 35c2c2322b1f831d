import { expect, test } from 'vitest';
import { unsnapped } from '../../../src/brokers/console/decompression.ts';

/** Stands for Snappy. */
const backwards = (block: Buffer): Buffer => Buffer.from(block).reverse();

test("decompresses Snappy both in Java's block framing and as raw data", () => {
  const header = Buffer.from([0x82, ...Buffer.from('SNAPPY'), 0, 0, 0, 0, 1, 0, 0, 0, 1]);
  const block = (text: string): Buffer => Buffer.concat([Buffer.from([0, 0, 0, text.length]), Buffer.from(text)]);
  const framed = Buffer.concat([header, block('eno'), block('owt ')]);
  expect(unsnapped(framed, backwards).toString()).toBe('one two');
  expect(unsnapped(Buffer.from('eno'), backwards).toString()).toBe('one');
});
