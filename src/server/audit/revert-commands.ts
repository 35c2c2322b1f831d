/**
 * The commands that revert changes. Operators paste them into a shell, and clients choose the names and values in them.
 *
 * Invariants:
 * 1. A command restores every old value exactly, or there is none.
 * 2. Each word is quoted for a shell, and none has a control character.
 */
import { HIDDEN } from '../../base/secret-configs.ts';
import { shellWord } from '../../base/text/shell-word.ts';
import type { ResourceChange } from '../../controller/losses/value-changes.ts';
import { hasUsualOperation } from '../../metadata/security/acl-operations.ts';
import type { Acl, AclResourceType, QuotaEntity } from '../../metadata/security/security-records.ts';
import type { ValueChange } from '../../schema/audit.ts';
import type { ConfigResource } from '../../schema/commands/commands.ts';

/** A longer command is left out, because half of one must never be run. */
const MAX_LENGTH = 2_000;
/** The command line would split other names, or trim them. */
const PLAIN_NAME = /^[^\s,=[\]]+$/;

const ACL_FLAGS: Readonly<Record<AclResourceType, string>> = {
  TOPIC: '--topic',
  GROUP: '--group',
  CLUSTER: '--cluster',
  TRANSACTIONAL_ID: '--transactional-id',
  DELEGATION_TOKEN: '--delegation-token',
  USER: '--user-principal',
};

export function revertOfConfigs(
  { resourceType, resourceName }: ConfigResource,
  { values }: ResourceChange,
): string | null {
  const flag = `--${resourceType.toLowerCase().replace('_', '-')}`;
  return restoring(
    ['configs', 'alter', ...(resourceName === '' ? ['--broker-defaults'] : [flag, resourceName])],
    values,
  );
}

/** It works while the nodes keep the topic. */
export function revertOfDeletion(name: string, topicId: string): string | null {
  return commandOf(['topics', 'restore', '--topic', name, '--topic-id', topicId]);
}

export function revertOfQuotas(entity: QuotaEntity, { values }: ResourceChange): string | null {
  const flags = entity.flatMap(({ type, name }) => {
    const flag = type === 'client-id' ? '--client' : `--${type}`;
    return name === null ? [`${flag}-defaults`] : [flag, name];
  });
  return restoring(['quotas', 'alter', ...flags], values);
}

export function revertOfFeature({ values: [level], losses }: ResourceChange): string | null {
  if (level === undefined || losses.length > 0) return null;
  const verb = Number(level.before) < Number(level.after) ? 'downgrade' : 'upgrade';
  return commandOf(['features', verb, '--feature', `${level.name}=${level.before}`]);
}

/** `verb`: what the revert does. */
export function revertOfAcl(verb: 'add' | 'remove', acl: Acl): string | null {
  if (verb === 'add' && !hasUsualOperation(acl)) return null;
  return commandOf(['acls', verb, ...aclFlags(acl)]);
}

/** The options of `quorate acls` for exactly this ACL. */
export function aclFlags(acl: Acl): readonly string[] {
  const { resourceType, resourceName, patternType, principal, host, operation, permissionType } = acl;
  const who = permissionType.toLowerCase();
  return [
    ...[ACL_FLAGS[resourceType], ...(resourceType === 'CLUSTER' ? [] : [resourceName])],
    ...(patternType === 'PREFIXED' ? ['--resource-pattern-type', 'prefixed'] : []),
    ...[`--${who}-principal`, principal, ...(host === '*' ? [] : [`--${who}-host`, host])],
    ...['--operation', operation],
  ];
}

function restoring(command: readonly string[], values: readonly ValueChange[]): string | null {
  const canRestore = ({ name, before }: ValueChange): boolean =>
    PLAIN_NAME.test(name) && before !== HIDDEN && !/[[\]]/.test(before ?? '');
  if (values.length === 0 || !values.every(canRestore)) return null; // invariant 1
  const flags = values.flatMap(({ name, before }) => {
    if (before === null) return ['--delete-config', name];
    // Brackets keep commas, and the spaces at both ends.
    return ['--add-config', /[\s,]/.test(before) ? `${name}=[${before}]` : `${name}=${before}`];
  });
  return commandOf([...command, ...flags]);
}

function commandOf(words: readonly string[]): string | null {
  const line = ['quorate', ...words].map(shellWord).join(' ');
  return line.length > MAX_LENGTH || /[\p{C}\p{Zl}\p{Zp}]/u.test(line) ? null : line; // invariant 2
}
