/** Sends the requests for the defaults for topics in the brokers' files. */
import { type DefaultsInFile, FILE_DEFAULT_NAMES, withRetentionMs } from '../controller/configs/file-defaults.ts';
import { FileValues } from '../controller/configs/file-values.ts';
import type { StateView } from '../metadata/state-view.ts';
import { requestFailure } from './broker-errors.ts';
import type { RequestFileConfigs } from './request-file-configs.ts';

export class DefaultsWatch {
  readonly defaults: FileValues<DefaultsInFile> = new FileValues();
  readonly #request: RequestFileConfigs;

  constructor(request: RequestFileConfigs) {
    this.#request = request;
  }

  /** Call this several times a second. */
  update(state: Pick<StateView, 'brokers' | 'configs'>): void {
    for (const broker of this.defaults.takeRequests(state, performance.now())) {
      void this.#request(broker, FILE_DEFAULT_NAMES)
        .then(withRetentionMs)
        .catch((thrown: unknown) => requestFailure(thrown).reason)
        .then((result) => this.defaults.complete(broker, result, performance.now()));
    }
  }
}
