/** One of the two nodes that are compared, with the topics that the requests name, on brokers without processes. */
import { expect, onTestFinished } from 'vitest';
import { must } from '../../../../../src/base/assert.ts';
import { randomUuid, type Uuid } from '../../../../../src/base/uuid.ts';
import {
  ACL_OPERATIONS,
  ACL_PATTERN_TYPES,
  ACL_PERMISSION_TYPES,
  ACL_RESOURCE_TYPES,
  type Acl,
} from '../../../../../src/metadata/security/security-records.ts';
import { ChannelTls } from '../../../../../src/net/channel/channel-tls.ts';
import { OutgoingConnection } from '../../../../../src/net/kafka/outgoing-connection.ts';
import { freePorts } from '../../../../e2e/cluster.ts';
import { until } from '../../../../e2e/until.ts';
import { CLUSTER_ID, MigratingCluster, RARE_SNAPSHOTS } from '../../migrating-cluster.ts';
import { destroyAfterTest } from '../../migration-fixture.ts';
import { Dice } from '../../random-log/write/dice.ts';
import { ALL_ACLS, BY_ID, DOOMED, MOVING, NOBODY, TOPICS } from '../requests.ts';
import { asKafkaClient, LOGIN_LINES, loginOf } from '../staff.ts';
import { BROKER_IDS, type TopicIds } from './own-requests.ts';

export const EXISTING_TOPICS: readonly string[] = [...TOPICS, ...DOOMED, BY_ID, MOVING];
const LINES = [
  ...LOGIN_LINES,
  RARE_SNAPSHOTS,
  'super.users=User:node',
  'delegation.token.secret.key=secret',
  // The scripted brokers send one heartbeat.
  'broker.session.timeout.ms=3600000',
];

export class ComparedNode {
  readonly program: 'Kafka' | 'Quorate';
  readonly controller: string;
  /** Where the requests go that only brokers serve in Kafka. */
  readonly broker: string;
  readonly http: string;
  readonly #admin: OutgoingConnection;
  readonly #ids = new Map<string, Uuid>();

  /** One JVM with a controller and a broker. */
  static async ofKafka(lines: readonly string[]): Promise<ComparedNode> {
    const cluster = await MigratingCluster.start({ voters: 1, quorum: 'static', lines: [...LINES, ...lines] });
    destroyAfterTest(cluster);
    return ComparedNode.#prepare(cluster, cluster.brokers);
  }

  static async ofQuorate(lines: readonly string[]): Promise<ComparedNode> {
    const shape = { voters: 1, separateBrokers: 0, quorum: 'static', lines: [...LINES, ...lines] } as const;
    const cluster = await MigratingCluster.format(shape);
    destroyAfterTest(cluster);
    cluster.launchQuorate(1);
    const events = ['"active-controller"', '"controller-started"'];
    await until(() => events.every((event) => cluster.log(1).includes(event)), 'the controller');
    await cluster.quorate('features', 'upgrade', '--release-version', '4.4', '-c', cluster.file(1));
    return ComparedNode.#prepare(cluster, cluster.controllers);
  }

  static async #prepare(cluster: MigratingCluster, broker: string): Promise<ComparedNode> {
    const end = new AbortController();
    onTestFinished(() => end.abort());
    const channel = new ChannelTls(null, loginOf('node'));
    const admin = await OutgoingConnection.open(channel, cluster.controllers, 'test', end.signal);
    const node = new ComparedNode(cluster, broker, admin);
    for (const id of BROKER_IDS) await node.#addBroker(id);
    await node.restoreTopics();
    const topics = [{ name: MOVING, partitions: [{ partitionIndex: 0, replicas: [BROKER_IDS[1]] }] }];
    const { responses } = await admin.request('AlterPartitionReassignments', { topics });
    expect(responses).toMatchObject([{ partitions: [{ errorCode: 0 }] }]);
    await node.untilTopicsAreKnown();
    return node;
  }

  private constructor(cluster: MigratingCluster, broker: string, admin: OutgoingConnection) {
    this.program = broker === cluster.controllers ? 'Quorate' : 'Kafka';
    this.controller = cluster.controllers;
    this.broker = broker;
    this.http = cluster.address(1, 'http');
    this.#admin = admin;
  }

  get topicIds(): TopicIds {
    return { doomed: this.idOf(BY_ID), payroll: this.idOf('payroll') };
  }

  get servedApiKeys(): readonly number[] {
    return this.#admin.versions.apiKeys.map(({ apiKey }) => apiKey);
  }

  idOf(topic: string): Uuid {
    return must(this.#ids.get(topic), `${topic} was not created`);
  }

  /** Creates the topics that are missing, and returns their names. */
  async restoreTopics(): Promise<readonly string[]> {
    const assignments = [{ partitionIndex: 0, brokerIds: [BROKER_IDS[0]] }];
    const configs = [{ name: 'retention.ms', value: '86400000' }];
    const shape = { numPartitions: -1, replicationFactor: -1, assignments, configs };
    const { topics } = await this.#admin.request('CreateTopics', {
      topics: EXISTING_TOPICS.map((name) => ({ name, ...shape })),
    });
    const created = topics.filter(({ errorCode }) => errorCode !== 36);
    expect(created.filter(({ errorCode }) => errorCode !== 0)).toEqual([]);
    for (const { name, topicId } of created) this.#ids.set(name, topicId);
    return created.map(({ name }) => name);
  }

  /** Kafka's broker learns of a new topic a little later than its controller. */
  untilTopicsAreKnown(): Promise<void> {
    return asKafkaClient('node', this.broker, (connection) =>
      until(async () => {
        const { topics } = await connection.request('Metadata', { topics: null });
        return [...this.#ids.values()].every((id) => topics.some(({ topicId }) => topicId === id));
      }, 'the topics at the broker'),
    );
  }

  /** Replaces all ACLs, and waits until the controller and the broker apply them. */
  async setAcls(acls: readonly Acl[]): Promise<void> {
    const { filterResults } = await this.#admin.request('DeleteAcls', { filters: [ALL_ACLS] });
    expect(filterResults).toMatchObject([{ errorCode: 0 }]);
    await this.#untilAcls(0);
    const creations = acls.map((acl) => ({
      ...acl,
      resourceType: ACL_RESOURCE_TYPES[acl.resourceType],
      resourcePatternType: ACL_PATTERN_TYPES[acl.patternType],
      operation: ACL_OPERATIONS[acl.operation],
      permissionType: ACL_PERMISSION_TYPES[acl.permissionType],
    }));
    const { results } = await this.#admin.request('CreateAcls', { creations });
    expect(results.filter(({ errorCode }) => errorCode !== 0)).toEqual([]);
    await this.#untilAcls(acls.length);
  }

  async #untilAcls(count: number): Promise<void> {
    for (const address of new Set([this.controller, this.broker]))
      await asKafkaClient('node', address, (connection) =>
        until(async () => {
          const { resources } = await connection.request('DescribeAcls', ALL_ACLS);
          return resources.flatMap(({ acls }) => acls).filter(({ principal }) => principal !== NOBODY).length === count;
        }, `${count} ACLs at ${address}`),
      );
  }

  async #addBroker(brokerId: number): Promise<void> {
    const id = randomUuid(new Dice(brokerId));
    const features = this.#admin.versions.supportedFeatures.map(({ name }) => ({
      name,
      minSupportedVersion: 0,
      maxSupportedVersion: 100,
    }));
    const [port = 0] = await freePorts(1);
    const listeners = [{ name: 'PLAINTEXT', host: '127.0.0.1', port, securityProtocol: 2 }];
    const broker = {
      brokerId,
      clusterId: CLUSTER_ID,
      incarnationId: id,
      listeners,
      features,
      rack: null,
      logDirs: [id],
    };
    const { brokerEpoch, errorCode } = await this.#admin.request('BrokerRegistration', broker);
    expect(errorCode).toBe(0);
    const beat = { brokerId, brokerEpoch, currentMetadataOffset: brokerEpoch, wantFence: false, wantShutDown: false };
    await until(async () => !(await this.#admin.request('BrokerHeartbeat', beat)).isFenced, `broker ${brokerId}`);
  }
}
