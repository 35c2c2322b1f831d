/** Applies ACLs, quotas, SCRAM credentials and delegation tokens. */
import type { RecordOf } from '../records.ts';
import type { StateParts } from '../state-parts.ts';
import { ReplayError } from './replay-error.ts';

export function applyClientQuota(state: StateParts, record: RecordOf<'ClientQuota'>, offset: number): void {
  const { kind, entity, key, value } = record;
  if (entity.length === 0 || new Set(entity.map(({ type }) => type)).size < entity.length) {
    throw new ReplayError(kind, offset, 'its entity is empty or names a type twice');
  }
  if (value !== null && !Number.isFinite(value)) throw new ReplayError(kind, offset, `${value} is not a valid quota`);
  const previous = state.clientQuotas.valuesOf(entity);
  state.onUndo(offset, () => state.clientQuotas.replace(entity, previous));
  state.clientQuotas.change(entity, key, value);
}

export function applyUserScramCredential(
  state: StateParts,
  record: RecordOf<'UserScramCredential'>,
  offset: number,
): void {
  const { kind: _, ...credential } = record;
  state.onUndo(offset, state.scramCredentials.restorer(credential));
  state.scramCredentials.put(credential);
}

export function applyRemoveUserScramCredential(
  state: StateParts,
  { kind, name, mechanism }: RecordOf<'RemoveUserScramCredential'>,
  offset: number,
): void {
  const previous = state.scramCredentials.of(name, mechanism);
  if (previous === null) throw new ReplayError(kind, offset, `${name} has no ${mechanism} credential`);
  state.onUndo(offset, () => state.scramCredentials.put(previous));
  state.scramCredentials.remove(previous);
}

export function applyDelegationToken(state: StateParts, record: RecordOf<'DelegationToken'>, offset: number): void {
  const { kind, ...token } = record;
  if (token.expiryTimestampMs > token.maxTimestampMs) {
    throw new ReplayError(kind, offset, `the token ${token.tokenId} would expire after its maximum lifetime`);
  }
  state.onUndo(offset, state.delegationTokens.restorer(token));
  state.delegationTokens.put(token);
}

export function applyRemoveDelegationToken(
  state: StateParts,
  { kind, tokenId }: RecordOf<'RemoveDelegationToken'>,
  offset: number,
): void {
  const previous = state.delegationTokens.get(tokenId);
  if (previous === undefined) throw new ReplayError(kind, offset, `there is no token ${tokenId}`);
  state.onUndo(offset, () => state.delegationTokens.put(previous));
  state.delegationTokens.remove(previous);
}

export function applyAccessControlEntry(
  state: StateParts,
  record: RecordOf<'AccessControlEntry'>,
  offset: number,
): void {
  const { kind, id, resourceType, resourceName, patternType, principal, host, operation, permissionType } = record;
  const acl = { id, resourceType, resourceName, patternType, principal, host, operation, permissionType };
  if (state.acls.has(acl.id)) throw new ReplayError(kind, offset, `there is an ACL ${acl.id} already`);
  state.onUndo(offset, () => state.acls.remove(acl));
  state.acls.add(acl);
}

export function applyRemoveAccessControlEntry(
  state: StateParts,
  { kind, id }: RecordOf<'RemoveAccessControlEntry'>,
  offset: number,
): void {
  const acl = state.acls.get(id);
  if (acl === undefined) throw new ReplayError(kind, offset, `there is no ACL ${id}`);
  state.onUndo(offset, () => state.acls.add(acl));
  state.acls.remove(acl);
}
