/**
 * The entries about delegation tokens. Every user may change its own tokens without any permission, so these entries
 * have files of their own, in which the principal that has the most gives way.
 */
import type { AuditEntry } from '../../schema/audit.ts';
import type { Command } from '../../schema/commands/commands.ts';

export const TOKEN_COMMANDS: ReadonlySet<string> = new Set<Command['kind']>([
  'CreateDelegationToken',
  'RenewDelegationToken',
  'ExpireDelegationToken',
]);

/** About what an entry takes in a file besides its texts. */
const ENTRY_BYTES = 150;

/** Sorts the `replaced` entries by how much their principal has in newer ones, the least first. */
export function leastServedFirst(
  replaced: readonly AuditEntry[],
  staying: readonly AuditEntry[],
): readonly AuditEntry[] {
  const totals = new Map<string | null, number>();
  const addToTotal = ({ principal, detail, systemUser }: AuditEntry): number => {
    const letters = (principal?.length ?? 0) + (detail?.length ?? 0) + (systemUser?.length ?? 0);
    const total = (totals.get(principal) ?? 0) + ENTRY_BYTES + letters;
    totals.set(principal, total);
    return total;
  };
  for (const entry of staying) addToTotal(entry);
  return replaced
    .toSorted((a, b) => b.wallMs - a.wallMs)
    .map((entry) => ({ entry, total: addToTotal(entry) }))
    .sort((a, b) => a.total - b.total)
    .map(({ entry }) => entry);
}

/** Stands for the entries that were dropped before `wallMs`. */
export function droppedTokensEntry(wallMs: number): AuditEntry {
  return {
    wallMs,
    principal: null,
    address: null,
    command: 'DelegationTokens',
    resource: 'token (others)',
    detail: 'earlier changes of tokens may be missing, first those of the users who made the most',
    isUncertain: false,
  };
}

/** Merges by time. `others` keep their order, even if the clock was set back. */
export function withTokenEntries(others: readonly AuditEntry[], tokens: readonly AuditEntry[]): readonly AuditEntry[] {
  const waiting = tokens.toSorted((a, b) => a.wallMs - b.wallMs).values();
  const merged: AuditEntry[] = [];
  let next = waiting.next();
  for (const other of others) {
    for (; !next.done && next.value.wallMs < other.wallMs; next = waiting.next()) merged.push(next.value);
    merged.push(other);
  }
  return next.done ? merged : [...merged, next.value, ...waiting];
}
