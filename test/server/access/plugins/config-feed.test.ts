import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { PluginError } from '../../../../src/jvm/plugin-error.ts';
import { ConfigTable } from '../../../../src/metadata/configs.ts';
import { CONFIG_POLL_MS, ConfigFeed } from '../../../../src/server/access/plugins/config-feed.ts';

function feedOfNodeOne() {
  const configs = new ConfigTable();
  const call = vi.fn(async (_method: string, _args: unknown): Promise<unknown> => null);
  const sent = (): readonly unknown[] => call.mock.calls.map(([, args]) => args);
  return { configs, call, sent, feed: new ConfigFeed(() => configs, 1, call) };
}

test("sends each change once, and lets the node's own configs win over the defaults", () => {
  const { configs, sent, feed } = feedOfNodeOne();
  const changes = [
    ['BROKER', '', 'of all'],
    ['BROKER', '2', 'of another node'],
    ['TOPIC', '1', 'of a topic'],
    ['BROKER', '1', 'own'],
    ['BROKER', '1', null],
    ['BROKER', '', null],
  ] as const;
  for (const [type, name, value] of changes) {
    configs.set(type, name, 'blocked', value);
    feed.sendChanges();
  }
  expect(sent()).toEqual([{ blocked: 'of all' }, { blocked: 'own' }, { blocked: 'of all' }, {}]);
});

test('sends the configs again after a failed call, also if no request comes', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const { configs, call, sent, feed } = feedOfNodeOne();
  call.mockRejectedValueOnce(new PluginError('the JVM is down'));
  feed.start();
  configs.set('BROKER', '', 'blocked', 'eve');
  for (let poll = 0; poll < 3; poll++) {
    vi.advanceTimersByTime(CONFIG_POLL_MS);
    await nextTurn();
  }
  feed.close();
  expect(sent()).toEqual([{ blocked: 'eve' }, { blocked: 'eve' }]);
});
