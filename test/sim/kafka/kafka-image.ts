/**
 * Builds the metadata image of a Kafka broker from Kafka's records. Kafka's rules are implemented here a second time,
 * so that the product is not checked with its own code. The result has the same form as the description of the native
 * state.
 *
 * A broker does not discard the records of an aborted transaction: every record that it receives has an effect.
 */
import type { Uuid } from '../../../src/base/uuid.ts';
import type { BrokerRegistration } from '../../../src/metadata/brokers.ts';
import type { PartitionView } from '../../../src/metadata/image-readers.ts';
import { CONFIG_RESOURCE_TYPES, SECURITY_PROTOCOLS } from '../../../src/metadata/records.ts';
import type { StoredAcl } from '../../../src/metadata/security/acls.ts';
import {
  ACL_OPERATIONS,
  ACL_PATTERN_TYPES,
  ACL_PERMISSION_TYPES,
  ACL_RESOURCE_TYPES,
  type DelegationToken,
} from '../../../src/metadata/security/security-records.ts';
import type { KafkaRecord, RecordName } from '../../../src/net/kafka/wire/records.ts';
import type { StateDescription } from '../../metadata/describe-state.ts';
import { die } from './broker-death.ts';
import { KafkaUsers } from './kafka-users.ts';

type Fields<N extends RecordName> = Extract<KafkaRecord, { readonly name: N }>['fields'];
type Registration = Omit<BrokerRegistration, 'registrationOffset'>;

interface KafkaTopic {
  readonly id: Uuid;
  readonly name: string;
  readonly partitions: Map<number, PartitionView>;
}

const NO_LEADER_CHANGE = -2;

export class KafkaImage {
  readonly #features = new Map<string, number>();
  readonly #brokers = new Map<number, Registration>();
  readonly #topics = new Map<Uuid, KafkaTopic>();
  /** By "<type> <name>" of the resource. */
  readonly #configs = new Map<string, Map<string, string>>();
  readonly #acls = new Map<Uuid, StoredAcl>();
  readonly #users = new KafkaUsers();
  readonly #tokens = new Map<string, DelegationToken>();
  #nextProducerId: number | null = null;
  #isInTransaction = false;

  /** While a transaction is incomplete, a broker shows none of its changes. */
  get isInTransaction(): boolean {
    return this.#isInTransaction;
  }

  get brokerIds(): readonly number[] {
    return [...this.#brokers.keys()];
  }

  apply(record: KafkaRecord): void {
    switch (record.name) {
      case 'FeatureLevelRecord': {
        const { name, featureLevel } = record.fields;
        if (featureLevel === 0) this.#features.delete(name);
        else this.#features.set(name, featureLevel);
        return;
      }
      case 'RegisterBrokerRecord':
        this.#brokers.set(record.fields.brokerId, registrationOf(record.fields));
        return;
      case 'BrokerRegistrationChangeRecord':
        this.#changeRegistration(record.fields);
        return;
      case 'UnregisterBrokerRecord':
        this.#registered(record.fields.brokerId, record.fields.brokerEpoch);
        this.#brokers.delete(record.fields.brokerId);
        return;
      case 'TopicRecord': {
        const { topicId: id, name } = record.fields;
        this.#topics.set(id, { id, name, partitions: new Map() });
        return;
      }
      case 'RemoveTopicRecord': {
        const { id, name } = this.#topic(record.fields.topicId);
        this.#topics.delete(id);
        this.#configs.delete(`TOPIC ${name}`);
        return;
      }
      case 'PartitionRecord': {
        const { partitionId, topicId } = record.fields;
        this.#topic(topicId).partitions.set(partitionId, partitionOf(record.fields));
        return;
      }
      case 'PartitionChangeRecord':
        this.#changePartition(record.fields);
        return;
      case 'ConfigRecord':
        this.#configure(record.fields);
        return;
      case 'ProducerIdsRecord':
        this.#nextProducerId = record.fields.nextProducerId;
        return;
      case 'AccessControlEntryRecord': {
        const { id } = record.fields;
        if (this.#acls.has(id)) die(`the ACL ${id} is there already`);
        this.#acls.set(id, aclOf(record.fields));
        return;
      }
      case 'RemoveAccessControlEntryRecord':
        if (!this.#acls.delete(record.fields.id)) die(`there is no ACL ${record.fields.id}`);
        return;
      case 'ClientQuotaRecord':
        this.#users.limit(record.fields);
        return;
      case 'UserScramCredentialRecord':
        this.#users.give(record.fields);
        return;
      case 'RemoveUserScramCredentialRecord':
        this.#users.take(record.fields);
        return;
      case 'DelegationTokenRecord': {
        const { tokenId, owner, requester, renewers, issueTimestamp, expirationTimestamp, maxTimestamp } =
          record.fields;
        const times = { issueTimestampMs: issueTimestamp, expiryTimestampMs: expirationTimestamp };
        const token = { tokenId, owner, requester, renewers, ...times, maxTimestampMs: maxTimestamp };
        this.#tokens.set(tokenId, token);
        return;
      }
      case 'RemoveDelegationTokenRecord':
        if (!this.#tokens.delete(record.fields.tokenId)) die(`there is no token ${record.fields.tokenId}`);
        return;
      case 'BeginTransactionRecord':
        if (this.#isInTransaction) die('a transaction begins within another');
        this.#isInTransaction = true;
        return;
      case 'EndTransactionRecord':
      case 'AbortTransactionRecord':
        if (!this.#isInTransaction) die('a transaction ends that has not begun');
        this.#isInTransaction = false;
        return;
      case 'NoOpRecord':
        return;
      default:
        die(`nobody here writes a ${record.name}`);
    }
  }

  /** In the form of `describeState`, for the native state. */
  describe(): StateDescription {
    const configs = [...this.#configs].map(([resource, values]) => [resource, sorted(values)] as const);
    return {
      features: sorted(this.#features),
      brokers: [...this.#brokers.values()].sort((a, b) => a.brokerId - b.brokerId),
      topics: [...this.#topics.values()]
        .sort((a, b) => (a.id < b.id ? -1 : 1))
        .map(({ id, name, partitions }) => ({
          id,
          name,
          partitions: [...partitions.values()].sort((a, b) => a.partition - b.partition),
        })),
      configs: sorted(new Map(configs)),
      nextProducerId: this.#nextProducerId,
      ...this.#users.describe(),
      ...(this.#tokens.size === 0
        ? {}
        : { tokens: [...this.#tokens.values()].sort((a, b) => (a.tokenId < b.tokenId ? -1 : 1)) }),
      ...(this.#acls.size === 0 ? {} : { acls: [...this.#acls.values()].sort((a, b) => (a.id < b.id ? -1 : 1)) }),
    };
  }

  #registered(brokerId: number, brokerEpoch: number): Registration {
    const registration = this.#brokers.get(brokerId);
    if (registration?.brokerEpoch !== brokerEpoch)
      die(`broker ${brokerId} is not registered with epoch ${brokerEpoch}`);
    return registration;
  }

  #changeRegistration(change: Fields<'BrokerRegistrationChangeRecord'>): void {
    const before = this.#registered(change.brokerId, change.brokerEpoch);
    this.#brokers.set(change.brokerId, {
      ...before,
      fenced: change.fenced === 0 ? before.fenced : change.fenced > 0,
      inControlledShutdown: change.inControlledShutdown === 0 ? before.inControlledShutdown : true,
      logDirs: change.logDirs.length === 0 ? before.logDirs : change.logDirs,
      cordonedLogDirs: change.cordonedLogDirs ?? before.cordonedLogDirs,
    });
  }

  #topic(id: Uuid): KafkaTopic {
    return this.#topics.get(id) ?? die(`there is no topic with the id ${id}`);
  }

  #changePartition(change: Fields<'PartitionChangeRecord'>): void {
    const { partitions, name } = this.#topic(change.topicId);
    const before = partitions.get(change.partitionId) ?? die(`${name} has no partition ${change.partitionId}`);
    const hasLeader = change.leader !== NO_LEADER_CHANGE;
    const after: PartitionView = {
      partition: before.partition,
      replicas: change.replicas ?? before.replicas,
      isr: change.isr ?? before.isr,
      leader: hasLeader ? change.leader : before.leader,
      leaderEpoch: before.leaderEpoch + (hasLeader ? 1 : 0),
      partitionEpoch: before.partitionEpoch + 1,
      leaderRecoveryState:
        change.leaderRecoveryState < 0 ? before.leaderRecoveryState : recoveryState(change.leaderRecoveryState),
      directories: change.directories ?? before.directories,
      addingReplicas: change.addingReplicas ?? before.addingReplicas,
      removingReplicas: change.removingReplicas ?? before.removingReplicas,
      elr: change.eligibleLeaderReplicas ?? before.elr,
      lastKnownElr: change.lastKnownElr ?? before.lastKnownElr,
    };
    partitions.set(change.partitionId, inReplicaOrder(after));
  }

  #configure({ resourceType, resourceName, name, value }: Fields<'ConfigRecord'>): void {
    const resource = `${nameOf(CONFIG_RESOURCE_TYPES, resourceType)} ${resourceName}`;
    const values = this.#configs.get(resource) ?? new Map<string, string>();
    if (value === null) values.delete(name);
    else values.set(name, value);
    if (values.size === 0) this.#configs.delete(resource);
    else this.#configs.set(resource, values);
  }
}

function registrationOf(record: Fields<'RegisterBrokerRecord'>): Registration {
  return {
    brokerId: record.brokerId,
    incarnationId: record.incarnationId,
    brokerEpoch: record.brokerEpoch,
    listeners: record.endPoints.map(({ name, host, port, securityProtocol }) => {
      return { name, host, port, securityProtocol: nameOf(SECURITY_PROTOCOLS, securityProtocol) };
    }),
    features: record.features.map(({ name, minSupportedVersion, maxSupportedVersion }) => {
      return { name, minVersion: minSupportedVersion, maxVersion: maxSupportedVersion };
    }),
    rack: record.rack,
    fenced: record.fenced,
    inControlledShutdown: record.inControlledShutdown,
    logDirs: record.logDirs,
    cordonedLogDirs: record.cordonedLogDirs ?? [],
  };
}

function partitionOf(record: Fields<'PartitionRecord'>): PartitionView {
  return inReplicaOrder({
    partition: record.partitionId,
    replicas: record.replicas,
    isr: record.isr,
    leader: record.leader,
    leaderEpoch: record.leaderEpoch,
    partitionEpoch: record.partitionEpoch,
    leaderRecoveryState: recoveryState(record.leaderRecoveryState),
    directories: record.directories,
    addingReplicas: record.addingReplicas,
    removingReplicas: record.removingReplicas,
    elr: record.eligibleLeaderReplicas ?? [],
    lastKnownElr: record.lastKnownElr ?? [],
  });
}

/** Sorts sets, because their order has no meaning. */
function inReplicaOrder(partition: PartitionView): PartitionView {
  const { replicas } = partition;
  const ordered = (members: readonly number[]): readonly number[] =>
    [...members].sort((a, b) => replicas.indexOf(a) - replicas.indexOf(b));
  return {
    ...partition,
    isr: ordered(partition.isr),
    addingReplicas: ordered(partition.addingReplicas),
    removingReplicas: ordered(partition.removingReplicas),
    elr: ordered(partition.elr),
    lastKnownElr: ordered(partition.lastKnownElr),
  };
}

function recoveryState(number: number): PartitionView['leaderRecoveryState'] {
  return number === 1 ? 'RECOVERING' : 'RECOVERED';
}

function nameOf<N extends string>(numbers: Readonly<Record<N, number>>, number: number): N {
  const names = Object.keys(numbers) as N[];
  return names.find((name) => numbers[name] === number) ?? die(`nothing has the number ${number}`);
}

function sorted<V>(values: ReadonlyMap<string, V>): Readonly<Record<string, V>> {
  return Object.fromEntries([...values].sort(([a], [b]) => (a < b ? -1 : 1)));
}

function aclOf(fields: Fields<'AccessControlEntryRecord'>): StoredAcl {
  const { id, resourceName, principal, host } = fields;
  return {
    id,
    resourceType: nameOf(ACL_RESOURCE_TYPES, fields.resourceType),
    resourceName,
    patternType: nameOf(ACL_PATTERN_TYPES, fields.patternType),
    principal,
    host,
    operation: nameOf(ACL_OPERATIONS, fields.operation),
    permissionType: nameOf(ACL_PERMISSION_TYPES, fields.permissionType),
  };
}
