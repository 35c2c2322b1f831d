import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ArrayPool } from '../../src/base/bytes.ts';

test('a pool returns arrays that are zeroed and never overlap', async () => {
  const requests = fc.array(fc.tuple(fc.constantFrom('bytes', 'int32'), fc.nat(2_100)), {
    maxLength: 200,
    size: 'max',
  });
  await fc.assert(
    fc.property(requests, (wanted) => {
      const pool = new ArrayPool();
      for (const [kind, length] of wanted) {
        const array = pool[kind](length);
        expect([array.length, array.some((value) => value !== 0)]).toEqual([length, false]);
        array.fill(-1);
      }
    }),
  );
});
