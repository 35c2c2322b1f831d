/**
 * Chooses how the console connects to Kafka's brokers for its user: with the name and password that the user gave to
 * the console. For a user with a certificate it has the node's login, which `user-rights.ts` limits. Without a login,
 * it connects only to brokers that ask no client for a password or a certificate.
 */
import { QuorateError } from '../../../base/error.ts';
import type { SaslMechanism } from '../../../base/sasl.ts';
import type { BrokerLogin } from '../../../brokers/broker-login.ts';
import { controllerLogin } from '../../../brokers/choose-login.ts';
import { whyClosed } from '../../../brokers/probe/closed-listener.ts';
import type { NodeConfig } from '../../../config/config.ts';
import type { BrokerRegistration } from '../../../metadata/brokers.ts';
import type { TlsContext } from '../../../net/tls/tls-context.ts';
import { readTlsFiles } from '../../../net/tls/tls-files.ts';
import type { HttpRequest } from '../../http/http-route.ts';

const WITH_PASSWORDS = ['SASL_SSL', 'SASL_PLAINTEXT'];
const OPEN = ['PLAINTEXT', 'SSL'];
/** With SCRAM, the password itself is not sent. */
const SCRAM: readonly SaslMechanism[] = ['SCRAM-SHA-512', 'SCRAM-SHA-256'];

/** Throws BROKER_NOT_AVAILABLE, CLUSTER_AUTHORIZATION_FAILED and INVALID_ARGUMENT. */
export async function brokerLogin(
  login: HttpRequest['login'],
  brokers: readonly BrokerRegistration[],
  config: NodeConfig,
): Promise<BrokerLogin> {
  const active = brokers.filter(({ fenced }) => !fenced);
  const [first] = active;
  if (first === undefined)
    throw new QuorateError('BROKER_NOT_AVAILABLE', 'no broker is active: start one (see the Brokers page)');
  const listeners = active.flatMap(({ brokerId: id, listeners: own }) => own.map((listener) => ({ ...listener, id })));
  const addressesOf = (listener: string | undefined): BrokerLogin['brokers'] =>
    listeners.filter(({ name }) => name === listener).map(({ id, host, port }) => ({ id, host, port }));
  if (login !== null && 'certificateOf' in login) {
    const own = controllerLogin(first, config);
    const [at] = own.brokers;
    const used = first.listeners.find(({ host, port }) => host === at?.host && port === at.port);
    return { ...own, brokers: addressesOf(used?.name) };
  }
  const firstOf = (protocols: readonly string[]): (typeof listeners)[number] | undefined =>
    protocols.map((one) => listeners.find(({ securityProtocol }) => securityProtocol === one)).find(Boolean);
  // Brokers that authenticate their clients may have an open listener for each other, which is not for clients.
  const closed = login === null ? await whyClosed(active) : null;
  if (closed !== null) {
    const todo =
      'protect the console with passwords or certificates, by the protocol of the controller listener in ' +
      'listener.security.protocol.map';
    throw new QuorateError('CLUSTER_AUTHORIZATION_FAILED', `${closed}, and the console has no credentials: ${todo}`);
  }
  const chosen = firstOf(login === null ? OPEN : WITH_PASSWORDS);
  if (chosen === undefined) {
    const why = 'the brokers have no listener that accepts passwords (SASL_SSL or SASL_PLAINTEXT)';
    throw new QuorateError('CLUSTER_AUTHORIZATION_FAILED', why);
  }
  const isEncrypted = chosen.securityProtocol.endsWith('SSL');
  const mechanisms: readonly SaslMechanism[] = isEncrypted ? [...SCRAM, 'PLAIN'] : SCRAM;
  return {
    brokers: addressesOf(chosen.name),
    tls: isEncrypted
      ? { context: authorities(config), checksHostName: config.security.listeners.QUORATE.checkHostName }
      : null,
    users: login === null ? [] : mechanisms.map((mechanism) => ({ ...login, mechanism })),
  };
}

/** The certificate authorities that this controller trusts. They must have issued the brokers' certificates, too. */
function authorities({ security }: NodeConfig): TlsContext {
  const { caFile, java } = security.listeners.QUORATE;
  return readTlsFiles({ certificateFile: null, keyFile: null, keyPassword: null, caFile, java }, Date.now()).context;
}
