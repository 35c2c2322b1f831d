import { expect, test } from 'vitest';
import { Limiter } from '../../../src/base/limiter.ts';
import { limitWatch } from '../../../src/server/runtime/limit-watch.ts';

test('logs the first rejection of each limit at once, and later ones once a minute', () => {
  const [one, two] = [new Limiter('one', 5), new Limiter('two', 1)];
  const lines: unknown[] = [];
  const watch = limitWatch(
    () => [one.use(5), two.use(0)],
    (level, event, detail) => lines.push({ level, event, ...detail }),
  );
  const loggedAt = (nowMs: number): unknown[] => {
    watch(nowMs);
    return lines.splice(0);
  };
  const line = (limitName: string, inUse: number, limit: number, refused: number, more: number): unknown => ({
    level: 'warn',
    event: 'bound-reached',
    ...{ bound: limitName, inUse, limit, refused, more },
  });
  expect(loggedAt(0)).toEqual([]);
  one.noteRefused();
  one.noteRefused();
  expect(loggedAt(1_000)).toEqual([line('one', 5, 5, 2, 2)]);
  one.noteRefused();
  two.noteRefused();
  expect(loggedAt(2_000)).toEqual([line('two', 0, 1, 1, 1)]);
  expect(loggedAt(60_999)).toEqual([]);
  expect(loggedAt(61_000)).toEqual([line('one', 5, 5, 3, 1)]);
  expect(loggedAt(600_000)).toEqual([]);
});
