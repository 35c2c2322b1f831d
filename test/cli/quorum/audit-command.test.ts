import { expect, test } from 'vitest';
import { type ErrorCode, QuorateError } from '../../../src/base/error.ts';
import type { AuditEntry } from '../../../src/schema/audit.ts';
import { FakeAdmin, runOn } from '../fake-admin.ts';

function deletion(wallMs: number, topic: string): AuditEntry {
  const client = { principal: 'User:alice', address: '10.0.0.7' };
  return { wallMs, ...client, command: 'DeleteTopics', resource: `topic ${topic}`, detail: null, isUncertain: false };
}

/** Three controllers, each with its entries or its error. The log of controller n begins at second n. */
function clusterWith(...logs: readonly (readonly AuditEntry[] | ErrorCode)[]): FakeAdmin & { filters: unknown[] } {
  const admin = Object.assign(new FakeAdmin(), { filters: [] as unknown[] });
  admin.nodes = new Map([1, 2, 3].map((id) => [`127.0.0.1:1909${id}`, { id, leader: 1, changes: [] }]));
  admin.describeAuditLog = async (address, filter) => {
    const nodeId = Number(address.at(-1));
    const entries = logs[nodeId - 1] ?? [];
    admin.filters.push(filter);
    if (typeof entries === 'string') throw new QuorateError(entries, 'no');
    return { nodeId, sinceMs: 1000 * nodeId, entries, omitted: 0 };
  };
  return admin;
}

test('merges the newest entries by time, one line each, and says how far back all logs reach', async () => {
  const admin = clusterWith([deletion(4000, 'a'), deletion(6000, 'c\nd')], [deletion(5000, 'b')]);
  expect((await runOn(admin, 'audit --limit 2')).out.split('\n')).toEqual([
    'Time                      User        Address   Command       Resource        Detail',
    '1970-01-01T00:00:05.000Z  User:alice  10.0.0.7  DeleteTopics  topic b         -',
    '1970-01-01T00:00:06.000Z  User:alice  10.0.0.7  DeleteTopics  topic c\\u000ad  -',
    'Older changes that match too: 1. Use --limit 0 to see all.',
    'The audit log reaches back to 1970-01-01T00:00:03.000Z; earlier changes may be missing.',
    '',
  ]);
});

test('names a controller of an older release and one that does not respond', async () => {
  const admin = clusterWith([], 'UNSUPPORTED_VERSION');
  admin.nodes = new Map([...(admin.nodes ?? [])].slice(0, 2));
  const { out, err } = await runOn(admin, 'audit --topic orders');
  expect(out).toContain('No changes found on the controllers that returned their log.');
  expect(err).toContain('controller 2 are missing: it runs an older release');
  expect(err).toContain('controller 3 are missing: it does not respond');
});

test.each([
  ['CLUSTER_AUTHORIZATION_FAILED', 5],
  ['UNSUPPORTED_VERSION', 3],
] as const)('fails if all controllers respond with %s', async (error, exitCode) => {
  expect(await runOn(clusterWith(error, error, error), 'audit')).toMatchObject({ exitCode, out: '' });
});

test('sends its filters to the controllers, and reads a time without a zone as UTC', async () => {
  const admin = clusterWith();
  await runOn(admin, 'audit --topic orders --user alice --since 2026-05-01T14:30');
  const sinceMs = Date.UTC(2026, 4, 1, 14, 30);
  expect(admin.filters[0]).toEqual({ topic: 'orders', principal: 'User:alice', sinceMs, limit: 100 });
});

test.each(['yesterday', '5', '2026-02-30', '2026-05-01T25:00'])('rejects --since %s', async (since) => {
  expect(await runOn(clusterWith(), 'audit --since', since)).toMatchObject({ exitCode: 2, out: '' });
});

test('prints losses, values and the revert below their entry', async () => {
  const effects = { values: [{ name: 'k', before: null, after: 'a\nb' }], losses: ['lost'], revert: 'quorate x' };
  const { out } = await runOn(clusterWith([{ ...deletion(4000, 'a'), effects }, deletion(5000, 'b')]), 'audit');
  expect(out.split('\n').slice(2, 6)).toEqual([
    '    lost',
    '    k: (not set) to a\\u000ab',
    '    to revert: quorate x',
    expect.stringContaining('topic b'),
  ]);
});
