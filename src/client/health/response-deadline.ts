/** Limits the wait for a silent machine, which refuses no connection and so costs a whole timeout. */

import { PeerTimeout } from '../../base/io/peer-timeout.ts';
import { SILENT_MS } from './voter-states.ts';

const NO_RESPONSE = 'no response within';

/** Whether this is the reason for a missing result. The process may then still run, for example if it is paused. */
export function hasPassedDeadline(reason: string): boolean {
  return reason.includes(NO_RESPONSE);
}

/** One deadline for several requests. It starts when a response has shown that this client and its network work. */
export class ResponseDeadline {
  readonly #passed: Promise<void>;
  #pass: () => void = () => {};
  #timer: PeerTimeout | undefined;

  constructor() {
    this.#passed = new Promise((resolve) => {
      this.#pass = resolve;
    });
  }

  /** Only the first call counts. */
  start(): void {
    this.#timer ??= new PeerTimeout(SILENT_MS, this.#pass);
  }

  cancel(): void {
    this.#timer?.cancel();
  }

  /** The result of the request, or why there is none when the deadline passes. */
  race<T>(request: Promise<T>, address: string): Promise<T | string> {
    return Promise.race([request, this.#passed.then(() => `${address}: ${NO_RESPONSE} ${SILENT_MS} ms`)]);
  }
}
