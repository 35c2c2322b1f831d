/** Lets the console's thread log in by Java. Only the controller's thread can call the JVM. */
import { MessageChannel } from 'node:worker_threads';
import { messageOf } from '../../base/error.ts';
import type { JavaLogin } from '../../base/sasl.ts';
import type { Ask } from '../../net/sasl/client-exchange.ts';
import { authenticateInJava } from '../../net/sasl/java-client.ts';
import type { LoginRequest, LoginStep, RemoteLogin } from './thread-messages.ts';

/** Serves the login until the returned port is closed. */
export function serveLogin(login: JavaLogin): RemoteLogin {
  const { port1, port2 } = new MessageChannel();
  port1.on('message', ({ host, port }: LoginRequest) => {
    const post = (step: LoginStep): void => port.postMessage(step);
    const ask: Ask = (bytes) =>
      new Promise((resolve) => {
        port.once('message', resolve);
        post({ kind: 'send', bytes });
      });
    authenticateInJava(login, host, ask).then(
      () => post({ kind: 'done' }),
      (thrown: unknown) => post({ kind: 'failed', why: messageOf(thrown) }),
    );
  });
  port1.unref();
  return { mechanism: login.mechanism, port: port2 };
}
