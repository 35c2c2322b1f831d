import { expect, test } from 'vitest';
import { readerGaps } from '../../../../src/controller/operations/kept/restore-gaps.ts';
import { newReaders, readersOf } from '../../../../src/controller/operations/kept/topic-readers.ts';
import type { TopicReaders } from '../../../../src/schema/commands/reports/kept-reports.ts';
import { client } from '../../access/clients.ts';
import { deletedTopic, KeptTerm } from './kept-term.ts';

const [ALICE, BOB, ALL] = ['User:alice at *', 'User:bob at *', 'User:* at *'];
const NO_ACLS = { allowed: [], denied: [], hasAcls: false };
const FOR_ALICE = deletedTopic('orders', { readers: acls([ALICE]) });

function acls(allowed: readonly string[], denied: readonly string[] = []): TopicReaders {
  return { allowed, denied, hasAcls: true };
}

test('finds the readers of a topic in the ACLs that allow or deny Read or All', () => {
  const term = new KeptTerm([]);
  term.addAcl('alice');
  term.addAcl('bob', { operation: 'ALL', permissionType: 'DENY', patternType: 'PREFIXED', resourceName: 'ord' });
  term.addAcl('carol', { operation: 'WRITE' });
  expect(readersOf(term.state, 'orders')).toEqual(acls([ALICE], [BOB]));
  expect(readersOf(term.state, 'other')).toEqual(NO_ACLS);
});

test.each([
  ['nothing has changed', acls([ALICE], [BOB]), acls([ALICE], [BOB]), true, []],
  ['a user is added', acls([ALICE]), acls([ALICE, BOB]), true, [BOB]],
  ['an added user is denied too', acls([ALICE]), acls([BOB], [BOB]), true, []],
  ['all could read before', acls([ALL]), acls([BOB]), false, []],
  ['a denial is gone', acls([ALL], [BOB]), acls([ALL]), false, [BOB]],
  ['all ACLs are gone in a closed cluster', acls([ALICE], [BOB]), NO_ACLS, false, []],
  ['all ACLs are gone in an open cluster', acls([ALICE]), NO_ACLS, true, [ALL]],
  ['the first ACL comes in a closed cluster', NO_ACLS, acls([BOB]), false, [BOB]],
  ['the first ACL comes in an open cluster', NO_ACLS, acls([BOB]), true, []],
])('knows the new readers if %s', (_, before, after, isOpen, added) => {
  expect(newReaders(before, after, isOpen)).toEqual(added);
});

test.each([
  [null, [`new-reader:${ALL}`]],
  [{ kind: 'roles' }, [`new-reader:${ALL}`]],
  [{ kind: 'acls', allowsIfNoAcl: true }, [`new-reader:${ALL}`]],
  [{ kind: 'acls', allowsIfNoAcl: false }, []],
] as const)('under the rules %j, a restore to a name without ACLs has the gaps %j', (rules, expected) => {
  const decision = { ...new KeptTerm([]).decision, author: rules && client('admin', { rules }) };
  expect(readerGaps(decision, FOR_ALICE, 'copy').flatMap(({ codes }) => codes)).toEqual(expected);
});

test('warns that the former readers are not known only in a cluster with ACLs', () => {
  const term = new KeptTerm([]);
  expect(readerGaps(term.decision, deletedTopic('orders'), 'copy')).toEqual([]);
  term.addAcl('alice');
  expect(readerGaps(term.decision, deletedTopic('orders'), 'copy')).toMatchObject([{ codes: ['unknown-readers'] }]);
});

test('does not know the readers of a name with more than 200 ACLs, and warns of that', () => {
  const term = new KeptTerm([]);
  for (let user = 0; user < 200; user++) term.addAcl(`writer${user}`, { operation: 'WRITE' });
  expect(readerGaps(term.decision, FOR_ALICE, 'orders')).toEqual([]);
  term.addAcl('alice', { resourceName: '*' });
  expect(readerGaps(term.decision, FOR_ALICE, 'orders')).toMatchObject([{ codes: ['unknown-readers'] }]);
});
