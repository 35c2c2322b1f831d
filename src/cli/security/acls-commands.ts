/** `quorate acls …`: lists, adds and removes ACLs, with the flags and text of Kafka's tool. */

import { type Command, Option } from 'commander';
import { throwFailure } from '../../base/error.ts';
import type { Acl } from '../../metadata/security-records.ts';
import type { AclFilter } from '../../schema/commands/acls.ts';
import type { Admin } from '../admin.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import { withAdmin } from '../cluster-access.ts';
import { addYesOption, type ConfirmOptions, confirm } from '../confirm.ts';
import { addConsistencyOption, type ConsistencyOptions, questionOf, tellReadFrom } from '../consistency.ts';
import { type GlobalOptions, gather, runs, subcommand, usageError } from '../global-options.ts';
import {
  aclsOf,
  type EntryOptions,
  filtersOf,
  PATTERN_CHOICES,
  type ResourceOptions,
  removalsOf,
} from './acl-options.ts';

interface ListOptions extends GlobalOptions, ResourceOptions, ConsistencyOptions {
  readonly principal?: readonly string[];
}
interface AddOptions extends GlobalOptions, EntryOptions {
  readonly dryRun?: true;
}
interface RemoveOptions extends AddOptions, ConfirmOptions {
  readonly force?: true;
}

export function addAclsCommands(acls: Command, context: CliContext): void {
  addConsistencyOption(addResourceOptions(subcommand(acls, 'list', 'list all ACLs, or those of a resource')))
    .option('--principal <User:name>', 'only ACLs of this principal; repeatable', gather)
    .action(runs(context, list));
  addEntryOptions(addResourceOptions(subcommand(acls, 'add', 'add ACLs that allow or deny operations')))
    .option('--dry-run', 'check everything, change nothing')
    .action(runs(context, add));
  addYesOption(
    addEntryOptions(addResourceOptions(subcommand(acls, 'remove', 'remove all ACLs of a resource, or single ones'))),
  )
    .option('--force', 'the same as --yes')
    .option('--dry-run', 'show which ACLs would be removed, change nothing')
    .action(runs(context, remove));
}

function addResourceOptions(command: Command): Command {
  return command
    .option('--topic <name>', "a topic, or '*' for all; repeatable, like the options below", gather)
    .option('--group <name>', 'a consumer group', gather)
    .option('--cluster', 'the cluster itself')
    .option('--transactional-id <id>', 'a transactional id', gather)
    .option('--delegation-token <id>', 'a delegation token', gather)
    .option('--user-principal <User:name>', 'a user whose tokens others may create or describe', gather)
    .addOption(
      new Option(
        '--resource-pattern-type <type>',
        'literal: this name; prefixed: names that begin with it. For list and remove also match: all ACLs that apply to this name; any',
      ).choices(PATTERN_CHOICES),
    );
}

function addEntryOptions(command: Command): Command {
  return command
    .option('--allow-principal <User:name>', 'principal to allow; User:* is everyone', gather)
    .option('--deny-principal <User:name>', 'principal to deny, whatever other ACLs allow', gather)
    .option('--allow-host <address>', 'address to allow (default: all)', gather)
    .option('--deny-host <address>', 'address to deny (default: all)', gather)
    .option('--operation <name>', 'operation, such as Read (default: All)', gather)
    .option('--producer', 'all that a producer needs: Write, Describe and Create on topics')
    .option('--consumer', 'all that a consumer needs: Read and Describe on topics, Read on groups')
    .option('--idempotent', 'with --producer: also IdempotentWrite on the cluster, for old brokers');
}

async function list({ io, print }: CliContext, options: ListOptions): Promise<void> {
  const filters = filtersOf(options, options.principal ?? []);
  const found = await withAdmin(io, options, async (admin) => {
    const acls: Acl[] = [];
    for (const filter of filters) {
      const reply = await admin.execute({ kind: 'DescribeAcls', filter, ...questionOf(options) });
      tellReadFrom(io, options, reply);
      acls.push(...reply.acls);
    }
    return withoutDuplicates(acls);
  });
  print(found, () => aclLines('Current ACLs', found));
}

async function add({ io, print }: CliContext, options: AddOptions): Promise<void> {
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
    const meant = await removed(admin, filters, true);
    if (dryRun || meant.length === 0) return meant;
    await ask(io, options, meant);
    return removed(admin, filters, false);
  });
  const title = dryRun ? 'Would remove ACLs' : 'Removed ACLs';
  print({ acls, dryRun }, () => (acls.length === 0 ? ['There are no such ACLs.'] : aclLines(title, acls)));
}

async function ask(io: CliIo, options: RemoveOptions, acls: readonly Acl[]): Promise<void> {
  const named = acls.map(
    ({ principal, permissionType, operation, resourceType, patternType, resourceName }) =>
      `${permissionType} ${principal} ${operation} on ${patternType} ${resourceType} '${resourceName}'`,
  );
  const what = `${acls.length} ACL(s) will be removed: ${named.join('; ')}`;
  await confirm(io, options.force === true ? { yes: true } : options, what);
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
    byResource.set(resource, [...lines, ` \t${entry} `]);
  }
  return [...byResource].flatMap(([resource, lines]) => [`${title} for resource \`${resource}\`: `, ...lines, '']);
}
