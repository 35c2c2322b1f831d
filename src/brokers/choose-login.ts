/** Chooses the listener of a Kafka broker at which to ask it, and the login for that listener. */
import { messageOf, QuorateError } from '../base/error.ts';
import { isJavaLogin, type SaslUser } from '../base/sasl.ts';
import type { ProvedUser } from '../base/sasl-login.ts';
import type { NodeConfig } from '../config/config.ts';
import { hostEnvironmentOf } from '../config/host-environment.ts';
import { loadInterBrokerLogin } from '../config/kafka/kafka-broker-login.ts';
import type { KafkaClient } from '../config/kafka/kafka-client.ts';
import { KERBEROS } from '../config/kafka/login-classes.ts';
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

export type LoginConfig = Pick<NodeConfig, 'file' | 'security' | 'overrides' | 'kafkaOriginals'>;

export const GIVE_CREDENTIALS =
  'Give the controllers the credentials that the brokers use among each other, with inter.broker.listener.name: ' +
  'see docs/security.md#how-the-brokers-are-asked';

/** The broker has a listener for the controller's own secret, but is not known to hold it. */
export class SecretWithheld extends QuorateError {
  constructor() {
    const why = 'the controller does not disclose its own credentials to a broker that may not have them';
    super('INVALID_ARGUMENT', `${why}. ${GIVE_CREDENTIALS}`);
  }
}

/**
 * How a controller logs in to a broker: as the brokers do among each other, if its file says how. Otherwise it uses a
 * listener without a login, its own certificate or Kerberos ticket, or the password that this broker has `proved`.
 *
 * A broker with the controller's own password or token could vote. SCRAM does not protect it here: a broker has the
 * stored keys, and with them one exchange reveals the client's key (RFC 5802, section 9).
 *
 * Reads the file each time, so that a correction needs no restart. Throws INVALID_ARGUMENT.
 */
export function controllerLogin(broker: Broker, config: LoginConfig, proved: ProvedUser | null = null): BrokerLogin {
  let problem: string | null = null;
  try {
    const ofBrokers = loadInterBrokerLogin(config.file, hostEnvironmentOf({ override: config.overrides }));
    const login = ofBrokers === null ? null : loginWith(broker, ofBrokers);
    if (login !== null) return login;
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    problem = messageOf(thrown);
  }
  const open = loginWith(broker, NO_CREDENTIALS);
  if (open !== null) return open;
  const own = config.security.listeners.QUORATE;
  const sasl = ownLogin(config);
  const login = loginWith(broker, { tls: own.protocol === 'plaintext' ? null : own, sasl });
  if (login !== null) {
    if (sasl === null || (isJavaLogin(sasl) && sasl.mechanism === KERBEROS)) return login;
    const held = proved && passwordOf(proved, config);
    if (held !== null) return { ...login, users: [held], advice: adviceFor(held) };
    if (problem === null) throw new SecretWithheld();
  }
  problem ??= `${config.file} has no credentials for a listener of this broker`;
  throw new QuorateError('INVALID_ARGUMENT', `the controller cannot authenticate: ${problem}`);
}

/** null: the controller's file does not have it. */
export function passwordOf(
  { name, mechanism }: ProvedUser,
  { security }: Pick<NodeConfig, 'security'>,
): SaslUser | null {
  const { controller = null, users = [] } = security.listeners.QUORATE.sasl ?? {};
  if (controller?.name === name && controller.mechanism === mechanism) return controller;
  const user = mechanism === 'PLAIN' ? users.find((each) => each.name === name) : undefined;
  return user === undefined ? null : { mechanism: 'PLAIN', ...user };
}

function adviceFor({ name }: SaslUser): string {
  return `The controller has authenticated as this broker's own user, ${name}. ${GIVE_CREDENTIALS}`;
}
