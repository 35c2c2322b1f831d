/** The thread that asks Kafka's brokers. Each request has its own connections, with the login of the user who asks. */
import type { ConnectionOptions } from 'node:tls';
import { parentPort } from 'node:worker_threads';
import { QuorateError } from '../base/error.ts';
import { BrokerConnections } from './broker-connections.ts';
import type { BrokerLogin, BrokerQuery, WorkerRequest, WorkerResult } from './broker-queries.ts';
import { ConfigReader } from './config-reader.ts';
import { BrokerReader } from './console/broker-reader.ts';
import { improveDecompression } from './console/decompression.ts';
import { ReplicaReader } from './replica-reader.ts';
import { SizeReader } from './size-reader.ts';

improveDecompression();
parentPort?.on('message', (request: WorkerRequest) => {
  void execute(request).then((result) => parentPort?.postMessage(result));
});

async function execute({ id, login, query, args }: WorkerRequest): Promise<WorkerResult> {
  try {
    return { id, result: await withConnections(login, (connections) => read(connections, query, args as never)) };
  } catch (thrown) {
    return { id, failure: failureOf(thrown) };
  }
}

function read(connections: BrokerConnections, query: BrokerQuery, args: never): Promise<unknown> {
  if (query === 'configs') return new ConfigReader(connections).configs(args);
  if (query === 'replicaSizes' || query === 'disks' || query === 'diskReports')
    return new SizeReader(connections)[query](args);
  return query === 'logEnds' || query === 'hostedReplicas'
    ? new ReplicaReader(connections)[query](args)
    : new BrokerReader(connections)[query](args);
}

function tlsOptions({ context, checksHostName }: NonNullable<BrokerLogin['tls']>): ConnectionOptions {
  return checksHostName ? context : { ...context, checkServerIdentity: () => undefined };
}

async function withConnections<T>(login: BrokerLogin, ask: (connections: BrokerConnections) => Promise<T>): Promise<T> {
  const attempts = login.users.length === 0 ? [null] : login.users;
  for (const [index, user] of attempts.entries()) {
    const connections = new BrokerConnections(login.brokers, {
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

function failureOf(thrown: unknown): { readonly code: string | null; readonly message: string } {
  const causes = causesOf(thrown);
  const own = causes.find((cause) => cause instanceof QuorateError);
  if (own instanceof QuorateError) return { code: own.code, message: own.message };
  if (isLoginFailure(thrown)) return { code: 'SASL_AUTHENTICATION_FAILED', message: 'the brokers reject the login' };
  const rejection = causes.find(({ apiId }) => apiId !== undefined);
  if (rejection !== undefined)
    return { code: rejection.apiId ?? null, message: `the brokers respond: ${rejection.message}` };
  // The innermost cause is the most specific.
  return {
    code: null,
    message: `the request to the brokers failed: ${causes.at(-1)?.message ?? String(thrown)}`,
  };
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
