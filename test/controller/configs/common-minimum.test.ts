/** The min.insync.replicas that is described before ELR is enabled is the value that all brokers get afterwards. */

import { expect, test } from 'vitest';
import { isFailure } from '../../../src/base/error.ts';
import type { DescribeConfigsReply } from '../../../src/schema/commands/commands.ts';
import { activeWorld } from '../world.ts';

const ALL = { resourceType: 'BROKER', resourceName: '' } as const;
const NAME = 'min.insync.replicas';

test.each([1, 2])(
  'minInsyncReplicas %d becomes the cluster-wide default of min.insync.replicas',
  (minInsyncReplicas) => {
    const world = activeWorld({
      minInsyncReplicas,
      bootstrapRecords: [{ kind: 'FeatureLevel', name: 'metadata.version', level: 25 }],
    });
    const described = () => {
      const { reply } = world.run({ kind: 'DescribeConfigs', resources: [{ ...ALL, names: [NAME] }] });
      const result = (reply as DescribeConfigsReply).resources[0]?.result ?? { configs: [] };
      return isFailure(result) ? null : (result.configs[0]?.value ?? '1');
    };
    expect(described()).toBe(String(minInsyncReplicas));
    world.run({
      kind: 'UpdateFeatures',
      updates: [{ feature: 'eligible.leader.replicas.version', maxVersionLevel: 1, upgradeType: 'UPGRADE' }],
      validateOnly: false,
    });
    expect(world.state.configs.valueOf('BROKER', '', NAME)).toBe(String(minInsyncReplicas));
    expect(described()).toBe(String(minInsyncReplicas));
  },
);
