import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { PluginError } from '../../../../src/jvm/plugin-error.ts';
import { EARLIER_YES_MS, LastResults } from '../../../../src/server/access/plugins/last-results.ts';

const MAX_AGE_MS = 2 * EARLIER_YES_MS;

let results: LastResults<string>;
let goDown: () => void;
let service: { isDown: boolean; onDown: (listener: () => void) => () => void };

const get = (key: string, ask: () => Promise<string | null>, mayUse = true): Promise<string | null> =>
  results.get({ key, otherKey: `group of ${key}`, ask, mayUseEarlierYes: async () => mayUse });
const fail = (): Promise<never> => Promise.reject(new PluginError('it has thrown'));
const noAfter = (ms: number) => (): Promise<null> => new Promise((resolve) => setTimeout(resolve, ms, null));

beforeEach(async () => {
  vi.useFakeTimers();
  const onDown = (listener: () => void): (() => void) => {
    goDown = () => {
      service.isDown = true;
      listener();
    };
    return () => {};
  };
  service = { isDown: false, onDown };
  results = new LastResults(service, 'the plug-in', MAX_AGE_MS);
  await get('broker', async () => 'yes');
});
afterEach(() => void vi.useRealTimers());

test('lets a plug-in that is not down decide, however slow it is, and fails if it throws', async () => {
  await expect(get('broker', fail)).rejects.toThrow('it has thrown');
  const result = get('broker', noAfter(20_000));
  await vi.advanceTimersByTimeAsync(20_000);
  expect(await result).toBeNull();
});

test('keeps a yes only for the client that got it, and only for a request that may use it', async () => {
  goDown();
  expect(await get('broker', fail)).toBe('yes');
  await expect(get('broker', fail, false)).rejects.toThrow('the plug-in is unavailable');
  await expect(get('other', fail)).rejects.toThrow('the plug-in is unavailable');
});

test('stops waiting when the plug-in goes down, and takes its late no', async () => {
  const result = get('broker', noAfter(5_000));
  goDown();
  expect(await result).toBe('yes');
  await vi.advanceTimersByTimeAsync(5_000);
  await expect(get('broker', fail)).rejects.toThrow('unavailable');
});

test('uses the yes of the other key only for a client without a no of its own', async () => {
  for (const key of ['group of new', 'group of denied']) await results.renew(key, async () => 'yes');
  await get('denied', async () => null);
  goDown();
  expect(await get('new', fail)).toBe('yes');
  await expect(get('denied', fail)).rejects.toThrow('unavailable');
});

test('keeps a yes for five minutes after the plug-in went down', async () => {
  vi.advanceTimersByTime(60_000);
  goDown();
  vi.advanceTimersByTime(EARLIER_YES_MS - 1);
  expect(await get('broker', fail)).toBe('yes');
  vi.advanceTimersByTime(1);
  await expect(get('broker', fail)).rejects.toThrow('unavailable');
});

test('does not use a yes that was given long before the outage', async () => {
  vi.advanceTimersByTime(MAX_AGE_MS);
  goDown();
  await expect(get('broker', fail)).rejects.toThrow('unavailable');
});
