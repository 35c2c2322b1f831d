/** SASL over TLS for the controllers' listener or for all, with a JKS store and Kafka's standard authorizer. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';

const run = promisify(execFile);
const PLAIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
/** `node` may do everything. `reader` has no rights until a test grants them. */
const USERS = ['node', 'reader'] as const;
export type ListenerUser = (typeof USERS)[number];

export class SecuredListener {
  readonly #store: string;
  readonly #trust: string;
  readonly #certificate: string;

  /** Creates one certificate for all nodes in `dir`. It is valid for these IP addresses. */
  static async create(dir: string, addresses: readonly string[] = ['127.0.0.1']): Promise<SecuredListener> {
    const [store, trust, certificate] = [join(dir, 'node.jks'), join(dir, 'trust.jks'), join(dir, 'node.crt')];
    const keytool = (file: string, ...args: readonly string[]): Promise<unknown> =>
      run('keytool', [...args, '-keystore', file, '-storetype', 'JKS', '-storepass', 'store-secret', '-alias', 'node']);
    const subject = ['-dname', 'CN=node', '-ext', `san=${addresses.map((address) => `ip:${address}`).join()}`];
    await keytool(store, '-genkeypair', '-keyalg', 'RSA', '-keypass', 'store-secret', ...subject);
    await keytool(store, '-exportcert', '-rfc', '-file', certificate);
    await keytool(trust, '-importcert', '-noprompt', '-file', certificate);
    return new SecuredListener(store, trust, certificate);
  }

  private constructor(store: string, trust: string, certificate: string) {
    this.#certificate = certificate;
    this.#store = store;
    this.#trust = trust;
  }

  /** Lines for the file of a node. The brokers' own listeners stay open to everybody. */
  get nodeLines(): readonly string[] {
    return ['listener.security.protocol.map=CONTROLLER:SASL_SSL,PLAINTEXT:PLAINTEXT', ...this.#linesOf(['CONTROLLER'])];
  }

  /** Lines for the file of a node that has these listeners, and secures all of them. */
  linesForAll(listeners: readonly string[]): readonly string[] {
    return [
      `listener.security.protocol.map=${listeners.map((name) => `${name}:SASL_SSL`).join()}`,
      'sasl.mechanism.inter.broker.protocol=PLAIN',
      ...this.#linesOf(listeners),
    ];
  }

  #linesOf(listeners: readonly string[]): readonly string[] {
    const passwords = USERS.map((user) => `user_${user}="${user}-secret"`).join(' ');
    const login = `${loginOf('node')} ${passwords};`;
    return [
      'sasl.enabled.mechanisms=PLAIN',
      'sasl.mechanism.controller.protocol=PLAIN',
      ...listeners.map((name) => `listener.name.${name.toLowerCase()}.plain.sasl.jaas.config=${login}`),
      `ssl.keystore.location=${this.#store}`,
      'ssl.keystore.password=store-secret',
      ...this.#trustLines,
      'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
      'super.users=User:node;User:ANONYMOUS',
    ];
  }

  /** Lines for Kafka's --command-config. */
  clientLines(user: ListenerUser): readonly string[] {
    const login = `sasl.jaas.config=${loginOf(user)};`;
    return ['security.protocol=SASL_SSL', 'sasl.mechanism=PLAIN', login, ...this.#trustLines];
  }

  /** The same for librdkafka. */
  librdkafkaLines(user: ListenerUser): readonly string[] {
    const login = [`sasl.username=${user}`, `sasl.password=${user}-secret`];
    return ['security.protocol=SASL_SSL', 'sasl.mechanism=PLAIN', ...login, `ssl.ca.location=${this.#certificate}`];
  }

  get #trustLines(): readonly string[] {
    return [`ssl.truststore.location=${this.#trust}`, 'ssl.truststore.password=store-secret'];
  }
}

function loginOf(user: ListenerUser): string {
  return `${PLAIN} username="${user}" password="${user}-secret"`;
}
