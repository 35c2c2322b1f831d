/** Three nodes with passwords and ACLs, which have a marked secret in every place that can hold one. */
import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { must } from '../../../../src/base/assert.ts';
import { succeeded } from '../../../../src/base/error.ts';
import { AdminClient } from '../../../../src/client/admin-client.ts';
import { registration, topic } from '../../../controller/requests.ts';
import { Program } from '../../../e2e/program.ts';
import { until } from '../../../e2e/until.ts';
import { heartbeatCommand } from '../../../fixtures/records.ts';
import { UndoCluster } from '../kept-topics/undo-cluster.ts';
import { CLUSTER_ID, MigratingCluster, STEP_MS } from '../migrating-cluster.ts';

/** Kafka sends these to nobody. */
export const IN_FILES = 'MARKinFile';
/** Kafka sends these only to a client that may fetch the metadata log. */
export const IN_METADATA = 'MARKinMetadata';
/** The drawn requests of the simulator name these topics too. */
export const [TOPIC, DELETED_TOPIC] = ['pay-cards', 'pay-wages'] as const;

const DESCRIBING = ['Describe', 'DescribeConfigs'];
/** For each kind of user: its operations on the cluster, and those on all topics and groups. */
const RIGHTS = {
  guest: [[], []],
  producer: [[], ['Write', 'Read']],
  viewer: [DESCRIBING, DESCRIBING],
  admin: [[...DESCRIBING, 'Alter', 'AlterConfigs', 'Create'], ['All']],
  node: [[], []],
} as const;
export const SUPER_USER = 'node';
/** null: a client without a login. */
export type User = keyof typeof RIGHTS | null;
export const USERS: readonly User[] = [null, ...(Object.keys(RIGHTS) as User[])];

export const passwordOf = (user: string): string => `${IN_FILES}-password-of-${user}`;
const loginOf = (user: string): string =>
  `org.apache.kafka.common.security.plain.PlainLoginModule required username="${user}" password="${passwordOf(user)}"`;
const PASSWORDS = Object.keys(RIGHTS).map((user) => `user_${user}="${passwordOf(user)}"`);

const LINES = [
  'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,PLAINTEXT:SASL_PLAINTEXT',
  'inter.broker.listener.name=PLAINTEXT',
  ...['sasl.enabled.mechanisms', 'sasl.mechanism.controller.protocol', 'sasl.mechanism.inter.broker.protocol'].map(
    (key) => `${key}=PLAIN`,
  ),
  ...['controller', 'plaintext'].map(
    (name) => `listener.name.${name}.plain.sasl.jaas.config=${loginOf(SUPER_USER)} ${PASSWORDS.join(' ')};`,
  ),
  'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  `super.users=User:${SUPER_USER}`,
  // The frozen broker must stay sick for the whole sweep.
  'quorate.sickBrokers.endAfterMs=3600000',
  `ssl.key.password=${IN_FILES}-key`,
  `delegation.token.secret.key=${IN_FILES}-tokens`,
  `com.example.audit.sink=${IN_FILES}-plug-in`,
  `com.example.audit.url=https://audit:${IN_FILES}-url@localhost/events`,
];

const TOPIC_CONFIGS = [
  { name: 'app.db.password', value: `${IN_METADATA}-topic-password` },
  { name: 'app.source', value: `https://u:${IN_METADATA}-topic-url@db/` },
  { name: 'retention.ms', value: '86400000' },
  // The brokers that take the topic over are in no ISR.
  { name: 'unclean.leader.election.enable', value: 'true' },
];

/** Kafka's handler quotes this URL in its exception, and connects to nothing. */
const FAILING_LINES = [
  'listener.name.plaintext.sasl.enabled.mechanisms=PLAIN,OAUTHBEARER',
  'listener.name.plaintext.oauthbearer.sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="node";',
  'listener.name.plaintext.oauthbearer.sasl.server.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler',
  'listener.name.plaintext.sasl.oauthbearer.expected.audience=kafka',
  'listener.name.plaintext.sasl.oauthbearer.expected.issuer=idp',
  `listener.name.plaintext.sasl.oauthbearer.jwks.endpoint.url=https://svc:${IN_FILES}-exception@127.0.0.1:1/keys`,
];

export class MarkedCluster extends UndoCluster {
  static async format(): Promise<MarkedCluster> {
    const variablesOf = (): NodeJS.ProcessEnv => ({ KAFKA_OPTS: `-Dcom.example.key=${IN_FILES}-option` });
    return new MarkedCluster(await MigratingCluster.format({ quorum: 'static', lines: LINES, variablesOf }));
  }

  /** The arguments with which a command connects as this user. */
  as(user: User): readonly string[] {
    const address = ['--bootstrap-server', this.nodes.controllers];
    if (user === null) return address;
    const file = join(this.nodes.dir, `${user}.properties`);
    writeFileSync(file, `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config=${loginOf(user)};\n`);
    return [...address, '--command-config', file];
  }

  run(line: string): Promise<string> {
    return this.nodes.quorate(...line.split(' '), ...this.as(SUPER_USER));
  }

  connect(user: User, timeoutMs: number): AdminClient {
    const sasl = user === null ? {} : { sasl: { mechanism: 'PLAIN', name: user, password: passwordOf(user) } as const };
    return AdminClient.connect({ bootstrap: this.nodes.controllers.split(','), timeoutMs, ...sasl });
  }

  async startAndPlant(): Promise<void> {
    await this.#createMarkedTopics();
    for (const id of this.nodes.ids) this.nodes.launchQuorate(id);
    await this.untilReady();
    for (const [user, [onCluster, onTopics]] of Object.entries(RIGHTS)) {
      await this.#allow(user, '--cluster', onCluster);
      await this.#allow(user, '--topic * --group *', onTopics);
    }
    const isWhole = async (): Promise<boolean> =>
      (await this.run('topics describe --under-replicated-partitions')).trim() === '';
    await until(isWhole, "Kafka's brokers to take the topics over", STEP_MS);
    await this.run(`topics delete --topic ${DELETED_TOPIC} --yes`);
    const ofPlugin = `com.example.sink=${IN_METADATA}-plug-in,com.example.url=https://u:${IN_METADATA}-url@db/`;
    await this.run(`configs alter --broker-defaults --add-config ${ofPlugin} --yes`);
    const ofListener = `listener.name.other.ssl.key.password=${IN_METADATA}-key`;
    await this.run(`configs alter --broker 1 --add-config ${ofPlugin},${ofListener} --yes`);
  }

  /** Broker 3 is sick, and both a move and a restart wait for it. */
  async beginIncident(): Promise<void> {
    const { nodes } = this;
    await this.run('topics create --topic log-web --replica-assignment 3:1:2,1:2:3 --config min.insync.replicas=2');
    const started = must(nodes.log(3).match(/.*"kafka-broker-started".*/), 'the broker has started')[0];
    process.kill(JSON.parse(started).pid, 'SIGSTOP');
    await until(() => nodes.ids.some((id) => nodes.log(id).includes('"broker-sick"')), 'a sick broker', STEP_MS);
  }

  /** Node 3 starts again, and its broker fails with an exception that quotes a secret. */
  async breakBroker(): Promise<void> {
    await this.nodes.stop(3, 'SIGKILL');
    appendFileSync(this.nodes.file(3), `${FAILING_LINES.join('\n')}\n`);
    const before = this.nodes.log(3).length;
    this.nodes.launchQuorate(3);
    await until(() => this.nodes.log(3).includes('"kafka-broker-ended"', before), 'the broker to fail', STEP_MS);
  }

  /** With Kafka's brokers, no new config of a topic can hold a secret. So the topics begin on native brokers. */
  async #createMarkedTopics(): Promise<void> {
    const { nodes } = this;
    const controllers = nodes.ids.map((id) => Program.quorate(['controller', nodes.file(id)]));
    const admin = this.connect(SUPER_USER, STEP_MS);
    try {
      for (const controller of controllers) await controller.prints(/controller-started/, STEP_MS);
      for (const brokerId of [1, 2]) {
        const port = Number(nodes.address(brokerId, 'broker').split(':')[1]);
        const listeners = [{ name: 'PLAINTEXT', host: '127.0.0.1', port, securityProtocol: 'SASL_PLAINTEXT' } as const];
        const { brokerEpoch } = await admin.execute(registration(brokerId, { clusterId: CLUSTER_ID, listeners }));
        await admin.execute(heartbeatCommand({ brokerId, brokerEpoch, metadataEndOffset: brokerEpoch + 1 }));
      }
      const fields = { assignments: [{ partition: 0, replicas: [1, 2] }], configs: TOPIC_CONFIGS };
      const topics = [TOPIC, DELETED_TOPIC].map((name) => topic(name, fields));
      const created = await admin.execute({ kind: 'CreateTopics', topics, validateOnly: false });
      for (const { result } of created.topics) succeeded(result);
      for (const brokerId of [1, 2]) await admin.execute({ kind: 'UnregisterBroker', brokerId });
    } finally {
      await admin.close();
      for (const controller of controllers) controller.signal('SIGTERM');
      await Promise.all(controllers.map(({ ended }) => ended));
    }
  }

  async #allow(user: string, resources: string, operations: readonly string[]): Promise<void> {
    const flags = operations.map((operation) => ` --operation ${operation}`).join('');
    // A group has no operation Write.
    const on = operations.includes('Write') ? '--topic *' : resources;
    if (flags !== '') await this.run(`acls add --allow-principal User:${user} ${on}${flags}`);
  }
}
