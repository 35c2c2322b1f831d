/** Adds the Kafka broker of a node to the probes, and serves them for a broker that has no controller. */
import type { Address } from '../../config/address.ts';
import { ConnectionBudget } from '../../net/budget/connection-budget.ts';
import { budgetLimits } from '../../net/budget/process-limits.ts';
import { Port } from '../../net/port/port.ts';
import { HttpListener } from '../http/http-listener.ts';
import { probeRoutes, type Ready } from '../http/probe-routes.ts';
import type { NodeLogger } from './logger.ts';

/** Probes have no body. */
const MAX_REQUEST_BYTES = 64 * 1024;
const NO_CONTROLLER: Ready = { problem: null, checks: [] };

/** Returns why the broker is not ready, as a clause; null: it is ready. */
export type BrokerProblem = () => string | null;

/** The readiness of a node that has a controller and a broker. */
export function withBroker(controller: Ready, brokerProblem: BrokerProblem): Ready {
  return {
    get problem() {
      return controller.problem ?? brokerProblem();
    },
    get checks() {
      return [...controller.checks, { name: 'its broker serves', isOk: brokerProblem() === null }];
    },
  };
}

/** Returns a function that closes the listener. Rejects with INVALID_ARGUMENT if the address cannot be bound. */
export async function serveBrokerProbes(
  address: Address,
  brokerProblem: BrokerProblem,
  log: NodeLogger['log'],
): Promise<() => void> {
  const http = new HttpListener({
    routes: probeRoutes(withBroker(NO_CONTROLLER, brokerProblem)),
    names: new Set(),
    log,
  });
  const budget = new ConnectionBudget(budgetLimits(MAX_REQUEST_BYTES));
  const options = { ...address, tls: null, mutual: false, budget, log };
  const port = await Port.open({ ...options, handlers: { http: ({ socket }) => http.take(socket, null) } });
  return () => {
    port.close();
    http.close();
  };
}
