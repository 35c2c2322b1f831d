/** Merges the audit logs of all controllers, and says what may be missing. */
import { QuorateError } from '../base/error.ts';
import type { AuditEntry, AuditLogDescription, AuditQuery } from '../schema/audit.ts';
import type { HealthAdmin } from './health/health-admin.ts';
import { refusedCaller, type SurveyedController, surveyControllers } from './health/survey.ts';

export interface AuditAdmin extends HealthAdmin {
  describeAuditLog(address: string, filter: AuditQuery): Promise<AuditLogDescription>;
}

/** A controller that was asked. */
export interface AuditSource {
  /** null: not known. */
  readonly nodeId: number | null;
  readonly address: string;
  /** How far back its log reaches; null: it returned none. */
  readonly sinceMs: number | null;
  /** Why it returned no log; null: it did. */
  readonly problem: string | null;
}

export interface MergedAudit {
  /** Oldest first, by the clocks of the controllers. */
  readonly entries: readonly (AuditEntry & { readonly recordedBy: number })[];
  /** The number of older entries that match too, but exceed the limit. */
  readonly omitted: number;
  /** The logs that were returned all reach back to this time; null: none was returned. */
  readonly sinceMs: number | null;
  /** Why changes after that time may be missing; empty: every controller returned its log. */
  readonly warnings: readonly string[];
  readonly controllers: readonly AuditSource[];
}

/** Throws UNREACHABLE if no controller responds, and CLUSTER_AUTHORIZATION_FAILED if the client may read no log. */
export async function collectAudit(
  admin: AuditAdmin,
  bootstrap: readonly string[],
  filter: AuditQuery,
): Promise<MergedAudit> {
  const survey = await surveyControllers(admin, bootstrap);
  const results = await Promise.all(
    survey.controllers.map(async (controller) => ({ ...controller, log: await logOf(admin, controller, filter) })),
  );
  const logs = results.flatMap(({ log }) => (log instanceof QuorateError ? [] : [log]));
  for (const { log } of results) if (logs.length === 0 && log instanceof QuorateError && refusedCaller(log)) throw log;
  const controllers = results.map(({ id: nodeId, address, log }): AuditSource => {
    if (!(log instanceof QuorateError)) return { nodeId, address, sinceMs: log.sinceMs, problem: null };
    const isOlder = log.code === 'UNSUPPORTED_VERSION';
    const problem = isOlder ? 'it runs an older release, which keeps no audit log' : log.message;
    return { nodeId, address, sinceMs: null, problem };
  });
  const warnings = controllers.flatMap(({ nodeId, address, problem }) => {
    const controller = nodeId === null ? `the controller at ${address}` : `controller ${nodeId}`;
    return problem === null ? [] : [`the changes made by ${controller} are missing: ${problem}`];
  });
  if (typeof survey.quorum === 'string')
    warnings.push(`there may be more controllers than those that were asked: ${survey.quorum}`);
  const all = mergedByTime(logs);
  const entries = filter.limit === 0 ? all : all.slice(-filter.limit);
  const omitted = logs.reduce((sum, log) => sum + log.omitted, all.length - entries.length);
  const sinceMs = logs.length === 0 ? null : Math.max(...logs.map((log) => log.sinceMs));
  return { entries, omitted, sinceMs, warnings, controllers };
}

async function logOf(
  admin: AuditAdmin,
  { address, status }: SurveyedController,
  filter: AuditQuery,
): Promise<AuditLogDescription | QuorateError> {
  if (typeof status === 'string') return new QuorateError('UNREACHABLE', `it does not respond (${status})`);
  try {
    return await admin.describeAuditLog(address, filter);
  } catch (thrown) {
    if (thrown instanceof QuorateError) return thrown;
    throw thrown;
  }
}

/** Keeps the order of each controller's own entries, even if its clock was set back. */
function mergedByTime(logs: readonly AuditLogDescription[]): MergedAudit['entries'] {
  const keyed = logs.flatMap(({ nodeId, entries }) => {
    let latestMs = 0;
    return entries.map((entry) => {
      latestMs = Math.max(latestMs, entry.wallMs);
      return { key: latestMs, entry: { ...entry, recordedBy: nodeId } };
    });
  });
  return keyed.sort((a, b) => a.key - b.key).map(({ entry }) => entry);
}
