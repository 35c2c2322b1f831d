/** Sends the requests for the min.insync.replicas in the brokers' files that `FileMinimums` finds due. */

import type { Log } from '../base/log.ts';
import type { FileMinimums } from '../controller/configs/file-minimums.ts';
import type { BrokerRegistration } from '../metadata/brokers.ts';
import { MIN_INSYNC_REPLICAS } from '../metadata/min-isr.ts';
import type { StateView } from '../metadata/state-view.ts';
import { requestFailure } from './broker-errors.ts';
import type { BrokerQueries } from './broker-queries.ts';
import { requestFileConfigs } from './request-file-configs.ts';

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
  config: Parameters<typeof requestFileConfigs>[1],
): RequestMinimum {
  const request = requestFileConfigs(brokers, config);
  return async (broker) => {
    const inFile = (await request(broker, [MIN_INSYNC_REPLICAS])).get(MIN_INSYNC_REPLICAS);
    return inFile ? Number(inFile) : 'the response did not contain it';
  };
}
