/** GET /api/audit: the newest changes in the audit logs of all controllers. */
import { collectAudit } from '../../client/collect-audit.ts';
import type { HttpRequest, HttpResponse, Route } from '../http/http-route.ts';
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
    const filter = { topic, principal: null, sinceMs: 0, limit: LIMIT };
    const { entries, omitted, sinceMs, warnings } = await collectAudit(client, client.client.addresses(), filter);
    const command = withCommandLine(client.node, 'audit', ...(topic === null ? [] : ['--topic', topic]));
    return json({ entries, omitted, sinceMs, warnings, ...command } satisfies Audit);
  };
  return { method: 'GET', path: '/api/audit', role: 'admin', handle };
}
