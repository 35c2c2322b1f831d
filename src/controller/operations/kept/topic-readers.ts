/** Finds out whether a restore would show messages to a user who could not read them before the deletion. */
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import { ACL_WILDCARD, ALL_USERS } from '../../../metadata/security/security-records.ts';
import type { TopicReaders } from '../../../schema/commands/reports/kept-reports.ts';

/** Every node remembers the readers of each deleted topic, so longer lists are left out. */
const MAX_ACLS = 200;
const NO_ACLS: TopicReaders = { allowed: [], denied: [], hasAcls: false };
const EVERYBODY = readerText(ALL_USERS, ACL_WILDCARD);

/** undefined: too many ACLs apply to the topic. */
export function readersOf({ acls }: Pick<ReadonlyState, 'acls'>, topic: string): TopicReaders | undefined {
  const sets = acls.index.on('TOPIC', topic);
  if (sets.length === 0) return NO_ACLS;
  if (sets.reduce((sum, { size }) => sum + size, 0) > MAX_ACLS) return undefined;
  const [allowed, denied] = [new Set<string>(), new Set<string>()];
  for (const { principal, host, operation, permissionType } of sets.flatMap((set) => [...set]))
    if (operation === 'READ' || operation === 'ALL')
      (permissionType === 'ALLOW' ? allowed : denied).add(readerText(principal, host));
  return { allowed: [...allowed], denied: [...denied], hasAcls: true };
}

/** Those who may read `after`, but could not read `before`. `isOpen`: everybody may read a topic without ACLs. */
export function newReaders(before: TopicReaders, after: TopicReaders, isOpen: boolean): readonly string[] {
  const allowedOf = ({ allowed, hasAcls }: TopicReaders): readonly string[] =>
    isOpen && !hasAcls ? [EVERYBODY] : allowed;
  const [old, now] = [allowedOf(before), allowedOf(after)];
  const added = old.includes(EVERYBODY) ? [] : now.filter((reader) => !old.includes(reader));
  const freed = now.length === 0 ? [] : before.denied;
  return [...new Set([...added, ...freed])].filter((reader) => !after.denied.includes(reader));
}

function readerText(principal: string, host: string): string {
  return `${principal} at ${host}`;
}
