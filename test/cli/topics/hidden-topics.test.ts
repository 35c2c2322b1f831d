/** A user who sees only some topics must not conclude that all is well. */
import { expect, test } from 'vitest';
import { hostedReplicas } from '../../../src/client/partitions/hosted-replicas.ts';
import { FakeAdmin, runOn } from '../fake-admin.ts';

const LACK = 'you lack the permission Describe on some topics';

function clusterWith(hidden: { readonly hasHiddenTopics?: true }): FakeAdmin {
  return new FakeAdmin({ DescribeTopics: () => ({ kind: 'DescribeTopics', topics: [], ...hidden }) });
}

test('a search for unavailable partitions warns that it has left topics out', async () => {
  const line = 'topics describe --unavailable-partitions';
  expect(await runOn(clusterWith({ hasHiddenTopics: true }), line)).toMatchObject({
    exitCode: 0,
    err: expect.stringContaining(LACK),
  });
  expect(await runOn(clusterWith({}), line)).toMatchObject({ exitCode: 0, err: '' });
});

test('an election for all partitions is refused, and names the permission', async () => {
  const { exitCode, err } = await runOn(
    clusterWith({ hasHiddenTopics: true }),
    'partitions elect --all --type preferred --dry-run',
  );
  expect([exitCode, err]).toEqual([5, expect.stringContaining(LACK)]);
});

test('a broker does not count as empty', async () => {
  expect(await hostedReplicas(clusterWith({ hasHiddenTopics: true }), 1)).toContain(LACK);
  expect(await hostedReplicas(clusterWith({}), 1)).toEqual({ replicas: [], lastInSync: [] });
});
