/** The thread that asks Kafka's brokers. Each question has its own connections, with the login of the user who asks. */
import type { ConnectionOptions } from 'node:tls';
import { parentPort } from 'node:worker_threads';
import { QuorateError } from '../../base/error.ts';
import { BrokerReader } from '../console/kafka/broker-reader.ts';
import { improveDecompression } from '../console/kafka/decompression.ts';
import { BrokerConnections } from './broker-connections.ts';
import type { Answered, Asked, BrokerLogin, BrokerQuestion } from './broker-questions.ts';
import { ConfigReader } from './config-reader.ts';
import { ReplicaReader } from './replica-reader.ts';

improveDecompression();
parentPort?.on('message', (asked: Asked) => {
  void answered(asked).then((answer) => parentPort?.postMessage(answer));
});

async function answered({ id, login, question, asked }: Asked): Promise<Answered> {
  try {
    return { id, answer: await withConnections(login, (connections) => read(connections, question, asked as never)) };
  } catch (thrown) {
    return { id, failure: failureOf(thrown) };
  }
}

function read(connections: BrokerConnections, question: BrokerQuestion, asked: never): Promise<unknown> {
  if (question === 'configs') return new ConfigReader(connections).configs(asked);
  return question === 'logEnds' || question === 'hostedReplicas'
    ? new ReplicaReader(connections)[question](asked)
    : new BrokerReader(connections)[question](asked);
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
    return { code: rejection.apiId ?? null, message: `the brokers answer: ${rejection.message}` };
  // The innermost cause says most.
  return {
    code: null,
    message: `the brokers could not be asked, or their answer not be read: ${causes.at(-1)?.message ?? String(thrown)}`,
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
