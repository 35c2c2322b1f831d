import { expect, test } from 'vitest';
import { untilOwnName } from '../../../src/node/strimzi/own-name.ts';

test.each([
  ['waits until the name can be bound', 2_000, 2_000, /^$/],
  ['goes on with a warning if that takes too long', 60_000, 45_000, /check the cluster's DNS/],
])('%s', async (_name, staleMs, waitedMs, warning) => {
  let [nowMs, said] = [0, ''];
  const err = (text: string): void => {
    said += text;
  };
  const pause = async (ms: number): Promise<void> => {
    nowMs += ms;
  };
  await untilOwnName({ err, pause, monotonicMs: () => nowMs }, 'pod', async () =>
    nowMs < staleMs ? new Error('not here') : 1,
  );
  expect([nowMs, said]).toEqual([waitedMs, expect.stringMatching(warning)]);
});
