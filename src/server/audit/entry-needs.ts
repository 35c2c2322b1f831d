/** What a client needs to see an entry of the audit log, besides its right to read that log. */
import type { AuditEntry, AuditLogDescription, AuditQuery } from '../../schema/audit.ts';
import { type Need, onCluster } from '../../schema/commands/needs.ts';
import { type Caller, decide } from '../access/caller.ts';

/** The resources that have ACLs of their own, by the first word of an entry's resource. */
export const AUDITED_TYPES: Readonly<Record<string, Need['resourceType']>> = { topic: 'TOPIC', group: 'GROUP' };

export function needsOfEntry({ resource }: { readonly resource: string }): readonly Need[] {
  const space = resource.indexOf(' ');
  const resourceType = AUDITED_TYPES[resource.slice(0, space)];
  return resourceType === undefined
    ? []
    : [{ operation: 'DESCRIBE', resourceType, resourceName: resource.slice(space + 1) }];
}

/** The right to see the values in an entry; null: it has none. */
export function needOfValues(entry: AuditEntry): Need | null {
  if (entry.effects === undefined || entry.effects.values.length === 0) return null;
  const [onResource = onCluster('DESCRIBE')] = needsOfEntry(entry);
  return { ...onResource, operation: 'DESCRIBE_CONFIGS' };
}

/** The entries as a client may see them. `allows`: whether it has a need. */
export function visibleEntries<E extends AuditEntry>(
  entries: readonly E[],
  allows: (need: Need) => boolean,
): readonly E[] {
  return entries.flatMap((entry) => {
    if (!needsOfEntry(entry).every(allows)) return [];
    const need = needOfValues(entry);
    if (need === null || allows(need)) return entry;
    const { effects: _, ...withoutValues } = entry;
    return withoutValues as E;
  });
}

/** The audit log without the entries whose resources are denied to the caller. They do not count towards the limit. */
export async function auditLogFor(
  caller: Caller | null,
  describe: (query: AuditQuery) => AuditLogDescription,
  query: AuditQuery,
): Promise<AuditLogDescription> {
  if (caller === null) return describe(query);
  const all = describe({ ...query, limit: 0 });
  const visible = await decide(caller, 'DescribeAuditLog', (client) =>
    // A member of the cluster can read every name in the metadata log.
    client.aclsAllow(onCluster('CLUSTER_ACTION'))
      ? all.entries
      : visibleEntries(all.entries, (need) => !client.aclsDeny(need)),
  );
  const entries = query.limit === 0 ? visible : visible.slice(-query.limit);
  return { ...all, entries, omitted: visible.length - entries.length };
}
