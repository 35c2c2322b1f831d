/** Sends the requests for the min.insync.replicas in the brokers' files that `FileMinimums` finds due. */

import type { Log } from '../base/log.ts';
import type { FileMinimums } from '../controller/configs/file-minimums.ts';
import type { BrokerRegistration } from '../metadata/brokers.ts';
import { MIN_INSYNC_REPLICAS } from '../metadata/min-isr.ts';
import type { StateView } from '../metadata/state-view.ts';
import { requestFailure } from './broker-errors.ts';
import type { BrokerQueries } from './broker-queries.ts';
import { controllerLogin } from './choose-login.ts';
import { isDynamic } from './effective-configs.ts';

/** The first requests may fail because the broker has not opened its listeners yet. This many take about 8 s. */
const FAILURES_TO_LOG = 6;

/** Resolves to the value in the broker's file, or to the reason why it is not known. May also reject. */
export type RequestMinimum = (broker: BrokerRegistration) => Promise<number | string>;

export class MinimumWatch {
  readonly #minimums: FileMinimums;
  readonly #log: Log;

  constructor(minimums: FileMinimums, log: Log) {
    this.#minimums = minimums;
    this.#log = log;
  }

  /** Call this several times a second. */
  update(state: Pick<StateView, 'brokers' | 'configs'>, request: RequestMinimum): void {
    for (const broker of this.#minimums.takeRequests(state, performance.now())) {
      void request(broker)
        .catch((thrown: unknown) => requestFailure(thrown).reason)
        .then((result) => {
          if (this.#minimums.complete(broker, result, performance.now()) === FAILURES_TO_LOG)
            this.#log('warn', 'min-isr-unknown', { brokerId: broker.brokerId, reason: result });
        });
    }
  }
}

/** Asks the broker itself, with the login of the node that has this `config`. */
export function requestFromBroker(
  brokers: Pick<BrokerQueries, 'ask'>,
  config: Parameters<typeof controllerLogin>[1],
): RequestMinimum {
  return async (broker) => {
    const resources = [{ resourceType: 'BROKER', resourceName: String(broker.brokerId) }] as const;
    const query = { resources, names: [MIN_INSYNC_REPLICAS] };
    const login = { ...controllerLogin(broker, config), skipsLinkLocal: true } as const;
    const [report] = await brokers.ask(login, 'configs', query);
    // The value in force may come from the log. The synonyms list the value of each source, the strongest first.
    const sources = (report?.resources[0] ?? []).flatMap((config) => [config, ...config.synonyms]);
    const inFile = sources.find((source) => !isDynamic(source))?.value;
    return inFile ? Number(inFile) : 'the response did not contain it';
  };
}
