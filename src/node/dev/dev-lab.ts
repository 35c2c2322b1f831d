/** The lab of `quorate dev`: its processes, and the actions that the console offers for them. */

import { usageError } from '../../base/common-errors.ts';
import type { QuorateError } from '../../base/error.ts';
import type { Lab, LabRequest } from '../../server/console/api.ts';
import type { Route } from '../../server/http/http-route.ts';
import { json } from '../../server/http/json-response.ts';
import type { DevCluster } from './dev-cluster.ts';
import type { DevProcess } from './dev-process.ts';

/** Starts an action without waiting for it. The states show the result. */
const ACTIONS: Readonly<Record<LabRequest['action'], (process: DevProcess) => unknown>> = {
  pause: (process) => process.pause(true),
  continue: (process) => process.pause(false),
  kill: (process) => process.kill(),
  stop: (process) => process.stop(),
  start: (process) => process.start(),
  'cut-off': (process) => process.cutOff(true),
  reconnect: (process) => process.cutOff(false),
};

export function labRoutes(cluster: DevCluster): readonly Route[] {
  return [
    { method: 'GET', path: '/api/lab', role: null, handle: () => json(labOf(cluster)) },
    {
      method: 'POST',
      path: '/api/lab',
      role: null,
      handle: ({ body }) => {
        const { process, action } = requestOf(cluster, body);
        ACTIONS[action](process);
        return json(labOf(cluster));
      },
    },
  ];
}

function labOf({ processes }: DevCluster): Lab {
  return { processes: processes.map(({ status }) => status) };
}

function requestOf(cluster: DevCluster, body: unknown): { process: DevProcess; action: LabRequest['action'] } {
  const { name, action } = (typeof body === 'object' ? (body ?? {}) : {}) as Readonly<Record<string, unknown>>;
  const process = cluster.processes.find((candidate) => candidate.name === name);
  if (process === undefined) throw wrong('name', name, cluster.processes.map((candidate) => candidate.name).join(', '));
  if (typeof action !== 'string' || !Object.hasOwn(ACTIONS, action))
    throw wrong('action', action, Object.keys(ACTIONS).join(', '));
  return { process, action: action as LabRequest['action'] };
}

function wrong(key: string, value: unknown, allowed: string): QuorateError {
  return usageError(`${key} is ${JSON.stringify(value) ?? 'missing'}; allowed: ${allowed}`);
}
