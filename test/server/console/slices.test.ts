import { expect, test } from 'vitest';
import { Slices } from '../../../src/server/console/slices.ts';

test('two long scans both finish and let other work run between their slices', async () => {
  const slices = new Slices();
  let turns = 0;
  const others = (): void => {
    if (++turns < 5) setImmediate(others);
  };
  setImmediate(others);
  // This would never end if the scan did not yield.
  const walk = function* (name: string): Generator<void, string> {
    while (turns < 5) yield;
    return name;
  };
  expect(await Promise.all([slices.run(walk('a')), slices.run(walk('b'))])).toEqual(['a', 'b']);
});

test('a failing scan rejects its caller and does not block the next one', async () => {
  const slices = new Slices();
  const failing = slices.run(
    (function* (): Generator<void, never> {
      yield;
      throw new Error('broken');
    })(),
  );
  const next = slices.run(
    (function* (): Generator<void, number> {
      yield;
      return 7;
    })(),
  );
  await expect(failing).rejects.toThrow('broken');
  expect(await next).toBe(7);
});
