/** Tests the requests and the output of `quorate features …`. */
import { expect, test } from 'vitest';
import { FakeAdmin, runOn } from '../fake-admin.ts';

/** The controller's description of the default that applies while no value is stored. */
const MINIMUM_OF_CONTROLLERS = {
  name: 'min.insync.replicas',
  value: '2',
  source: 'STATIC_BROKER_CONFIG',
  type: 'INT',
  isSensitive: false,
  synonyms: [],
} as const;

const upgraded = async (isOn: boolean, ...args: string[]) => {
  const admin = new FakeAdmin({
    DescribeFeatures: () => {
      const level = isOn ? 1 : 0;
      const elr = { name: 'eligible.leader.replicas.version', minVersion: 0, maxVersion: 1, level };
      return { kind: 'DescribeFeatures', features: [elr], endOffset: 1 };
    },
    DescribeConfigs: ({ resources }) => ({
      kind: 'DescribeConfigs',
      resources: resources.map((resource) => ({ ...resource, result: { configs: [MINIMUM_OF_CONTROLLERS] } })),
    }),
    IncrementalAlterConfigs: ({ resources }) => ({
      kind: 'IncrementalAlterConfigs',
      resources: resources.map((resource) => ({ ...resource, failure: null })),
    }),
    DescribeBrokers: () => ({ kind: 'DescribeBrokers', brokers: [] }),
    UpdateFeatures: () => ({ kind: 'UpdateFeatures' }),
  });
  const { out } = await runOn(admin, 'features upgrade --feature eligible.leader.replicas.version=1', ...args);
  const changes = admin.asked.flatMap((command) =>
    'validateOnly' in command ? `${command.kind}${command.validateOnly ? ' (dry)' : ''}` : [],
  );
  return { out, changes };
};

test('enabling eligible leader replicas prints the min.insync.replicas that all brokers get', async () => {
  const { out, changes } = await upgraded(false);
  expect(out).toContain('min.insync.replicas is now 2 for all brokers, whatever their own files say.');
  expect(changes).toEqual(['UpdateFeatures']);
});

test('a dry run prints the min.insync.replicas that brokers would get, and how to choose another', async () => {
  const { out, changes } = await upgraded(false, '--dry-run');
  expect(out).toMatch(/min.insync.replicas would be 2 for all brokers.*Choose another one with --min-insync-replicas/);
  expect(changes).toEqual(['UpdateFeatures (dry)']);
});

test('sets --min-insync-replicas only after a dry run of the upgrade has succeeded', async () => {
  const { out, changes } = await upgraded(false, '--min-insync-replicas', '3');
  expect(out).toContain('min.insync.replicas is now 3 for all brokers');
  expect(changes).toEqual(['UpdateFeatures (dry)', 'IncrementalAlterConfigs', 'UpdateFeatures']);
});

test('does not mention min.insync.replicas if eligible leader replicas are already enabled', async () => {
  expect((await upgraded(true)).out).toBe('eligible.leader.replicas.version was upgraded to 1.\n');
});
