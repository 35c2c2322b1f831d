/**
 * Certificates and settings like those of Strimzi for Kafka's controllers, with addresses of this machine. They have
 * three forms: PKCS12 stores, PEM files that a provider reads, and PEM text in the file itself.
 */
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import forge from 'node-forge';
import type { Authority, CertificateAndKey } from '../../../src/net/tls/authority.ts';
import { madeElsewhere, newAuthority, TestCertificates } from '../../net/tls/test-certificates.ts';

const LISTENER = 'CONTROLPLANE-9090';
const PREFIX = `listener.name.${LISTENER.toLowerCase()}.`;
const PASSWORD = 'changeit';
const SUBJECT = [
  { name: 'organizationName', value: 'io.strimzi' },
  { name: 'commonName', value: 'my-cluster-kafka' },
];

export class StrimziFiles {
  readonly #certificates: TestCertificates;

  static async create(): Promise<StrimziFiles> {
    const certificates = await TestCertificates.create();
    const authority = await newAuthority('cluster-ca');
    certificates.write('ca.crt', authority.own.certificate);
    const own = await madeElsewhere(authority, SUBJECT);
    certificates.put('kafka', own);
    writeFileSync(certificates.path('cluster.keystore.p12'), keyStore(own, authority));
    const store = ['-keystore', certificates.path('cluster.truststore.p12'), '-storetype', 'PKCS12'];
    const what = ['-importcert', '-noprompt', '-alias', 'ca', '-file', certificates.path('ca.crt')];
    await promisify(execFile)('keytool', [...what, ...store, '-storepass', PASSWORD]);
    const files = new StrimziFiles(certificates);
    certificates.write('client.properties', ['security.protocol=SSL', ...files.#stores('')].join('\n'));
    return files;
  }

  private constructor(certificates: TestCertificates) {
    this.#certificates = certificates;
  }

  /** The configuration file of a client that may do everything. */
  get commandConfig(): string {
    return this.#certificates.path('client.properties');
  }

  controller(id: number, port: number): readonly string[] {
    return [
      `controller.listener.names=${LISTENER}`,
      `listeners=${LISTENER}://0.0.0.0:${port}`,
      `advertised.listeners=${LISTENER}://127.0.0.1:${port}`,
      `listener.security.protocol.map=${LISTENER}:SSL,REPLICATION-9091:SSL`,
      'inter.broker.listener.name=REPLICATION-9091',
      `${PREFIX}ssl.client.auth=required`,
      'sasl.enabled.mechanisms=',
      'ssl.endpoint.identification.algorithm=HTTPS',
      ...AUTHORIZER,
      ...([this.#stores(PREFIX), this.#byProvider(), this.#asText()][id - 1] ?? []),
    ];
  }

  broker(): readonly string[] {
    return [
      `controller.listener.names=${LISTENER}`,
      `listener.security.protocol.map=${LISTENER}:SSL,PLAINTEXT:PLAINTEXT`,
      ...this.#stores(PREFIX),
      ...AUTHORIZER,
      'offsets.topic.replication.factor=1',
      'transaction.state.log.replication.factor=1',
    ];
  }

  remove(): void {
    this.#certificates.remove();
  }

  #stores(prefix: string): readonly string[] {
    return ['keystore', 'truststore'].flatMap((which) => [
      `${prefix}ssl.${which}.location=${this.#certificates.path(`cluster.${which}.p12`)}`,
      `${prefix}ssl.${which}.password=${PASSWORD}`,
      `${prefix}ssl.${which}.type=PKCS12`,
    ]);
  }

  #byProvider(): readonly string[] {
    const from = (name: string): string => `\${strimzidir:${this.#certificates.dir}:${name}}`;
    return [
      ...pemStores(from),
      'config.providers=strimzidir',
      'config.providers.strimzidir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider',
    ];
  }

  #asText(): readonly string[] {
    return pemStores((name) => readFileSync(this.#certificates.path(name), 'utf8').trim().replaceAll('\n', '\\n'));
  }
}

const AUTHORIZER = [
  'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users=User:CN=my-cluster-kafka,O=io.strimzi;User:CN=my-cluster-entity-topic-operator,O=io.strimzi',
];

function pemStores(valueFrom: (file: string) => string): readonly string[] {
  return [
    `${PREFIX}ssl.keystore.certificate.chain=${valueFrom('kafka.crt')}`,
    `${PREFIX}ssl.keystore.key=${valueFrom('kafka.key')}`,
    `${PREFIX}ssl.keystore.type=PEM`,
    `${PREFIX}ssl.truststore.certificates=${valueFrom('ca.crt')}`,
    `${PREFIX}ssl.truststore.type=PEM`,
  ];
}

function keyStore({ certificate, key }: CertificateAndKey, { own }: Authority): Buffer {
  const chain = [certificate, own.certificate].map((pem) => forge.pki.certificateFromPem(pem));
  const store = forge.pkcs12.toPkcs12Asn1(forge.pki.privateKeyFromPem(key), chain, PASSWORD, { algorithm: '3des' });
  return Buffer.from(forge.asn1.toDer(store).getBytes(), 'binary');
}
