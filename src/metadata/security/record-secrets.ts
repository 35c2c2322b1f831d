/**
 * Finds the secrets in the metadata: values of configs that may be passwords or keys, and the data to check users'
 * passwords. Clients with read access get everything else, and a mark for each secret: the text {@link HIDDEN} for a
 * config, and empty keys for a user, which no password matches.
 */
import { HIDDEN } from '../../base/secret-configs.ts';
import { isSecretValue } from '../../base/settings/shown-value.ts';
import type { MetadataRecord } from '../records.ts';
import type { StateView } from '../state-view.ts';

const NOTHING: Uint8Array = new Uint8Array(0);

/** The kinds of records that may contain secrets. */
export const KINDS_WITH_SECRETS = ['Config', 'UserScramCredential'] as const;
export type RecordWithSecrets = Extract<MetadataRecord, { readonly kind: (typeof KINDS_WITH_SECRETS)[number] }>;

export function mayHoldSecrets(record: { readonly kind: string }): record is RecordWithSecrets {
  return KINDS_WITH_SECRETS.some((kind) => kind === record.kind);
}

/** The record with marks instead of its secrets, or the same record if it has none. */
export function withoutSecrets<R extends RecordWithSecrets>(record: R): R {
  if (record.kind === 'UserScramCredential')
    return { ...record, salt: NOTHING, storedKey: NOTHING, serverKey: NOTHING };
  const { resourceType, name, value } = record;
  return value === null || !isSecretValue(resourceType, name, value, null) ? record : { ...record, value: HIDDEN };
}

/**
 * The secrets that are only marks in this state, because it was read by a client with read access. Empty: it is
 * complete.
 */
export function missingSecrets({ configs, scramCredentials }: StateView): readonly RecordWithSecrets[] {
  const settings = [...configs.all()].flatMap(({ resourceType, resourceName, values }) =>
    [...values]
      .filter(([, value]) => value === HIDDEN)
      .map(([name, value]) => ({ kind: 'Config' as const, resourceType, resourceName, name, value })),
  );
  const users = [...scramCredentials.values()].filter(({ storedKey }) => storedKey.length === 0);
  return [...settings, ...users.map((credential) => ({ kind: 'UserScramCredential' as const, ...credential }))];
}

/** Names a secret for people, without revealing it. */
export function secretText(record: RecordWithSecrets): string {
  if (record.kind === 'UserScramCredential') return `the password of user ${record.name} (${record.mechanism})`;
  const { resourceType, resourceName, name } = record;
  const whose =
    resourceName === '' ? `all ${resourceType.toLowerCase()}s` : `${resourceType.toLowerCase()} ${resourceName}`;
  return `${name} of ${whose}`;
}

/** The record that removes a config or user whose secret is only a mark. */
export function removalOf(record: RecordWithSecrets): MetadataRecord {
  if (record.kind === 'Config') return { ...record, value: null };
  return { kind: 'RemoveUserScramCredential', name: record.name, mechanism: record.mechanism };
}
