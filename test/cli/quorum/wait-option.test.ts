import { expect, test } from 'vitest';
import { QuorateError } from '../../../src/base/error.ts';
import { repeatCheck } from '../../../src/cli/quorum/wait-option.ts';

/** Runs a check with these results in turn, and then the last one for ever. Every text but 'ok' is a problem. */
async function waitFor(wait: number | true | undefined, results: readonly (string | QuorateError)[]): Promise<object> {
  let [nowMs, checks, printed] = [0, 0, ''];
  const io = {
    monotonicMs: () => nowMs,
    pause: async (ms: number) => {
      nowMs += ms;
    },
    err: (text: string) => {
      printed += text;
    },
    interrupted: new AbortController().signal,
  };
  const check = async (): Promise<string | undefined> => {
    const next = results[checks++] ?? results.at(-1);
    if (next instanceof QuorateError) throw next;
    return next;
  };
  const result = await repeatCheck(io, wait, check, (text) => (text === 'ok' ? undefined : text));
  return { result, nowMs, printed };
}

const NO_LEADER = new QuorateError('UNREACHABLE', 'no leader');

test('checks once without --wait', async () => {
  expect(await waitFor(undefined, ['behind', 'ok'])).toEqual({ result: 'behind', nowMs: 0, printed: '' });
});

test('waits through an outage, and prints each reason once', async () => {
  const printed = 'waiting: no leader\nwaiting: behind\n';
  expect(await waitFor(true, [NO_LEADER, 'behind', 'behind', 'ok'])).toEqual({ result: 'ok', nowMs: 3_000, printed });
});

test('returns the last result or error when the time is over', async () => {
  expect(await waitFor(5, ['behind'])).toMatchObject({ result: 'behind', nowMs: 5_000 });
  await expect(waitFor(5, [NO_LEADER])).rejects.toBe(NO_LEADER);
});

test('does not retry an error that waiting cannot fix', async () => {
  const denied = new QuorateError('CLUSTER_AUTHORIZATION_FAILED', 'denied');
  await expect(waitFor(true, [denied, 'ok'])).rejects.toBe(denied);
});
