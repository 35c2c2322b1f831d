import { expect, test } from 'vitest';
import { remarksOn as allRemarksOn, warningsOn } from '../../../src/client/health/remarks.ts';
import { spaceRemarks } from '../../../src/client/health/space-remarks.ts';
import type { BrokerDescription, DescribeMoveJobsReply } from '../../../src/schema/commands/commands.ts';
import type { DiskSpace } from '../../../src/schema/commands/disk-space.ts';
import { brokerDescription } from '../../fixtures/descriptions.ts';
import { diskSpace } from '../../fixtures/disks.ts';
import { NOW, WELL } from './findings.ts';

const HOUR_MS = 3_600_000;

const remarksOn = (...spaces: readonly DiskSpace[]): string[] =>
  spaceRemarks(spaces.map((space, at): BrokerDescription => brokerDescription({ brokerId: at + 1, diskSpace: space })));

test('names the disks that are nearly full or will be full within a day, and says once what to do', () => {
  expect(remarksOn(diskSpace(8), diskSpace(50, 5 * HOUR_MS), diskSpace(50, 30 * HOUR_MS), diskSpace(50))).toEqual([
    'broker 1 is running out of disk space: 8.0 GiB (8%) free in /data, nearly full',
    'broker 2 is running out of disk space: 50.0 GiB (50%) free in /data, full in about 5 h',
    expect.stringContaining('lower the retention of large topics, enlarge the disk, or add a broker'),
  ]);
});

test('a disk that is nearly full is a warning, and a broker that shuts down is only a remark', () => {
  const brokers = [brokerDescription({ brokerId: 1, diskSpace: diskSpace(7), inControlledShutdown: true })];
  const warnings = warningsOn({ ...WELL, brokers });
  expect(warnings[0]).toContain('broker 1 is running out of disk space');
  expect(allRemarksOn({ ...WELL, brokers })).toEqual(['broker 1 is shutting down', ...warnings]);
});

test.each([
  ['RUNNING', 0, 'job 7 is moving replicas'],
  ['COMPLETED', NOW - 30_000, 'job 7 has just moved replicas'],
  ['COMPLETED', NOW - HOUR_MS, 'run: quorate partitions rebalance'],
])('advises a rebalance only when the old logs of the last job are gone: %s at %i', (state, endTimestampMs, advice) => {
  const empty = diskSpace(90).directories.map((directory) => ({ ...directory, path: '/other' }));
  const space = { ...diskSpace(7), directories: [...diskSpace(7).directories, ...empty] };
  const job = { jobId: 7, state, endTimestampMs, plannedBytes: 5, completedBytes: 5 };
  const jobs = { jobs: [job] } as unknown as DescribeMoveJobsReply;
  const warnings = warningsOn({ ...WELL, brokers: [brokerDescription({ diskSpace: space })], jobs });
  expect(warnings).toEqual([expect.stringContaining(advice)]);
});

test('stays short when many brokers are nearly full', () => {
  const remarks = remarksOn(...Array.from({ length: 100 }, () => diskSpace(8)));
  expect(remarks).toHaveLength(7);
  expect(remarks[5]).toBe('quorate brokers list shows 95 more brokers with too little space');
});

test('says why the space is not known, unless the broker has only not been asked yet', () => {
  const failed = { ...diskSpace(50), directories: [], problem: 'no login', requestFailed: true };
  expect(remarksOn({ ...failed, requestFailed: false }, failed, failed)).toEqual([
    expect.stringContaining('the free space of broker 2 and 1 other is not known (no login); correct that'),
  ]);
  expect(remarksOn({ ...failed, reservePercent: null }, { ...diskSpace(50, HOUR_MS), reservePercent: null })).toEqual(
    [],
  );
});
