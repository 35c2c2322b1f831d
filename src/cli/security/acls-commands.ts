/** `quorate acls …`: lists, adds and removes ACLs, with the flags and text of Kafka's tool. */

import { usageError } from '../../base/common-errors.ts';
import { throwFailure } from '../../base/error.ts';
import type { Admin } from '../../client/admin.ts';
import type { Acl } from '../../metadata/security/security-records.ts';
import type { AclFilter } from '../../schema/commands/acls.ts';
import { removedAcls } from '../../schema/loss-text.ts';
import type { CliContext } from '../cli-context.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { askOn, CONSISTENCY } from '../connection/consistency.ts';
import { lossLines } from '../losses.ts';
import { DRY_RUN, gather, option } from '../options.ts';
import { aclsOf, ENTRY, filtersOf, RESOURCE, removalsOf } from './acl-options.ts';

const LIST = [
  ...RESOURCE,
  CONSISTENCY,
  option('--principal <User:name>', 'only ACLs of this principal; repeatable', gather),
] as const;

const ADD = [...ENTRY, DRY_RUN] as const;

const REMOVE = [
  ...ENTRY,
  YES,
  option('--force', 'the same as --yes'),
  option('--dry-run', 'show which ACLs would be removed, change nothing'),
] as const;
type RemoveOptions = OptionsOf<typeof REMOVE>;

export const ACLS_COMMANDS = group(
  command('list', 'list all ACLs, or those of a resource', LIST, list),
  command('add', 'add ACLs that allow or deny operations', ADD, add),
  command('remove', 'remove all ACLs of a resource, or single ones', REMOVE, remove),
);

async function list({ io, print }: CliContext, options: OptionsOf<typeof LIST>): Promise<void> {
  const filters = filtersOf(options, options.principal ?? []);
  const found = await withAdmin(io, options, async (admin) => {
    const lists: (readonly Acl[])[] = [];
    for (const filter of filters) lists.push((await askOn(io, admin, options, { kind: 'DescribeAcls', filter })).acls);
    return withoutDuplicates(lists.flat());
  });
  print(found, () => aclLines('Current ACLs', found));
}

async function add({ io, print }: CliContext, options: OptionsOf<typeof ADD>): Promise<void> {
  const acls = aclsOf(options);
  if (options.allowPrincipal === undefined && options.denyPrincipal === undefined) {
    throw usageError('give --allow-principal or --deny-principal');
  }
  if (acls.length === 0) throw usageError('name a resource: --topic, --group, --cluster, …');
  const dryRun = options.dryRun === true;
  await withAdmin(io, options, async (admin) => {
    // All ACLs are validated before any is created, so that an error does not leave half of them.
    for (const validateOnly of dryRun ? [true] : [true, false]) await create(admin, acls, validateOnly);
  });
  const title = dryRun ? 'Could add ACLs' : 'Adding ACLs';
  print({ acls, dryRun }, () => aclLines(title, acls));
}

async function create(admin: Admin, acls: readonly Acl[], validateOnly: boolean): Promise<void> {
  const { results } = await admin.execute({ kind: 'CreateAcls', acls, validateOnly });
  throwFailure(results.find((result) => result.failure !== null)?.failure);
}

async function remove({ io, print }: CliContext, options: RemoveOptions): Promise<void> {
  const filters = removalsOf(options);
  const dryRun = options.dryRun === true;
  const acls = await withAdmin(io, options, async (admin) => {
    const intended = await removed(admin, filters, true);
    if (dryRun || intended.length === 0) return intended;
    await confirm(io, options.force === true ? { yes: true } : options, lossLines(removedAcls(intended)));
    return removed(admin, filters, false);
  });
  const title = dryRun ? 'Would remove ACLs' : 'Removed ACLs';
  print({ acls, dryRun }, () => (acls.length === 0 ? ['There are no such ACLs.'] : aclLines(title, acls)));
}

async function removed(admin: Admin, filters: readonly AclFilter[], validateOnly: boolean): Promise<readonly Acl[]> {
  const { results } = await admin.execute({ kind: 'DeleteAcls', filters, validateOnly });
  return withoutDuplicates(results.flatMap(({ acls }) => acls));
}

function withoutDuplicates(acls: readonly Acl[]): readonly Acl[] {
  return [...new Map(acls.map((acl) => [JSON.stringify(acl), acl])).values()];
}

/** Entries are grouped by resource, as in Kafka's tool. */
function aclLines(title: string, acls: readonly Acl[]): readonly string[] {
  const byResource = new Map<string, string[]>();
  for (const { resourceType, resourceName, patternType, principal, host, operation, permissionType } of acls) {
    const resource = `ResourcePattern(resourceType=${resourceType}, name=${resourceName}, patternType=${patternType})`;
    const entry = `(principal=${principal}, host=${host}, operation=${operation}, permissionType=${permissionType})`;
    const lines = byResource.get(resource) ?? [];
    lines.push(` \t${entry} `);
    byResource.set(resource, lines);
  }
  return [...byResource].flatMap(([resource, lines]) => [`${title} for resource \`${resource}\`: `, ...lines, '']);
}
