import { expect, test } from 'vitest';
import { epoch, type OffsetAndEpoch, offset } from '../../../src/base/ids.ts';
import { RestoreWatch, type RestoreWatchOptions } from '../../../src/server/brokers/restore-watch.ts';
import { worldOf } from '../../controller/requests.ts';

const at = (end: number, ofEpoch: number): OffsetAndEpoch => ({ offset: offset(end), epoch: epoch(ofEpoch) });
const POINT = { from: at(100, 1), base: at(1_000, 1_001) };
const NEWER = ['broker-has-newer-metadata', { brokerId: 1, offset: 200, epoch: 2, restoredOffset: 100 }];

/** What broker 1, which has newer metadata, gets before and after its response, and what is logged. */
async function fetchTwice(hostedReplicas: RestoreWatchOptions['hostedReplicas']): Promise<unknown> {
  const { state } = worldOf('kafka');
  const logged: unknown[] = [];
  const log: RestoreWatchOptions['log'] = (_level, event, detail) => void logged.push([event, detail]);
  const watch = new RestoreWatch({ point: POINT, state: () => state, hostedReplicas, log });
  const fetch = (): string => watch.admit(1, at(200, 2), 1_002).kind;
  const first = fetch();
  await new Promise((resolve) => setImmediate(resolve));
  return { logged: [...logged], admissions: [first, fetch()] };
}

test('requests the replicas of a broker with newer metadata, and then serves it', async () => {
  expect(await fetchTwice(async () => [])).toEqual({ admissions: ['hold', 'serve'], logged: [NEWER] });
});

test('logs why a broker that cannot be asked is held back', async () => {
  const heldBack = ['broker-held-back', { brokerId: 1, reason: expect.stringContaining('(refused)') }];
  expect(await fetchTwice(() => Promise.reject(new Error('refused')))).toEqual({
    admissions: ['hold', 'hold'],
    logged: [NEWER, heldBack],
  });
});
