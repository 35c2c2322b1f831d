/** A single request to one controller, over a gRPC connection of its own. */
import { type Failure, failure } from '../base/error.ts';
import { PeerTimeout } from '../base/io/peer-timeout.ts';
import type { ChannelTls } from '../net/channel/channel-tls.ts';
import { ControllerConnection } from './controller-connection.ts';
import { readOrFailure } from './encoded.ts';
import type { SingleCall } from './single-calls.ts';

/** `closing` ends it with SHUTTING_DOWN. */
export function askController<T>(
  { method, bytes, read }: SingleCall<T>,
  address: string,
  tls: ChannelTls,
  timeoutMs: number,
  closing: AbortSignal,
): Promise<T | Failure> {
  return new Promise((resolve) => {
    const connection = new ControllerConnection(address, tls, 'commands', {
      open: () => {
        connection.call(method, bytes, timeoutMs, (response) =>
          end('failure' in response ? response.failure : readOrFailure(method.path, () => read(response))),
        );
      },
      lost: (why) => end(why),
      onResult: () => {},
    });
    const end = (result: T | Failure): void => {
      timer.cancel();
      closing.removeEventListener('abort', closed);
      connection.close();
      resolve(result);
    };
    const late = failure('UNREACHABLE', `no connection within ${timeoutMs} ms`);
    const timer = new PeerTimeout(timeoutMs, () => end(late));
    const closed = (): void => end(failure('SHUTTING_DOWN', 'this client is closed'));
    if (closing.aborted) closed();
    else closing.addEventListener('abort', closed);
  });
}
