import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { PluginError } from '../../../../src/jvm/plugin-error.ts';
import { GRACE_MS, LastResults, MEMBER_TIMEOUT_MS } from '../../../../src/server/access/plugins/last-results.ts';

let results: LastResults<string>;
beforeEach(async () => {
  vi.useFakeTimers();
  results = new LastResults('the plug-in');
  await results.get('broker', async () => 'yes');
});
afterEach(() => void vi.useRealTimers());

const fail = (): Promise<never> => Promise.reject(new PluginError('it has died'));
const noAfter = (ms: number) => (): Promise<null> => new Promise((resolve) => setTimeout(resolve, ms, null));

test('keeps a yes only for the client that got it', async () => {
  expect(await results.get('broker', fail)).toBe('yes');
  await expect(results.get('stranger', fail)).rejects.toThrow('it has died');
});

test('lets a no that arrives in time decide, and then presumes nothing', async () => {
  const result = results.get('broker', noAfter(GRACE_MS - 1));
  await vi.advanceTimersByTimeAsync(GRACE_MS);
  expect(await result).toBeNull();
  await expect(results.get('broker', fail, 'presumed')).rejects.toThrow('it has died');
  expect(await results.get('stranger', fail, 'presumed')).toBe('presumed');
});

test('waits only once for a plug-in that hangs, and takes its late no', async () => {
  const ask = vi.fn(noAfter(5_000));
  const first = results.get('broker', ask);
  await vi.advanceTimersByTimeAsync(GRACE_MS);
  expect([await first, await results.get('broker', ask)]).toEqual(['yes', 'yes']);
  expect(ask).toHaveBeenCalledTimes(1);
  await vi.advanceTimersByTimeAsync(5_000);
  await expect(results.get('broker', fail)).rejects.toThrow('it has died');
});

test('fails the request of an unknown client before a broker would give it up', async () => {
  const result = results.get('stranger', noAfter(5_000)).catch(String);
  await vi.advanceTimersByTimeAsync(MEMBER_TIMEOUT_MS);
  expect(await result).toContain('the plug-in is unavailable');
});
