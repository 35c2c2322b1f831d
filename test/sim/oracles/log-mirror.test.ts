import { expect, test } from 'vitest';
import { offset } from '../../../src/base/ids.ts';
import { segmentPath } from '../../../src/engine/storage/layout.ts';
import { Fixture, SEGMENT } from './fixture.ts';

test('after a power loss, tracks only the batches that remain, and marks them durable', () => {
  const world = new Fixture();
  world.write(1, 0, 1);
  world.write(1, 1, 1, 1, false);
  const { names, mirror } = world.disk(1);
  expect([mirror.endOffset, mirror.durableEnd(names)]).toEqual([2, 1]);
  names.crash({ nextUint32: () => 0, nextInt: () => 0, bytes: (n) => new Uint8Array(n) }, 'lost');
  mirror.rebuild(names, Number.POSITIVE_INFINITY);
  expect([mirror.endOffset, mirror.durableEnd(names)]).toEqual([1, 1]);
});

test('tracks nothing after a corrupt first batch, even if the next segment is intact', () => {
  const world = new Fixture();
  world.write(1, 0, 1);
  const { names, mirror } = world.disk(1);
  const first = names.file(SEGMENT);
  const next = names.create(segmentPath(offset(1)));
  world.write(2, 0, 1);
  world.write(2, 1, 1);
  const second = world.disk(2).names.file(SEGMENT)?.volatile;
  next.write(0, second?.read(57, second.size - 57) ?? new Uint8Array(0));
  mirror.rebuild(names, Number.POSITIVE_INFINITY);
  expect(mirror.endOffset).toBe(2);
  first?.write(50, Uint8Array.of(99));
  mirror.rebuild(names, Number.POSITIVE_INFINITY);
  expect(mirror.endOffset).toBe(0);
});

test('forgets the batches beyond a truncation', () => {
  const world = new Fixture();
  world.write(1, 0, 1);
  world.write(1, 1, 1);
  const { mirror } = world.disk(1);
  mirror.note({ kind: 'truncate', path: SEGMENT, size: 57 });
  expect(mirror.endOffset).toBe(1);
});
