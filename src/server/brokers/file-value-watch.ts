/** Sends the requests for values in the brokers' files that a `FileValues` finds due. */

import type { Log } from '../../base/log.ts';
import { requestFailure } from '../../brokers/broker-errors.ts';
import type { RequestFileConfigs } from '../../brokers/request-file-configs.ts';
import { type DefaultsInFile, FILE_DEFAULT_NAMES, withRetentionMs } from '../../controller/configs/file-defaults.ts';
import { FileValues } from '../../controller/configs/file-values.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { MIN_INSYNC_REPLICAS } from '../../metadata/min-isr.ts';
import type { StateView } from '../../metadata/state-view.ts';

/** The first requests may fail because the broker has not opened its listeners yet. This many take about 8 s. */
const FAILURES_TO_LOG = 6;

/** Resolves to the value in the broker's file, or to the reason why it is not known. May also reject. */
export type RequestValue<T> = (broker: BrokerRegistration) => Promise<T | string>;
type LogFailure = (failure: { readonly brokerId: number; readonly reason: string }) => void;

export class FileValueWatch<T extends number | object> {
  readonly values: FileValues<T>;
  readonly #request: RequestValue<T>;
  readonly #logFailure: LogFailure | undefined;

  constructor(values: FileValues<T>, request: RequestValue<T>, logFailure?: LogFailure) {
    this.values = values;
    this.#request = request;
    this.#logFailure = logFailure;
  }

  /** Call this several times a second. `request`: if another node than the broker is to be asked. */
  update(state: Pick<StateView, 'brokers' | 'configs'>, request: RequestValue<T> = this.#request): void {
    for (const broker of this.values.takeRequests(state, performance.now())) {
      void request(broker)
        .catch((thrown: unknown) => requestFailure(thrown).reason)
        .then((result) => {
          if (this.values.complete(broker, result, performance.now()) === FAILURES_TO_LOG)
            this.#logFailure?.({ brokerId: broker.brokerId, reason: String(result) });
        });
    }
  }
}

export function watchMinimums(
  values: FileValues<number>,
  request: RequestValue<number>,
  log: Log,
): FileValueWatch<number> {
  return new FileValueWatch(values, request, (failure) => log('warn', 'min-isr-unknown', failure));
}

export function minimumRequest(request: RequestFileConfigs): RequestValue<number> {
  return async (broker) => {
    const inFile = (await request(broker, [MIN_INSYNC_REPLICAS])).get(MIN_INSYNC_REPLICAS);
    return inFile ? Number(inFile) : 'the response did not contain it';
  };
}

export function watchDefaults(request: RequestFileConfigs): FileValueWatch<DefaultsInFile> {
  return new FileValueWatch(new FileValues(), (broker) => request(broker, FILE_DEFAULT_NAMES).then(withRetentionMs));
}
