/** Sends the requests for the configs in use that `ConfigChecks` finds due. */

import type { ConfigInUse } from '../../base/settings/differing-configs.ts';
import { requestFailure } from '../../brokers/broker-errors.ts';
import { ConfigChecks } from '../../controller/configs/config-checks.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import type { StateView } from '../../metadata/state-view.ts';

export type RequestConfigs = (broker: BrokerRegistration, names: readonly string[]) => Promise<readonly ConfigInUse[]>;

export class ConfigWatch {
  readonly checks: ConfigChecks = new ConfigChecks();
  readonly #request: RequestConfigs;

  constructor(request: RequestConfigs) {
    this.#request = request;
  }

  /** Call this several times a second, on the active controller. */
  update(state: Pick<StateView, 'brokers' | 'configs'>): void {
    for (const request of this.checks.takeRequests(state, performance.now())) {
      void this.#request(request.broker, [...request.stored.keys()])
        .catch((thrown: unknown) => requestFailure(thrown).reason)
        .then((result) => this.checks.complete(request, result, performance.now()));
    }
  }
}
