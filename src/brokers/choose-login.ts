/** Chooses the listener of a Kafka broker at which to ask it, and the login for that listener. */
import { messageOf, QuorateError } from '../base/error.ts';
import type { NodeConfig } from '../config/config.ts';
import { hostEnvironmentOf } from '../config/host-environment.ts';
import { loadInterBrokerLogin } from '../config/kafka/kafka-broker-login.ts';
import type { KafkaClient } from '../config/kafka/kafka-client.ts';
import { ownLogin } from '../config/node-config.ts';
import type { BrokerRegistration } from '../metadata/brokers.ts';
import type { SecurityProtocol } from '../metadata/records.ts';
import { tlsMaterialInUse } from '../net/tls/tls-source.ts';
import type { BrokerLogin } from './broker-login.ts';

type Broker = Pick<BrokerRegistration, 'brokerId' | 'listeners'>;

/** The certificate and the user of a client. */
export interface Credentials extends KafkaClient {
  /** The name of the listener to use. If left out, it is the first one that accepts these credentials. */
  readonly listener?: string;
  /** Default true. */
  readonly checksHostName?: boolean;
}

export const NO_CREDENTIALS: Credentials = { tls: null, sasl: null };

/**
 * null: the broker has no listener for these credentials. Throws INVALID_ARGUMENT for certificates that cannot be read.
 */
export function loginWith({ brokerId: id, listeners }: Broker, credentials: Credentials): BrokerLogin | null {
  const { tls, sasl, listener: wanted, checksHostName = true } = credentials;
  const transport = tls === null ? 'PLAINTEXT' : 'SSL';
  const protocol: SecurityProtocol = sasl === null ? transport : `SASL_${transport}`;
  const [listener, ...rest] = listeners.filter(
    ({ name, securityProtocol }) => securityProtocol === protocol && name === (wanted ?? name),
  );
  if (listener === undefined) return null;
  const others = sasl === null ? [] : rest.map(({ host, port }) => ({ host, port }));
  return {
    brokers: [{ id, host: listener.host, port: listener.port, ...(others.length === 0 ? {} : { others }) }],
    tls: tls === null ? null : { context: tlsMaterialInUse(tls).context, checksHostName },
    users: sasl === null ? [] : [sasl],
  };
}

/**
 * How a controller logs in to a broker: as the brokers do among each other, if its file says how. Otherwise it uses a
 * listener without a login, or its own certificate and user. Reads the file each time, so that a correction needs no
 * restart. Throws INVALID_ARGUMENT.
 */
export function controllerLogin(
  broker: Broker,
  config: Pick<NodeConfig, 'file' | 'security' | 'overrides' | 'kafkaOriginals'>,
): BrokerLogin {
  let problem = `${config.file} has no credentials for a listener of this broker`;
  try {
    const ofBrokers = loadInterBrokerLogin(config.file, hostEnvironmentOf({ override: config.overrides }));
    const login = ofBrokers === null ? null : loginWith(broker, ofBrokers);
    if (login !== null) return login;
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    problem = messageOf(thrown);
  }
  const own = config.security.listeners.QUORATE;
  const tls = own.protocol === 'plaintext' ? null : own;
  for (const credentials of [NO_CREDENTIALS, { tls, sasl: ownLogin(config) }]) {
    const login = loginWith(broker, credentials);
    if (login !== null) return login;
  }
  throw new QuorateError('INVALID_ARGUMENT', `the controller cannot authenticate: ${problem}`);
}
