/** The routes of a controller's HTTP listener. */
import { hostname } from 'node:os';
import { METRICS_COMPAT, type NodeConfig } from '../../config/config.ts';
import type { ControllerNode } from '../console/console-node.ts';
import { consoleRoutes } from '../console/console-routes.ts';
import { consolePage } from '../http/console-page.ts';
import { type HttpResponse, ONLY_THE_ROLE, type Route } from '../http/http-route.ts';
import { refusal } from '../http/json-response.ts';
import { probeRoutes, type Ready } from '../http/probe-routes.ts';
import { EXPOSITION_TYPE, expose } from '../metrics/exposition.ts';
import { PROCESS_METRICS } from '../metrics/process-metrics.ts';
import type { NodeMetrics } from './node-metrics.ts';
import type { Readiness } from './readiness.ts';

/** The parts of a controller that the routes read. */
interface ServedNode extends ControllerNode {
  readonly readiness: Readiness;
  /** The controller together with the node's broker. */
  readonly ready: Ready;
  readonly metrics: NodeMetrics;
}

export function httpRoutes(node: ServedNode): readonly Route[] {
  return [
    ...probeRoutes(node.ready, node.readiness),
    metricsRoute(node.metrics),
    ...consoleRoutes(node),
    ...consolePage(),
  ];
}

/**
 * `/metrics`, for Prometheus. While a Java plug-in fails, nobody can be authorized. A client that has logged in then
 * gets only the number of failing plug-ins, so that an alert can name the cause.
 */
export function metricsRoute(metrics: Pick<NodeMetrics, 'text'>): Route {
  const respond = async (requested: string | null): Promise<HttpResponse> => {
    const compat = METRICS_COMPAT.find((known) => known === requested);
    if (requested !== null && compat === undefined)
      return refusal('INVALID_ARGUMENT', `compat is '${requested}'; allowed: ${METRICS_COMPAT.join(', ')}`, 400);
    return { type: EXPOSITION_TYPE, body: await metrics.text(compat) };
  };
  const { quorate_failing_plugins } = PROCESS_METRICS;
  return {
    method: 'GET',
    path: '/metrics',
    role: 'readOnly',
    needs: ONLY_THE_ROLE,
    withoutVerdict: () => ({ type: EXPOSITION_TYPE, body: expose({ quorate_failing_plugins }, null) }),
    handle: ({ query }) => respond(query.get('compat')),
  };
}

/** Host names under which the console is served: that of this machine, and those in this node's configuration. */
export function namesOf(config: NodeConfig): ReadonlySet<string> {
  const { endpoints, http, nodeId, controllers } = config;
  const own = controllers.filter(({ id }) => id === nodeId).flatMap((controller) => controller.endpoints);
  const hosts = [hostname(), http?.host ?? '', ...[...endpoints, ...own].map(({ host }) => host)];
  const all = [...hosts, ...config.console.hostNames];
  return new Set(all.filter((host) => host !== '').map((host) => host.toLowerCase()));
}
