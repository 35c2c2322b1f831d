/** GET /api/audit: the newest changes in the audit logs of all controllers. */
import { collectAudit } from '../../client/collect-audit.ts';
import { AUDITED_TYPES, needOfValues, needsOfEntry, visibleEntries } from '../audit/entry-needs.ts';
import { type HttpRequest, type HttpResponse, ONLY_THE_ROLE, type Route } from '../http/http-route.ts';
import { json } from '../http/json-response.ts';
import type { Audit } from './api.ts';
import { withCommandLine } from './command-line.ts';
import type { ConsoleClient } from './console-client.ts';
import { Query } from './query.ts';

const LIMIT = 100;

/** `topic`: the name of a topic. It needs the same role as the command. */
export function auditRoute(client: ConsoleClient): Route {
  const handle = async (request: HttpRequest): Promise<HttpResponse> => {
    const topic = new Query(request.query, ['topic']).text('topic') || null;
    const { rights } = request;
    // Hidden entries must not count towards the limit, so a user with denied resources needs the whole logs.
    const isLimited = Object.values(AUDITED_TYPES).some((resourceType) =>
      rights.isLimited({ operation: 'DESCRIBE', resourceType }),
    );
    const filter = { topic, principal: null, sinceMs: 0, limit: isLimited ? 0 : LIMIT };
    const all = await collectAudit(client, client.client.addresses(), filter);
    const allows = await rights.verdicts(() =>
      all.entries.flatMap((entry) => needsOfEntry(entry).concat(needOfValues(entry) ?? [])),
    );
    const visible = visibleEntries(all.entries, allows);
    const entries = visible.slice(-LIMIT);
    const omitted = all.omitted + visible.length - entries.length;
    const { sinceMs, warnings } = all;
    const command = withCommandLine(client.node, 'audit', ...(topic === null ? [] : ['--topic', topic]));
    return json({ entries, omitted, sinceMs, warnings, ...command } satisfies Audit);
  };
  return { method: 'GET', path: '/api/audit', role: 'admin', needs: ONLY_THE_ROLE, handle };
}
