/** ACLs, quotas and passwords: the smallest history that breaks the invariant, and a valid one. */
import { beforeEach, test } from 'vitest';
import { failure } from '../../../src/base/error.ts';
import type { MetadataRecord, RecordOf } from '../../../src/metadata/records.ts';
import type { Acl, QuotaEntity } from '../../../src/metadata/security/security-records.ts';
import type { Command, Reply } from '../../../src/schema/commands/commands.ts';
import { TRIED } from '../admin-op-schema.ts';
import { CommittedLog, completedCommand, receivedCommand, uuid } from './committed-log.ts';
import { breaks } from './fixture.ts';
import { Security } from './security-invariants.ts';

const ACL: Acl = {
  resourceType: 'TOPIC',
  resourceName: 'topic',
  patternType: 'PREFIXED',
  principal: 'User:alice',
  host: '*',
  operation: 'READ',
  permissionType: 'ALLOW',
};
const ALICE: QuotaEntity = [{ type: 'user', name: 'alice' }];
const ANY = { resourceType: null, resourceName: null, patternType: null, principal: null } as const;
const ALL_ACLS = { ...ANY, host: null, operation: null, permissionType: null } as const;

let log: CommittedLog;
let oracle: Security;
beforeEach(() => {
  oracle = new Security({ now: () => log.nowMs, maxStalenessMs: 0 });
  log = new CommittedLog(oracle);
});

const acl = (others: Partial<Acl> = {}): MetadataRecord => ({
  kind: 'AccessControlEntry',
  id: uuid(),
  ...ACL,
  ...others,
});
const quota = (value: number | null, entity = ALICE): RecordOf<'ClientQuota'> => ({
  kind: 'ClientQuota',
  entity,
  key: 'producer_byte_rate',
  value,
});
const password = (iterations: number) => {
  const [salt, key] = [new Uint8Array(16), new Uint8Array(32)];
  return { name: 'alice', mechanism: 'SCRAM-SHA-256', salt, storedKey: key, serverKey: key, iterations } as const;
};
const responded = (command: Command, reply: Reply): void =>
  oracle.completed(completedCommand(receivedCommand(command, log.nowMs), { kind: 'reply', reply }, log.nowMs));

test('reports a security record that is a duplicate, changes nothing or is invalid (M18)', () => {
  log.commit(acl(), quota(100), { kind: 'UserScramCredential', ...password(4096) });
  breaks('M18', () => log.commit(acl()));
  breaks('M18', () => log.commit(quota(100)));
  breaks('M18', () => log.commit(quota(0.5)));
  breaks('M18', () => log.commit(quota(1, [...ALICE, { type: 'ip', name: null }])));
  breaks('M18', () => log.commit({ kind: 'UserScramCredential', ...password(4095) }));
  log.commit(acl({ host: '10.0.0.1' }), quota(null));
});

test('reports a dry run that is committed (M18)', () => {
  breaks('M18', () => log.commit(acl({ principal: `User:${TRIED}` })));
  breaks('M18', () => log.commit(quota(1, [{ type: 'user', name: TRIED }])));
});

test('reports an ACL index that has lost a deny rule (M18)', () => {
  log.commit(acl());
  const { index } = log.state.acls;
  const add = index.add.bind(index);
  index.add = (added) => {
    if (added.permissionType === 'ALLOW') add(added);
  };
  breaks('M18', () => log.commit(acl({ permissionType: 'DENY', host: '10.1.0.0/16' })));
});

test('reports a description that matches no state during the request (M18)', () => {
  log.commit(acl());
  log.nowMs = 100;
  const describe = { kind: 'DescribeAcls', filter: ALL_ACLS } as const;
  responded(describe, { kind: 'DescribeAcls', acls: [ACL] });
  breaks('M18', () => responded(describe, { kind: 'DescribeAcls', acls: [] }));
  const ofOthers = { ...describe, filter: { ...ALL_ACLS, resourceName: 'other', patternType: 'MATCH' } } as const;
  responded(ofOthers, { kind: 'DescribeAcls', acls: [] });
  breaks('M18', () => responded(ofOthers, { kind: 'DescribeAcls', acls: [ACL] }));
});

test('reports a success that is never committed, and a valid request that is rejected (M18)', () => {
  const create = { kind: 'CreateAcls', acls: [ACL], validateOnly: false } as const;
  const done = { failure: null };
  const refused = { failure: failure('INVALID_REQUEST', 'no') };
  breaks('M18', () => responded(create, { kind: 'CreateAcls', results: [done] }));
  breaks('M18', () => responded(create, { kind: 'CreateAcls', results: [refused] }));
  const limit = (value: number): Command => {
    const changes = [{ key: 'producer_byte_rate', value }];
    return { kind: 'AlterClientQuotas', entries: [{ entity: ALICE, changes }], validateOnly: false };
  };
  breaks('M18', () => responded(limit(1), { kind: 'AlterClientQuotas', results: [done] }));
  breaks('M18', () => responded(limit(0), { kind: 'AlterClientQuotas', results: [done] }));
  responded(limit(0), { kind: 'AlterClientQuotas', results: [refused] });
  log.commit(quota(1), acl());
  responded(limit(1), { kind: 'AlterClientQuotas', results: [done] });
  responded(create, { kind: 'CreateAcls', results: [done] });
  const remove = { kind: 'DeleteAcls', filters: [ALL_ACLS], validateOnly: false } as const;
  log.nowMs = 100;
  breaks('M18', () => responded(remove, { kind: 'DeleteAcls', results: [{ acls: [ACL] }] }));
});

test('reports a credential that was never requested or is weaker than allowed (M18)', () => {
  const give = (iterations: number): Command => {
    return { kind: 'AlterUserScramCredentials', deletions: [], upsertions: [password(iterations)] };
  };
  const done: Reply = { kind: 'AlterUserScramCredentials', results: [{ user: 'alice', failure: null }] };
  breaks('M18', () => responded(give(4096), done));
  breaks('M18', () => responded(give(4095), done));
  log.commit({ kind: 'UserScramCredential', ...password(4096) });
  responded(give(4096), done);
});
