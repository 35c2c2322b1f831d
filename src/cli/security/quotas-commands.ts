/** `quorate quotas …`: shows and changes client quotas, with the flags and text of Kafka's configs tool. */

import { usageError } from '../../base/common-errors.ts';
import { throwFailure } from '../../base/error.ts';
import type { Admin } from '../../client/admin.ts';
import type { QuotaEntity, QuotaEntityType } from '../../metadata/security/security-records.ts';
import type { QuotaFilter } from '../../schema/commands/commands.ts';
import type { CliContext } from '../cli-context.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { ask, CONSISTENCY } from '../connection/consistency.ts';
import { DRY_RUN, gather, option } from '../options.ts';
import { readConfigs } from '../topics/config-list.ts';
import { changeLines, realChanges, type ValueChange } from '../value-changes.ts';

const TYPE_TEXTS: Readonly<Record<QuotaEntityType, string>> = {
  user: 'user-principal',
  'client-id': 'client-id',
  ip: 'IP',
};

const ENTITY = [
  option('--user <name>', "a user; with --client, one of the user's clients"),
  option('--user-defaults', 'all users without quotas of their own'),
  option('--client <id>', 'a client id'),
  option('--client-defaults', 'all client ids without quotas of their own'),
  option('--ip <address>', 'an IP address or host name'),
  option('--ip-defaults', 'all addresses without quotas of their own'),
] as const;
type EntityOptions = OptionsOf<typeof ENTITY>;

const ALTER = [
  ...ENTITY,
  option('--add-config <k=v,…>', 'quotas to set, such as producer_byte_rate=1048576', gather),
  option('--delete-config <k,k,…>', 'quotas to remove', gather),
  DRY_RUN,
] as const;

const DESCRIBE = [...ENTITY, CONSISTENCY] as const;

export const QUOTAS_COMMANDS = group(
  command('alter', 'set and remove quotas', ALTER, alter),
  command('describe', 'show all quotas, or those of a user, client or address', DESCRIBE, describe),
);

function entityOf(options: EntityOptions): QuotaEntity {
  const { user, userDefaults, client, clientDefaults, ip, ipDefaults } = options;
  const part = (
    type: QuotaEntityType,
    flag: string,
    name: string | undefined,
    isDefault: true | undefined,
  ): QuotaEntity => {
    if (name !== undefined && isDefault === true) throw usageError(`give --${flag} or --${flag}-defaults, not both`);
    return name === undefined && isDefault !== true ? [] : [{ type, name: name ?? null }];
  };
  return [
    ...part('user', 'user', user, userDefaults),
    ...part('client-id', 'client', client, clientDefaults),
    ...part('ip', 'ip', ip, ipDefaults),
  ];
}

async function alter({ io, print }: CliContext, options: OptionsOf<typeof ALTER>): Promise<void> {
  const entity = entityOf(options);
  if (entity.length === 0) throw usageError('give --user, --client, --ip, or one of the defaults');
  const added = readConfigs(options.addConfig ?? []).map(({ name, value }) => {
    if (value.trim() === '' || Number.isNaN(Number(value)))
      throw usageError(`${name} must be a number, not '${value}'`);
    return { key: name, value: Number(value) };
  });
  const deleted = (options.deleteConfig ?? []).flatMap((text) => text.split(',').map((key) => key.trim()));
  const changes = [...added, ...deleted.map((key) => ({ key, value: null }))];
  if (changes.length === 0) throw usageError('give --add-config or --delete-config');
  const validateOnly = options.dryRun === true;

  const entries = [{ entity, changes }];
  const differences = await withAdmin(io, options, async (admin) => {
    const { results } = await admin.execute({ kind: 'AlterClientQuotas', entries, validateOnly });
    throwFailure(results[0]?.failure);
    return validateOnly ? differencesOf(admin, entity, changes) : null;
  });
  const whose = textOf(entity);
  const done = validateOnly ? `The quotas of ${whose} can be updated.` : `Completed updating config for ${whose}.`;
  const data = { entity, changes, dryRun: validateOnly, ...(differences && { differences }) };
  print(data, () => [...(differences === null ? [] : changeLines(differences)), done]);
}

async function differencesOf(
  admin: Admin,
  entity: QuotaEntity,
  wanted: readonly { readonly key: string; readonly value: number | null }[],
): Promise<readonly ValueChange[]> {
  const { entries } = await admin.execute({ kind: 'DescribeClientQuotas', filter: filterFor(entity) });
  const stored = new Map(entries.flatMap(({ values }) => values).map(({ key, value }) => [key, value]));
  return realChanges(wanted.map(({ key, value }) => ({ name: key, before: stored.get(key) ?? null, after: value })));
}

/** Selects exactly this entity, or all for an empty one. */
function filterFor(entity: QuotaEntity): QuotaFilter {
  return {
    parts: entity.map(({ type, name }) => ({ type, name: name === null ? 'default' : { is: name } })),
    strict: entity.length > 0,
  };
}

async function describe({ io, print }: CliContext, options: OptionsOf<typeof DESCRIBE>): Promise<void> {
  const filter = filterFor(entityOf(options));
  const reply = await ask(io, options, { kind: 'DescribeClientQuotas', filter });
  print(reply.entries, () =>
    reply.entries.map(({ entity: whose, values }) => {
      const limits = values.map(({ key, value }) => `${key}=${Number.isInteger(value) ? `${value}.0` : value}`);
      return `Quota configs for ${textOf(whose)} are ${limits.join(', ')}`;
    }),
  );
}

function textOf(entity: QuotaEntity): string {
  return entity
    .map(({ type, name }) => (name === null ? `the default ${TYPE_TEXTS[type]}` : `${TYPE_TEXTS[type]} '${name}'`))
    .join(', ');
}
