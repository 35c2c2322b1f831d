/** A connection to a broker's data plane, with one promise for each call. */
import { Client, credentials, type MethodDefinition, type ServiceError, status } from '@grpc/grpc-js';
import { CLIENT_CHANNEL_OPTIONS } from './channel-options.ts';
import { LogError } from './core/log-error.ts';

/** The name under which a broker registers the listener of its data plane. */
export const LISTENER_NAME = 'PLAINTEXT';

export class BrokerLink {
  readonly address: string;
  readonly #client: Client;

  constructor(address: string) {
    this.address = address;
    // Without the scheme, gRPC would mistake a host called `unix` for a scheme.
    this.#client = new Client(`dns:${address}`, credentials.createInsecure(), CLIENT_CHANNEL_OPTIONS);
  }

  /**
   * Throws LogError if the call fails: UNREACHABLE if the request was never sent, MESSAGE_TOO_LARGE if either side
   * rejected its size, and otherwise REQUEST_TIMED_OUT. In the last case the broker may or may not have acted on it.
   */
  call<Request, Response>(
    method: MethodDefinition<Request, Response>,
    request: Request,
    options: { readonly timeoutMs: number; readonly signal?: AbortSignal },
  ): Promise<Response> {
    return new Promise((resolve, reject) => {
      const { path, requestSerialize, responseDeserialize } = method;
      const deadline = Date.now() + options.timeoutMs;
      const call = this.#client.makeUnaryRequest(
        path,
        requestSerialize,
        responseDeserialize,
        request,
        { deadline },
        (error: ServiceError | null, response?: Response) => {
          options.signal?.removeEventListener('abort', cancel);
          if (error !== null) reject(failureOf(error, this.address));
          else if (response === undefined)
            reject(new LogError('REQUEST_TIMED_OUT', `${this.address} sent an empty response`, true));
          else resolve(response);
        },
      );
      // Cancel in a later turn. The caller may be handling the end of another call while Node is still reading it, and
      // a reset at that point makes Node loop forever.
      const cancel = (): void => void setImmediate(() => call.cancel());
      options.signal?.addEventListener('abort', cancel);
      if (options.signal?.aborted === true) cancel();
    });
  }

  close(): void {
    this.#client.close();
  }
}

function failureOf(error: ServiceError, address: string): LogError {
  const text = `${address}: ${error.details}`;
  // An oversized request was not sent or not parsed, and responses are far below their limit. The same status also ends
  // a connection that the other side throttles, possibly after the request was carried out.
  const tooLarge = error.code === status.RESOURCE_EXHAUSTED && /message (with a size )?larger than/.test(error.details);
  if (tooLarge) return new LogError('MESSAGE_TOO_LARGE', text);
  // A request is known to be unsent only if the connection could not be made.
  const neverSent = error.code === status.UNAVAILABLE && /ECONNREFUSED|No connection established/.test(error.details);
  return neverSent ? new LogError('UNREACHABLE', text) : new LogError('REQUEST_TIMED_OUT', text, true);
}
