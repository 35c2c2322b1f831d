/** Runs in the console's thread. Each query has its own connections, with the login of the user who asks. */

import { MessageChannel, parentPort } from 'node:worker_threads';
import type { SASLOptions } from '@platformatic/kafka';
import { QuorateError } from '../../base/error.ts';
import { BrokerRejection, loginRejected, notAvailable } from '../broker-errors.ts';
import { BrokerReader } from './broker-reader.ts';
import { limitDecompression } from './decompression.ts';
import { LibraryConnections } from './library-connections.ts';
import type { LoginRequest, LoginStep, WorkerLogin, WorkerRequest, WorkerResult } from './thread-messages.ts';

limitDecompression();
parentPort?.on('message', (request: WorkerRequest) => {
  void execute(request).then((result) => parentPort?.postMessage(result));
});

async function execute({ id, login, query, args }: WorkerRequest): Promise<WorkerResult> {
  const read = (connections: LibraryConnections): Promise<unknown> =>
    new BrokerReader(connections)[query](args as never);
  try {
    return { id, result: await withConnections(login, read) };
  } catch (thrown) {
    const { code, message } = translateError(thrown);
    return { id, failure: { code, message } };
  } finally {
    for (const user of login.users) if ('port' in user) user.port.close();
  }
}

function saslOptions(user: WorkerLogin['users'][number]): SASLOptions {
  if (!('port' in user)) return { mechanism: user.mechanism, username: user.name, password: user.password };
  return {
    // The library rejects a mechanism that it does not know.
    mechanism: user.mechanism as SASLOptions['mechanism'],
    authenticate(_mechanism, connection, send, _user, _password, _token, done) {
      const { port1: steps, port2: port } = new MessageChannel();
      let last: Parameters<typeof done>[1];
      const finish = (error: Error | null): void => {
        steps.close();
        done(error, last);
      };
      steps.on('message', (step: LoginStep) => {
        if (step.kind !== 'send') return finish(step.kind === 'done' ? null : notAvailable(step.why));
        send(connection, Buffer.from(step.bytes), (error, response) => {
          last = response;
          if (error) finish(error);
          else steps.postMessage(response?.authBytes);
        });
      });
      user.port.postMessage({ host: connection.host ?? '', port } satisfies LoginRequest, [port]);
    },
  };
}

async function withConnections<T>(
  login: WorkerLogin,
  ask: (connections: LibraryConnections) => Promise<T>,
): Promise<T> {
  const attempts = login.users.length === 0 ? [null] : login.users;
  for (const [index, user] of attempts.entries()) {
    const connections = new LibraryConnections(login.brokers, {
      ...(login.tls !== null && {
        tls: { context: login.tls.context, checkHostName: login.tls.checksHostName },
      }),
      ...(user !== null && { sasl: saslOptions(user) }),
    });
    try {
      return await ask(connections);
    } catch (thrown) {
      if (index === attempts.length - 1 || !isLoginFailure(thrown)) throw thrown;
    } finally {
      await connections.close();
    }
  }
  throw new Error('no login was tried');
}

function isLoginFailure(thrown: unknown): boolean {
  return causesOf(thrown).some(({ code }) => code === 'PLT_KFK_AUTHENTICATION');
}

function translateError(thrown: unknown): QuorateError {
  const causes = causesOf(thrown);
  const own = causes.find((cause) => cause instanceof QuorateError);
  if (own instanceof QuorateError) return own;
  if (isLoginFailure(thrown)) return loginRejected();
  for (const { apiId, message } of causes) if (apiId !== undefined) return new BrokerRejection(apiId, message);
  // The innermost cause is the most specific.
  return notAvailable(causes.at(-1) ?? thrown);
}

interface Cause {
  readonly message: string;
  /** Code of the client library. */
  readonly code?: string;
  /** Kafka's name of the error. */
  readonly apiId?: string;
}

function causesOf(thrown: unknown): readonly Cause[] {
  if (!(thrown instanceof Error)) return [];
  const inner = [...(thrown instanceof AggregateError ? thrown.errors : []), thrown.cause];
  return [thrown, ...inner.flatMap(causesOf)];
}
