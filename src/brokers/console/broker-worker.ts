/** Runs in the console's thread. Each query has its own connections, with the login of the user who asks. */

import type { ConnectionOptions } from 'node:tls';
import { parentPort } from 'node:worker_threads';
import { QuorateError } from '../../base/error.ts';
import { checkHost } from '../../net/tls/host-check.ts';
import { BrokerRejection, loginRejected, notAvailable } from '../broker-errors.ts';
import type { BrokerLogin } from '../broker-login.ts';
import { BrokerReader } from './broker-reader.ts';
import { improveDecompression } from './decompression.ts';
import { LibraryConnections } from './library-connections.ts';
import type { WorkerRequest, WorkerResult } from './thread-messages.ts';

improveDecompression();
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
  }
}

function tlsOptions({ context, checksHostName }: NonNullable<BrokerLogin['tls']>): ConnectionOptions {
  return { ...context, checkServerIdentity: checksHostName ? checkHost : () => undefined };
}

async function withConnections<T>(
  login: BrokerLogin,
  ask: (connections: LibraryConnections) => Promise<T>,
): Promise<T> {
  const attempts = login.users.length === 0 ? [null] : login.users;
  for (const [index, user] of attempts.entries()) {
    const connections = new LibraryConnections(login.brokers, {
      ...(login.tls !== null && { tls: tlsOptions(login.tls) }),
      ...(user !== null && { sasl: { mechanism: user.mechanism, username: user.name, password: user.password } }),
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
