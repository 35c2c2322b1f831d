import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { Cluster } from '../cluster.ts';
import { SlowCluster } from '../slow-cluster.ts';

const FETCH_TIMEOUT_MS = 400;
const FETCH_WAIT_MS = FETCH_TIMEOUT_MS / 4;

test('an idle leader wakes up only for fetches, and still announces itself to a voter that falls silent', () => {
  const announcedTo: number[] = [];
  const cluster = new Cluster({
    voters: 3,
    seed: 1,
    onEffect: (_, effect) => {
      if (effect.kind === 'request' && effect.request.kind === 'BeginQuorumEpoch') announcedTo.push(effect.to);
    },
  });
  for (const id of cluster.nodes.keys()) cluster.start(id);
  const slow = new SlowCluster(cluster, { messageMs: () => 1, flushMs: () => 1 });
  slow.run(5_000);
  const leader = must(slow.leader, 'there is a leader');

  announcedTo.length = 0;
  let [wakeUps, deadlineMs] = [0, leader.up.nextDeadlineMs];
  slow.run(20 * FETCH_WAIT_MS, () => {
    if (deadlineMs <= cluster.nowMs) wakeUps++;
    deadlineMs = leader.up.nextDeadlineMs;
    return false;
  });
  expect(wakeUps).toBeLessThanOrEqual(20);
  expect(announcedTo).toEqual([]);

  const silentId = (leader.id % 3) + 1;
  cluster.crash(silentId);
  slow.run(1.5 * FETCH_TIMEOUT_MS, () => announcedTo.length > 0);
  expect(announcedTo).toEqual([silentId]);
});
