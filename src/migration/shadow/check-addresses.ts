/** Finds out at once whether a shadow was pointed at Kafka's controllers, and names the cause if it was not. */
import { QuorateError } from '../../base/error.ts';
import { PeerTimeout } from '../../base/io/peer-timeout.ts';
import { type Address, addressText } from '../../config/address.ts';
import type { ChannelTls } from '../../net/channel/channel-tls.ts';
import { OutgoingConnection } from '../../net/kafka/outgoing-connection.ts';
import { prepareLogin } from '../../net/sasl/prepare-login.ts';
import { failureOf, TLS_FAILED } from '../kafka-link.ts';
import { DESCRIBE_QUORUM } from './kafka-leader.ts';

/** Only brokers serve Produce. */
const PRODUCE = 0;
const CHECK_SECURITY = 'check the address, and security.protocol and the credentials in --command-config';

/**
 * Returns why addresses cannot be used. Throws if none can, or if TLS fails at any: UNREACHABLE,
 * CLUSTER_AUTHORIZATION_FAILED (the login), or INVALID_ARGUMENT (another program).
 */
export async function checkAddresses(
  tls: ChannelTls,
  addresses: readonly Address[],
  timeoutMs: number,
): Promise<readonly string[]> {
  await prepareLogin(tls.user);
  const found = await Promise.all(addresses.map((address) => problemAt(tls, addressText(address), timeoutMs)));
  const problems = found.filter((problem) => problem !== null);
  const messages = problems.map(({ message }) => message);
  if (problems.length < addresses.length && !messages.some((message) => message.includes(TLS_FAILED))) return messages;
  const code = problems.find((problem) => problem.code !== 'UNREACHABLE')?.code ?? 'UNREACHABLE';
  throw new QuorateError(code, messages.join('\n'));
}

/** null: a controller of Kafka's, or a stand-in, answers there. */
async function problemAt(tls: ChannelTls, address: string, timeoutMs: number): Promise<QuorateError | null> {
  const abort = new AbortController();
  const late = new QuorateError('UNREACHABLE', `no response within ${timeoutMs} ms`);
  const timer = new PeerTimeout(timeoutMs, () => abort.abort(late));
  try {
    const connection = await OutgoingConnection.open(tls, address, 'quorate-shadow', abort.signal);
    if (connection.versions.apiKeys.some(({ apiKey }) => apiKey === PRODUCE)) {
      const todo = 'give the address of a listener in controller.listener.names';
      return new QuorateError('INVALID_ARGUMENT', `${address} is the port of a broker, not of a controller: ${todo}`);
    }
    if (connection.program === 'kafka' && tls.user === null)
      return await loginProblem(connection, address, abort.signal);
    if (connection.program !== 'quorate') return null;
    const todo = "it needs no shadow: use its own console, and 'quorate cluster health'";
    return new QuorateError('INVALID_ARGUMENT', `Quorate already runs at ${address}; ${todo}`);
  } catch (thrown) {
    const { failure, message } = failureOf(address, thrown);
    const isLogin = thrown instanceof QuorateError && thrown.code === 'CLUSTER_AUTHORIZATION_FAILED';
    const todo = failure === 'closed' ? "check the address, and that Kafka's controller runs" : CHECK_SECURITY;
    return new QuorateError(isLogin ? thrown.code : 'UNREACHABLE', `${message}; ${todo}`);
  } finally {
    timer.cancel();
    abort.abort();
  }
}

/** A listener with SASL answers ApiVersions before the login, and closes the connection at any other request. */
async function loginProblem(
  connection: OutgoingConnection,
  address: string,
  timedOut: AbortSignal,
): Promise<QuorateError | null> {
  try {
    await connection.request('DescribeQuorum', DESCRIBE_QUORUM);
    return null;
  } catch (thrown) {
    if (timedOut.aborted || connection.isUsable) throw thrown;
    const what = `${address} closes the connection, probably because it requires authentication (SASL)`;
    return new QuorateError('CLUSTER_AUTHORIZATION_FAILED', `${what}: give one with --command-config`);
  }
}
