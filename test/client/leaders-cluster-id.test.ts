import { expect, test } from 'vitest';
import { ZERO_EPOCH } from '../../src/base/ids.ts';
import type { AdminClient } from '../../src/client/admin-client.ts';
import { leadersClusterId } from '../../src/client/leaders-cluster-id.ts';
import type { ControllerDescription } from '../../src/schema/descriptions.ts';

type Known = Pick<ControllerDescription, 'clusterId' | 'leader'>;

/** The controller at `odd` has another id, and answers first. The one at `down` never answers. */
function adminBeside(sound: Known): Pick<AdminClient, 'describeCluster'> {
  return {
    async describeCluster({ address = 'odd' } = {}) {
      if (address === 'down') throw new Error('no response');
      return (address === 'odd' ? { clusterId: 'other', leader: null } : sound) as ControllerDescription;
    },
  };
}

test('takes the id from a controller that knows a leader', async () => {
  const admin = adminBeside({ clusterId: 'ours', leader: { id: 2, epoch: ZERO_EPOCH, endpoints: [] } });
  expect(await leadersClusterId(admin, ['odd', 'down', 'sound'])).toBe('ours');
});

test('takes no id while no controller knows a leader', async () => {
  const admin = adminBeside({ clusterId: 'ours', leader: null });
  await expect(leadersClusterId(admin, ['odd', 'down', 'sound'])).rejects.toMatchObject({ code: 'NOT_CONTROLLER' });
});
