/**
 * Probes for process managers. `/livez`: the process runs. It does not depend on a quorum, or every controller of a
 * cluster without one would be killed. `/readyz`: it can serve clients; `?verbose` lists each check, and
 * `?exclude=broker` leaves out the Kafka broker of the node. `/health`: the same, as in etcd.
 *
 * They need no login, so they do not say why a node is not ready. The reason can quote the broker's output.
 */
import type { HttpRequest, HttpResponse, Route } from './http-route.ts';
import { json } from './json-response.ts';

const ASK_ON_NODE = '`quorate ready` on the node says why';

/** Whether a node can serve. */
export interface Ready {
  /** Why it cannot serve, as a sentence; null: it can. */
  readonly problem: string | null;
  /** All checks with their results. */
  readonly checks: readonly { readonly name: string; readonly isOk: boolean }[];
}

/** `controller`: the readiness without the node's broker. */
export function probeRoutes(ready: Ready, controller: Ready = ready): readonly Route[] {
  const readyz = ({ query }: HttpRequest): HttpResponse => {
    const { problem, checks } = query.get('exclude') === 'broker' ? controller : ready;
    const lines = query.has('verbose') ? checks.map(({ name, isOk }) => `[${isOk ? '+' : '-'}] ${name}`) : [];
    const verdict = problem === null ? 'ok' : `not ready: ${ASK_ON_NODE}`;
    return text([...lines, verdict].join('\n'), problem === null ? 200 : 503);
  };
  const health = (): HttpResponse => {
    const isReady = ready.problem === null;
    return json({ health: String(isReady), reason: isReady ? '' : ASK_ON_NODE }, isReady ? 200 : 503);
  };
  return [
    { method: 'GET', path: '/livez', role: null, handle: () => text('ok', 200) },
    { method: 'GET', path: '/readyz', role: null, handle: readyz },
    { method: 'GET', path: '/health', role: null, handle: health },
  ];
}

function text(line: string, status: number): HttpResponse {
  return { status, type: 'text/plain; charset=utf-8', body: `${line}\n` };
}
