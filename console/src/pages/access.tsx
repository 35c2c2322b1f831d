/** Users with passwords, and ACLs. */
import type { JSX } from 'preact';
import type { Acl } from '../../../src/metadata/security/security-records.ts';
import type { UserRow } from '../../../src/server/console/api.ts';
import { address } from '../address.ts';
import { Choices } from '../look/filters.tsx';
import { CHANGES, type Column } from '../look/table.tsx';
import { List } from '../look/view.tsx';
import { AddAcl, RemoveAcl, RemoveUser, SetPassword } from './admin-changes.tsx';

const VIEWS = [
  [null, 'Users'],
  ['acls', 'ACLs'],
] as const;

const USERS: readonly Column<UserRow>[] = [
  { head: 'User', look: 'topic', by: ({ name }) => name, cell: ({ name }) => <bdi>{name}</bdi> },
  { head: 'SASL mechanisms', cell: ({ mechanisms }) => mechanisms.join(', ') },
  { head: CHANGES, look: 'change', cell: ({ name }) => <RemoveUser user={name} /> },
];

const ACLS: readonly Column<Acl>[] = [
  { head: 'Principal', look: 'topic', by: (acl) => acl.principal, cell: ({ principal }) => <bdi>{principal}</bdi> },
  {
    head: 'Permission',
    cell: ({ permissionType }) => (permissionType === 'DENY' ? <span class="denied">deny</span> : 'allow'),
  },
  { head: 'Operation', cell: ({ operation }) => wordsOf(operation) },
  {
    head: 'Resource',
    look: 'topic',
    by: ({ resourceType, resourceName }) => `${resourceType} ${resourceName}`,
    cell: ({ resourceType, resourceName, patternType }) => (
      <>
        {wordsOf(resourceType)} <bdi>{resourceName}</bdi>
        {patternType === 'PREFIXED' && '…'}
      </>
    ),
  },
  { head: 'From', isLabelled: true, cell: ({ host }) => (host === '*' ? 'anywhere' : host) },
  { head: CHANGES, look: 'change', cell: (acl) => <RemoveAcl acl={acl} /> },
];

export function AccessPage(): JSX.Element {
  const isAboutAcls = address.value.query.get('view') === 'acls';
  const common = {
    title: 'Access',
    names: ['text', 'offset'],
    above: (
      <>
        <Choices label="View" name="view" choices={VIEWS} />
        <span class="gap" />
        {isAboutAcls ? <AddAcl /> : <SetPassword />}
      </>
    ),
  };
  return isAboutAcls ? (
    <List<Acl>
      {...common}
      path="/api/acls"
      search="Find by principal or resource"
      none="There are no ACLs."
      columns={() => ACLS}
      keyOf={JSON.stringify}
    />
  ) : (
    <List<UserRow>
      {...common}
      path="/api/users"
      search="Find by name"
      none="No user has a password in the metadata. Users of PLAIN are in the controllers' configuration."
      columns={() => USERS}
      keyOf={({ name }) => name}
    />
  );
}

/** `DESCRIBE_CONFIGS`: `describe configs` */
function wordsOf(name: string): string {
  return name.toLowerCase().replaceAll('_', ' ');
}
