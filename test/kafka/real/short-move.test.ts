/** One rolling move of the most common cluster, with the loop in the manual. */
import { describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/cli/storage/kafka-release.ts';
import { expectUnharmed, MOVE_TIMEOUT, startForMove } from './move-fixture.ts';

describe.skipIf(kafkaProblem() !== null)('a short rolling move', MOVE_TIMEOUT, () => {
  test('three combined nodes of a dynamic quorum move while applications run', async () => {
    const { cluster, applications, move } = await startForMove({ quorum: 'dynamic' });
    for (const id of cluster.voterIds) await move.exchange(id);
    await move.untilMoved();
    await expectUnharmed(applications);
    for (const id of cluster.voterIds) expect(cluster.log(id).match(/"kafka-broker-started"/g)).toHaveLength(1);
  });
});
