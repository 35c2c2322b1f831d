/** `quorate audit`: who changed what and when, merged from the audit logs of all controllers. */
import { InvalidArgumentError } from '@commander-js/extra-typings';
import { QuorateError } from '../../base/error.ts';
import { MAX_INT32 } from '../../base/ids.ts';
import { effectLines } from '../../base/text/effect-lines.ts';
import { textTable } from '../../base/text/text-table.ts';
import { timeText } from '../../base/text/time-text.ts';
import { collectAudit, type MergedAudit } from '../../client/collect-audit.ts';
import type { AuditEntry, AuditQuery } from '../../schema/audit.ts';
import type { CliContext } from '../cli-context.ts';
import { type Definition, type OptionsOf, runs } from '../command.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { option, wholeNumber } from '../options.ts';

const DEFAULT_LIMIT = 100;
const UNIT_MS: Readonly<Record<string, number>> = { s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 };
const ISO_TIME = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?)(Z|[+-]\d\d:\d\d)?)?$/;

const AUDIT = [
  option('--topic <name>', 'only changes of this topic, even if it was deleted'),
  option('--user <name>', 'only changes made by this user: alice or User:alice'),
  option('--since <time>', 'only changes since then: 30m, 12h, 7d, 2026-05-01 or 2026-05-01T14:30 (UTC)', parseSince),
  option('--limit <n>', `only the newest n changes; 0: all (default: ${DEFAULT_LIMIT})`, wholeNumber(0, MAX_INT32)),
] as const;

export const AUDIT_COMMAND: Definition = runs(AUDIT, audit);

async function audit({ io, print }: CliContext, options: OptionsOf<typeof AUDIT>): Promise<void> {
  const { topic = null, user, since, limit = DEFAULT_LIMIT } = options;
  const principal = user === undefined || user.includes(':') ? (user ?? null) : `User:${user}`;
  const filter: AuditQuery = { topic, principal, sinceMs: Math.max(0, since?.(io.wallMs()) ?? 0), limit };
  const merged = await withAdmin(io, options, (admin, bootstrap) => collectAudit(admin, bootstrap, filter));
  const { sinceMs, warnings } = merged;
  if (sinceMs === null)
    throw new QuorateError('UNREACHABLE', `no controller returned its audit log: ${warnings.join('; ')}`);
  for (const warning of warnings) io.err(`warning: ${warning}\n`);
  print(merged, () => [...entryLines(merged), ...noteLines(merged, sinceMs)]);
}

/** Returns a function from the present time to the time that was meant. */
function parseSince(text: string): (nowMs: number) => number {
  const [, count, unit = ''] = /^(\d{1,6})([smhd])$/.exec(text) ?? [];
  if (count !== undefined) return (nowMs) => nowMs - Number(count) * (UNIT_MS[unit] ?? 0);
  const [, date, time = '00:00', zone = 'Z'] = ISO_TIME.exec(text) ?? [];
  const wallMs = date === undefined ? Number.NaN : Date.parse(`${date}T${time}${zone}`);
  // Date.parse takes February 30 for a day in March.
  if (Number.isNaN(wallMs) || !timeText(Date.parse(`${date}`)).startsWith(`${date}`))
    throw new InvalidArgumentError('allowed: a duration such as 30m, 12h or 7d, or a time such as 2026-05-01T14:30');
  return () => wallMs;
}

function entryLines({ entries, warnings }: MergedAudit): string[] {
  if (entries.length === 0)
    return [`No changes found${warnings.length > 0 ? ' on the controllers that returned their log' : ''}.`];
  const hasHints = entries.some(({ systemUser }) => systemUser !== undefined);
  const [head = '', ...rows] = textTable(entries, {
    Time: (entry) => timeText(entry.wallMs),
    User: (entry) => entry.principal,
    ...(hasHints && { SystemUser: (entry: AuditEntry) => entry.systemUser ?? null }),
    Address: (entry) => entry.address,
    Command: (entry) => `${entry.command}${entry.isUncertain ? ' (outcome unknown)' : ''}`,
    Resource: (entry) => entry.resource,
    Detail: (entry) => entry.detail,
  });
  return [head, ...entries.flatMap((entry, at) => [rows[at] ?? '', ...linesBelow(entry)])];
}

function linesBelow({ effects }: AuditEntry): string[] {
  if (effects === undefined) return [];
  const revert = effects.revert === null ? [] : [`to revert: ${effects.revert}`];
  return [...effectLines(effects), ...revert].map((line) => `    ${line}`);
}

function noteLines({ omitted }: MergedAudit, sinceMs: number): string[] {
  const more = omitted === 0 ? [] : [`Older changes that match too: ${omitted}. Use --limit 0 to see all.`];
  return [...more, `The audit log reaches back to ${timeText(sinceMs)}; earlier changes may be missing.`];
}
