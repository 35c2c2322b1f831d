/** The program runs on the directory of each release, which has a move job that has not ended. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { isFailure } from '../../src/base/error.ts';
import type { Cluster } from '../e2e/cluster.ts';
import { finishMoveJob } from '../e2e/paper-broker.ts';
import { missingNames } from './name-lists.ts';
import { GOLDEN_DATA, isUnlisted, PRESENT, releasedNames, releasesWith } from './releases.ts';
import { hasField, responseFields, startOnCopy } from './responses.ts';

async function startOn(release: string): Promise<Cluster> {
  const cluster = await startOnCopy(join(GOLDEN_DATA, release, 'node-1'));
  onTestFinished(() => cluster.destroy());
  return cluster;
}

test('returns every field of JSON that the last release returned', async () => {
  const fields = await responseFields(await startOn(PRESENT));
  expect(missingNames(releasedNames('responses.txt'), fields, hasField).filter(isUnlisted)).toEqual([]);
});

test.each(releasesWith('responses.txt'))(
  'completes the job of %s, removes its throttles, and keeps the brokers decommissioned',
  async (release) => {
    const admin = (await startOn(release)).admin();
    const throttles = async (): Promise<readonly string[]> => {
      const brokers = ['1001', '1002', '1003', '1004'];
      const described = await admin.describeConfigs(
        brokers.map((resourceName) => ({ resourceType: 'BROKER', resourceName, names: null })),
      );
      return JSON.stringify(described).match(/throttled\.rate","value":"1048576"/g) ?? [];
    };
    const [before] = (await admin.execute({ kind: 'DescribeMoveJobs' })).jobs;
    expect(before).toMatchObject({ jobId: 2, state: 'RUNNING', brokerIds: [1004], completedMoves: 0 });
    expect(await throttles()).not.toEqual([]);

    await finishMoveJob(admin);

    const { jobs, decommissionedBrokerIds } = await admin.execute({ kind: 'DescribeMoveJobs' });
    expect(jobs[0]).toMatchObject({ jobId: 2, state: 'COMPLETED', completedMoves: before?.plannedMoves });
    expect(decommissionedBrokerIds).toEqual([1004, 1005]);
    expect(await throttles()).toEqual([]);
    const { topics } = await admin.describeTopics();
    const replicas = topics.flatMap((topic) => (isFailure(topic) ? [] : topic.partitions.flatMap((p) => p.replicas)));
    expect(new Set(replicas)).toEqual(new Set([1001, 1002, 1003]));
  },
);
