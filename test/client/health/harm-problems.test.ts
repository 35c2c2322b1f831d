import { expect, test } from 'vitest';
import { harmProblems } from '../../../src/client/health/harm-problems.ts';
import type { DescribeStopImpactReply } from '../../../src/schema/commands/commands.ts';

const NONE = { count: 0, examples: [], withoutSpare: 0 };
const OF_EARLIER_RELEASE: DescribeStopImpactReply = {
  ...{ kind: 'DescribeStopImpact', offlinePartitions: 5, underMinIsrPartitions: 0, sickBrokerIds: [] },
  topics: [{ name: 'a', minInsyncReplicas: 1, offline: { ...NONE, count: 2 }, underMinIsr: NONE }],
};

test('accepts nothing if the controller does not say which partitions have no spare', () => {
  expect(harmProblems(OF_EARLIER_RELEASE, 'all')).toMatchObject([{ message: '5 partitions would be offline' }]);
});

test('accepts topics that are not listed only with all, and advises that', () => {
  const impact: DescribeStopImpactReply = {
    ...OF_EARLIER_RELEASE,
    topics: [{ name: 'a', minInsyncReplicas: 1, offline: { ...NONE, count: 2, withoutSpare: 2 }, underMinIsr: NONE }],
    lastingOffline: { withoutSpare: 5, losingSeveral: 0 },
  };
  expect(harmProblems(impact, ['a'])).toMatchObject([
    { message: expect.stringMatching(/^3 partitions/), remedy: expect.stringMatching(/--accept-no-spare all$/) },
  ]);
  expect(harmProblems(impact, 'all')).toEqual([]);
});
