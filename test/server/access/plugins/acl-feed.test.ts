import { expect, test } from 'vitest';
import type { Uuid } from '../../../../src/base/uuid.ts';
import { AclTable, type StoredAcl } from '../../../../src/metadata/security/acls.ts';
import { AclFeed } from '../../../../src/server/access/plugins/acl-feed.ts';

function acl(id: string): StoredAcl {
  const resource = { resourceType: 'TOPIC', resourceName: id, patternType: 'LITERAL' } as const;
  return { ...resource, id: id as Uuid, principal: 'User:a', host: '*', operation: 'ALL', permissionType: 'ALLOW' };
}

test('sends a single change by itself, and a snapshot after several changes or a reset', () => {
  let table: AclTable | null = null;
  const feed = new AclFeed(() => table);
  expect(feed.takeUpdate()).toBeNull();
  table = new AclTable();
  expect([feed.takeUpdate(), feed.takeUpdate()]).toEqual([{ version: 1, snapshot: [] }, null]);
  table.add(acl('a'));
  expect(feed.takeUpdate()).toEqual({ version: 2, changes: [acl('a')] });
  table = new AclTable();
  table.add(acl('b'));
  expect(feed.takeUpdate()).toEqual({ version: 3, snapshot: [acl('b')] });
  table.remove(acl('b'));
  expect(feed.takeUpdate()).toEqual({ version: 4, changes: [{ id: 'b' }] });
  feed.reset();
  expect(feed.takeUpdate()).toEqual({ version: 5, snapshot: [] });
});
