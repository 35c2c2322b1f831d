import { expect, test } from 'vitest';
import { utf8Length } from '../../src/base/utf8.ts';

test.each(['', 'plain', 'é', '€', '😀', 'a😀b€cé', '\ud83d', '\ude00\ud83d', '\ud83d\ud83d\ude00'])(
  'utf8Length(%j) equals the byte length that Node reports',
  (text) => {
    expect(utf8Length(text)).toBe(Buffer.byteLength(text));
  },
);
