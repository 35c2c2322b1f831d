import { expect, test } from 'vitest';
import { awaitChecks } from '../../../src/client/health/find-health.ts';
import type { HealthAdmin } from '../../../src/client/health/health-admin.ts';
import { evaluateHealth } from '../../../src/client/health/health-verdict.ts';
import { broker, WELL } from './findings.ts';

test('waits for the check of a broker that has just started, and says no if it ignores its configs', async () => {
  const pending = broker(1, { configCheck: { state: 'PENDING', names: [], problem: null } });
  const differs = broker(1, { configCheck: { state: 'DIFFERS', names: ['log.retention.ms'], problem: null } });
  const later = [pending, differs];
  const admin = { execute: async () => ({ brokers: later.splice(0, 1) }) } as unknown as HealthAdmin;
  const { problems } = evaluateHealth(await awaitChecks(admin, { ...WELL, brokers: [pending] }, async () => {}));
  const message = expect.stringContaining('broker 1 does not use the stored value of log.retention.ms');
  expect(problems).toEqual([{ code: 'configs-differ', message }]);
});

test('only remarks on a broker that cannot be asked for its configs', () => {
  const brokers = [broker(1, { configCheck: { state: 'UNKNOWN', names: [], problem: 'no login' } })];
  expect(evaluateHealth({ ...WELL, brokers })).toMatchObject({
    healthy: true,
    remarks: ['it is not known whether broker 1 uses its stored configs: no login'],
  });
});
