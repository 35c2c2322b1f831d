import { expect, test } from 'vitest';
import { awaitChecks } from '../../../src/client/health/find-health.ts';
import type { HealthAdmin } from '../../../src/client/health/health-admin.ts';
import { evaluateHealth } from '../../../src/client/health/health-verdict.ts';
import { diskSpace } from '../../fixtures/disks.ts';
import { broker, counts, WELL } from './findings.ts';

const NOT_ASKED = { ...diskSpace(50), directories: [], problem: 'it has not reported yet' };

test('says no while a broker has retention paused', () => {
  const proposal = { tookMs: 3, counts: { ...counts(0, 0, 0), pausedRetentionBrokerIds: [102] } };
  expect(evaluateHealth({ ...WELL, proposal }).problems).toEqual([
    { code: 'retention-paused', message: expect.stringContaining('broker 102 needs a restart') },
  ]);
});

test('waits for the first report of a broker, and says no if it has a dead copy', async () => {
  const deadCopies = { count: 3, names: ['t-0', 't-1'] };
  const directories = diskSpace(50).directories.map((directory) => ({ ...directory, deadCopies }));
  const brokers = [broker(1, { diskSpace: { ...diskSpace(50), directories } })];
  const admin = { execute: async () => ({ brokers }) } as unknown as HealthAdmin;
  const first = { ...WELL, brokers: [broker(1, { diskSpace: NOT_ASKED })] };
  expect(evaluateHealth(await awaitChecks(admin, first, async () => {})).problems).toEqual([
    { code: 'dead-copy', message: expect.stringContaining('beside 3 replicas in /data (t-0, t-1 and 1 more)') },
  ]);
});

test.each([
  ['cannot be asked', { diskSpace: { ...NOT_ASKED, requestFailed: true } }],
  ['is shutting down', { diskSpace: NOT_ASKED, inControlledShutdown: true }],
])('does not wait for a broker that %s', async (_, fields) => {
  const first = { ...WELL, brokers: [broker(1, fields)] };
  const pause = (): Promise<void> => Promise.reject(new Error('it has waited'));
  expect(await awaitChecks({} as HealthAdmin, first, pause)).toBe(first);
});
