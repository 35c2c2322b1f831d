import { expect, test } from 'vitest';
import { awaitChecks } from '../../../src/client/health/find-health.ts';
import type { HealthAdmin } from '../../../src/client/health/health-admin.ts';
import { evaluateHealth } from '../../../src/client/health/health-verdict.ts';
import { clockOf, listener, NOW, WELL } from './findings.ts';

const FAILING = listener(101, { state: 'FAILING', detail: 'refused' });

test('a failing listener is a problem with a way out, also during its turn', () => {
  const { problems } = evaluateHealth({ ...WELL, listeners: [FAILING], turn: { nodeIds: [101], activity: null } });
  const message = expect.stringMatching(/CLIENTS of broker 101 .* host101:9092: refused.*unchecked.listeners=CLIENTS$/);
  expect(problems).toEqual([{ code: 'listener-failing', message }]);
  expect(evaluateHealth({ ...WELL, listeners: 'timeout' }).healthy).toBe(false);
});

test('unchecked listeners share one remark', () => {
  const listeners = [1, 2, 3].map((id) => listener(id, { state: 'UNCHECKED', detail: 'refused' }));
  expect(evaluateHealth({ ...WELL, listeners })).toMatchObject({
    healthy: true,
    remarks: ['listener CLIENTS of broker 1 is unchecked at host1:9092: refused (also on nodes 2, 3)'],
  });
});

test.each([
  [30, 1],
  [31, 0],
])('a served certificate with %d days left gets %d remarks', (days, count) => {
  const certificate = {
    subject: 'CN=a',
    serialNumber: '1',
    expiryTimestampMs: NOW + days * 86_400_000,
    authority: null,
  };
  const findings = { ...WELL, histories: [clockOf(1, 0)], listeners: [listener(1, { certificate })] };
  expect(evaluateHealth(findings).remarks).toHaveLength(count);
});

test.each([
  [30, 'expires at'],
  [-1, 'has expired at'],
])('names an authority with %d days left, and stays healthy', (days, text) => {
  const authority = { subject: 'CN=root', expiryTimestampMs: NOW + days * 86_400_000 };
  const certificate = { subject: 'CN=a', serialNumber: '1', expiryTimestampMs: 2 ** 50, authority };
  const findings = { ...WELL, histories: [clockOf(1, 0)], listeners: [listener(1, { certificate })] };
  expect(evaluateHealth(findings)).toMatchObject({
    problems: [],
    remarks: [expect.stringContaining(`whose CA CN=root ${text}`)],
  });
});

test('health waits for a check that is under way', async () => {
  const pending = listener(101, { state: 'PENDING' });
  const replies = [pending, FAILING];
  const admin = { execute: async () => ({ listeners: replies.splice(0, 1) }) } as unknown as HealthAdmin;
  const found = await awaitChecks(admin, { ...WELL, listeners: [pending] }, async () => {});
  expect(found.listeners).toEqual([FAILING]);
});
