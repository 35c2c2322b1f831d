/** The image `quorate`, as deploy/kubernetes/quorate.yaml runs it. */
import { expect, test } from 'vitest';
import { NODE_IDS } from '../machines/addresses.ts';
import { Hosts } from './hosts.ts';
import { StatefulSet } from './stateful-set.ts';

test('a controller is alive without a quorum and ready with one, and its hook waits for a spare voter', async () => {
  const pods = new StatefulSet(new Hosts(), 'quorate.yaml');
  pods.start(1);
  await pods.untilPasses(1, 'startupProbe');
  expect([pods.passes(1, 'livenessProbe'), pods.passes(1, 'readinessProbe')]).toEqual([true, false]);
  pods.start(2);
  pods.start(3);
  for (const id of NODE_IDS) await pods.untilPasses(id, 'readinessProbe');

  for (const id of [3, 2, 1] as const) {
    expect(pods.preStop(id, 60)).toMatchObject({ isOk: true });
    expect(pods.container(id).stop()).toBe(0);
    if (id === 3) expect(pods.preStop(2, 8)).toMatchObject({ isOk: false, error: expect.stringContaining('waiting') });
    pods.start(id);
    await pods.untilPasses(id, 'readinessProbe');
  }
});
