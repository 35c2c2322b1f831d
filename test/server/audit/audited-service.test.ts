import { expect, test } from 'vitest';
import { failure } from '../../../src/base/error.ts';
import type { Command, Reply } from '../../../src/schema/commands/commands.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import type { AuditLog } from '../../../src/server/audit/audit-log.ts';
import { withAudit } from '../../../src/server/audit/audited-service.ts';
import { FakeService } from '../grpc/fake-service.ts';

const ID = 'AAAAAAAAAAAAAAAAAAAAAQ';
const REFUSED = failure('INVALID_REQUEST', 'no');

/** The entries that a command with this reply or error leaves. */
async function entriesOf(command: object, outcome: object | 'OUTCOME_UNKNOWN' | 'NOT_CONTROLLER'): Promise<string[]> {
  const entries: string[] = [];
  const service = new FakeService();
  service.respond = (): CommandResult =>
    typeof outcome === 'string'
      ? { kind: 'failed', failure: failure(outcome, 'lost'), leader: null }
      : { kind: 'reply', reply: outcome as Reply };
  const add: AuditLog['add'] = (_command, resources, _origin, how) => {
    for (const { resource, detail } of resources) entries.push(`${resource}: ${how?.isUncertain ? '?' : detail}`);
  };
  const audited = withAudit(service, { add }, () => 'orders');
  await new Promise((resolve) => audited.submit(command as Command, resolve));
  return entries;
}

test('records nothing for a dry run, a query or a rejected command', async () => {
  const topics = [{ name: 'orders', count: 4, failure: null }];
  expect(await entriesOf({ kind: 'CreatePartitions', topics }, { topics })).toEqual(['topic orders: partitions 4']);
  expect(await entriesOf({ kind: 'CreatePartitions', topics, validateOnly: true }, { topics })).toEqual([]);
  expect(await entriesOf({ kind: 'DescribeTopics', topics }, 'OUTCOME_UNKNOWN')).toEqual([]);
  expect(await entriesOf({ kind: 'CreatePartitions', topics }, 'NOT_CONTROLLER')).toEqual([]);
});

test('names a topic that was deleted by id, also if the outcome is unknown', async () => {
  const command = { kind: 'DeleteTopics', topics: [{ topicId: ID }, { name: 'kept' }] };
  const topics = [
    { name: 'orders', topicId: ID, failure: null },
    { name: 'kept', topicId: null, failure: REFUSED },
  ];
  expect(await entriesOf(command, { topics })).toEqual([`topic orders: id ${ID}`]);
  expect(await entriesOf(command, 'OUTCOME_UNKNOWN')).toEqual(['topic orders: ?', 'topic kept: ?']);
});

test('records the keys of settings and the names of users, but no value or credential', async () => {
  const broker = { resourceType: 'BROKER', resourceName: '' };
  const resources = [{ ...broker, configs: [{ name: 'ssl.key.password', operation: 'SET', value: 'secret' }] }];
  const reply = { resources: [{ ...broker, failure: null }] };
  expect(await entriesOf({ kind: 'IncrementalAlterConfigs', resources }, reply)).toEqual([
    'broker (default): set ssl.key.password',
  ]);
  const users = { kind: 'AlterUserScramCredentials', upsertions: [{ name: 'bob', storedKey: 'secret' }] };
  const results = ['bob', 'eve'].map((user) => ({ user, failure: null }));
  expect(await entriesOf(users, { results })).toEqual(['user bob: password set', 'user eve: password removed']);
  const renewal = { kind: 'RenewDelegationToken', token: { hmac: 'secret' } };
  expect(await entriesOf(renewal, { result: { tokenId: 'T' } })).toEqual(['token T: null']);
});

test('records an ACL under its resource, once even if two filters delete it', async () => {
  const rule = { principal: 'User:bob', host: '*', operation: 'READ', permissionType: 'ALLOW' };
  const acls = [{ resourceType: 'TOPIC', resourceName: 'orders', patternType: 'LITERAL', ...rule }];
  const expected = ['topic orders: ALLOW READ for User:bob at *'];
  expect(await entriesOf({ kind: 'CreateAcls', acls }, { results: [{ failure: null }] })).toEqual(expected);
  expect(await entriesOf({ kind: 'DeleteAcls' }, { results: [{ acls }, { acls }] })).toEqual(expected);
});

test('records one entry for all partitions of a topic', async () => {
  const elected = Array.from({ length: 12 }, (_, partition) => ({ topic: 'orders', partition, failure: null }));
  expect(await entriesOf({ kind: 'ElectLeaders', electionType: 'UNCLEAN' }, { partitions: elected })).toEqual([
    'topic orders: unclean, partitions 0, 1, 2, 3, 4, 5, 6, 7, 8, 9 and 2 more',
  ]);
  const partitions = [
    { partition: 0, replicas: [2, 3], failure: null },
    { partition: 1, replicas: null, failure: null },
    { partition: 2, replicas: [9], failure: REFUSED },
  ];
  const topics = [{ name: 'orders', partitions }];
  expect(await entriesOf({ kind: 'AlterPartitionReassignments', topics }, { topics })).toEqual([
    'topic orders: partitions 0 to [2,3], 1 cancelled',
  ]);
});

test('records a move job under each of its topics, also if the outcome is unknown', async () => {
  const moves = [0, 1, 2].map((partition) => ({ topic: partition < 2 ? 'orders' : 'users', partition }));
  const command = { kind: 'StartMoveJob', type: 'REBALANCE', brokerIds: [], moves };
  expect(await entriesOf(command, { jobId: 7 })).toEqual([
    'job 7: type REBALANCE, moves 3',
    'topic orders: job 7, partitions 0, 1',
    'topic users: job 7, partition 2',
  ]);
  expect(await entriesOf(command, 'OUTCOME_UNKNOWN')).toEqual(['cluster: ?', 'topic orders: ?', 'topic users: ?']);
});
