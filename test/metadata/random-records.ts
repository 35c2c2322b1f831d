/** Generates random records that are valid for the current state, as a controller could have written them. */
import { SeededRandom } from '../../src/base/random.ts';
import { randomUuid, type Uuid } from '../../src/base/uuid.ts';
import type { PartitionView } from '../../src/metadata/image-readers.ts';
import { DIRECTORY_MIGRATING, DIRECTORY_UNASSIGNED } from '../../src/metadata/partitions/directory-table.ts';
import {
  type MetadataRecord,
  offsetSpan,
  type PartitionChangesRecord,
  type PartitionsRecord,
} from '../../src/metadata/records.ts';
import { NaiveModel, type NaiveTopic } from './naive-model.ts';

export interface Entry {
  readonly record: MetadataRecord;
  readonly offset: number;
}

/** Broker ids, some too large for the dense count arrays. */
const BROKERS = [0, 1, 2, 3, 4, 5, 6, 300, 100_000, 2 ** 31 - 1];

export class RecordSource {
  readonly model: NaiveModel = new NaiveModel();
  readonly random: SeededRandom;
  nextOffset = 0;
  readonly #transactions: boolean;
  #names = 0;

  constructor(seed: number, options: { readonly transactions?: boolean } = {}) {
    this.random = new SeededRandom(seed);
    this.#transactions = options.transactions ?? false;
  }

  /** The next record, which is in the model when this returns. */
  next(): Entry {
    const record = this.#record();
    const offset = this.nextOffset;
    this.nextOffset += offsetSpan(record);
    this.model.apply(record);
    return { record, offset };
  }

  take(count: number): Entry[] {
    return Array.from({ length: count }, () => this.next());
  }

  get inTransaction(): boolean {
    return this.model.atBegin !== null;
  }

  #record(): MetadataRecord {
    const kinds = [
      () => this.#registerBroker(),
      () => this.#changeBroker(),
      () => this.#topic(),
      () => this.#topic(),
      () => this.#partition(),
      () => this.#partition(),
      () => this.#partitions(),
      () => this.#partitions(),
      () => this.#change(),
      () => this.#change(),
      () => this.#changes(),
      () => this.#changes(),
      () => this.#changes(),
      () => this.#config(),
      () => this.#acl(),
      () => this.#user(),
      () => this.#token(),
      () => this.#moves(),
      () => this.#other(),
    ];
    return this.#one(kinds)() ?? { kind: 'NoOp' };
  }

  #registerBroker(): MetadataRecord {
    const brokerId = this.#one(BROKERS);
    return {
      kind: 'RegisterBroker',
      brokerId,
      incarnationId: randomUuid(this.random),
      brokerEpoch: this.nextOffset,
      listeners: [
        { name: 'QUORATE', host: `b${brokerId}`, port: 9000 + this.random.nextInt(9), securityProtocol: 'PLAINTEXT' },
      ],
      features: [{ name: 'quorate.native', minVersion: 1, maxVersion: 1 }],
      rack: this.#chance(2) ? null : 'r1',
      fenced: this.#chance(2),
      inControlledShutdown: false,
      logDirs: Array.from({ length: this.random.nextInt(3) }, () => randomUuid(this.random)),
      cordonedLogDirs: Array.from({ length: this.random.nextInt(2) }, () => randomUuid(this.random)),
    };
  }

  #changeBroker(): MetadataRecord | null {
    const broker = this.#oneOrNone(Object.values(this.model.state.brokers));
    if (broker === null) return null;
    const { brokerId, brokerEpoch } = broker;
    if (this.#chance(4)) return { kind: 'UnregisterBroker', brokerId, brokerEpoch };
    return {
      kind: 'BrokerRegistrationChange',
      brokerId,
      brokerEpoch,
      fenced: this.#chance(3) ? null : this.#chance(2),
      inControlledShutdown: this.#chance(4) ? true : null,
      logDirs: this.#chance(3) ? [randomUuid(this.random)] : null,
      cordonedLogDirs: this.#chance(3) ? [randomUuid(this.random)] : null,
    };
  }

  #topic(): MetadataRecord | null {
    if (this.model.state.topics.length > 6 || this.#chance(5)) {
      const topic = this.#oneOrNone(this.model.state.topics);
      return topic === null ? null : { kind: 'RemoveTopic', topicId: topic.id as Uuid };
    }
    return { kind: 'Topic', name: `t${this.#names++ % 9}.${this.#names}`, topicId: randomUuid(this.random) };
  }

  #partition(): MetadataRecord | null {
    const topic = this.#oneOrNone(this.model.state.topics);
    if (topic === null) return null;
    const replicas = this.#replicas(1 + this.random.nextInt(7));
    const isr = this.#subset(replicas);
    const isPlain = this.#chance(2);
    const rest = replicas.filter((broker) => !isr.includes(broker));
    return {
      kind: 'Partition',
      topicId: topic.id as Uuid,
      partition: topic.partitions.length,
      replicas,
      isr: [...isr].reverse(),
      removingReplicas: isPlain ? [] : this.#subset(replicas).slice(0, 1),
      addingReplicas: [],
      leader: this.#leader(isr),
      leaderRecoveryState: this.#chance(5) ? 'RECOVERING' : 'RECOVERED',
      leaderEpoch: this.random.nextInt(3),
      partitionEpoch: this.random.nextInt(3),
      directories: replicas.map((broker) => this.#directory(broker)),
      elr: isPlain ? [] : this.#subset(rest),
      lastKnownElr: isPlain ? [] : this.#subset(rest).slice(0, 1),
    };
  }

  #partitions(): PartitionsRecord | null {
    const topic = this.#oneOrNone(this.model.state.topics);
    if (topic === null) return null;
    const count = 1 + this.random.nextInt(20);
    const width = 1 + this.random.nextInt(6);
    const lists = Array.from({ length: count }, () => this.#replicas(width));
    const isrs = lists.map((replicas) => this.#subset(replicas));
    const withIsr = this.#chance(2);
    const directoryIds = [DIRECTORY_MIGRATING, ...lists.flat().map((broker) => this.#directory(broker))];
    return {
      kind: 'Partitions',
      topicId: topic.id as Uuid,
      firstPartition: topic.partitions.length,
      count,
      replicationFactor: width,
      replicas: Int32Array.from(lists.flat()),
      directories: Uint16Array.from({ length: count * width }, () => this.random.nextInt(directoryIds.length)),
      directoryIds,
      isr: withIsr
        ? { counts: Uint8Array.from(isrs, (isr) => isr.length), brokers: Int32Array.from(isrs.flat()) }
        : null,
      leaders: this.#chance(2)
        ? null
        : Int32Array.from(lists, (list, n) => this.#leader(withIsr ? (isrs[n] ?? []) : list)),
      leaderEpochs: this.#chance(2) ? null : Int32Array.from(lists, () => this.random.nextInt(9)),
      partitionEpochs: this.#chance(2) ? null : Int32Array.from(lists, () => this.random.nextInt(9)),
      recovering: this.#chance(2) ? null : Uint8Array.from(lists, () => this.random.nextInt(2)),
    };
  }

  #change(): MetadataRecord | null {
    const topic = this.#oneOrNone(this.#grownTopics());
    const before = topic === null ? null : this.#oneOrNone(topic.partitions);
    if (topic === null || before === null) return null;
    const moves = this.#chance(2);
    const replicas = moves ? this.#replicas(1 + this.random.nextInt(7)) : before.replicas;
    const isr = this.#subset(replicas);
    const rest = replicas.filter((broker) => !isr.includes(broker));
    // A list that is kept through a move could name brokers that are no longer replicas.
    const keptOrEmpty = (): [] | null => (this.#chance(2) && !moves ? null : []);
    return {
      kind: 'PartitionChange',
      topicId: topic.id as Uuid,
      partition: before.partition,
      isr,
      leader: isr.includes(before.leader) && this.#chance(2) ? null : this.#leader(isr),
      replicas: moves ? replicas : null,
      removingReplicas: this.#chance(3) ? this.#subset(replicas).slice(0, 2) : keptOrEmpty(),
      addingReplicas: keptOrEmpty(),
      leaderRecoveryState: this.#chance(3) ? 'RECOVERING' : this.#chance(2) ? null : 'RECOVERED',
      directories: this.#chance(3) ? replicas.map((broker) => this.#directory(broker)) : null,
      elr: moves || this.#chance(2) ? this.#subset(rest) : null,
      lastKnownElr: this.#chance(3) ? this.#subset(rest).slice(0, 1) : null,
    };
  }

  #changes(): PartitionChangesRecord | null {
    const topics = this.#grownTopics().filter(() => this.#chance(2));
    const groups = topics.map((topic) => ({ topic, partitions: topic.partitions.filter(() => this.#chance(2)) }));
    const used = groups.filter((group) => group.partitions.length > 0);
    const all = used.flatMap((group) => group.partitions);
    if (all.length === 0) return null;
    const withIsr = this.#chance(3) === false;
    const withLeaders = !withIsr || this.#chance(2);
    const plans = all.map((before) => this.#plan(before, withIsr, withLeaders));
    return {
      kind: 'PartitionChanges',
      topicIds: used.map((group) => group.topic.id as Uuid),
      topicCounts: Uint32Array.from(used, (group) => group.partitions.length),
      partitions: Int32Array.from(all, (before) => before.partition),
      leaders: withLeaders ? Int32Array.from(plans, (plan) => plan.leader) : null,
      isr: withIsr
        ? {
            counts: Uint8Array.from(plans, (plan) => plan.isr.length),
            brokers: Int32Array.from(plans.flatMap((plan) => plan.isr)),
          }
        : null,
      recovery: this.#chance(2) ? null : Uint8Array.from(plans, () => this.#one([0, 1, 255])),
    };
  }

  #plan(before: PartitionView, withIsr: boolean, withLeaders: boolean): { leader: number; isr: readonly number[] } {
    let isr = withIsr && !this.#chance(4) ? this.#subset(before.replicas) : [];
    if (!withLeaders && before.leader !== -1 && isr.length > 0 && !isr.includes(before.leader)) isr = [before.leader];
    const members = isr.length > 0 ? isr : before.isr;
    const keeps = withLeaders && this.#chance(3) && (before.leader === -1 || members.includes(before.leader));
    return { leader: keeps || !withLeaders ? -2 : this.#leader(members), isr };
  }

  #config(): MetadataRecord {
    const topic = this.#oneOrNone(this.model.state.topics);
    const value = this.#chance(4) ? null : String(this.random.nextInt(5));
    const name = this.#one(['min.insync.replicas', 'retention.ms', 'x']);
    if (topic !== null && this.#chance(2))
      return { kind: 'Config', resourceType: 'TOPIC', resourceName: topic.name, name, value };
    return { kind: 'Config', resourceType: 'BROKER', resourceName: this.#one(['', '1', '2']), name, value };
  }

  #acl(): MetadataRecord {
    const acls = this.model.state.acls;
    const old = this.#chance(3) ? this.#oneOrNone(acls) : null;
    if (old !== null) return { kind: 'RemoveAccessControlEntry', id: old.id };
    const acl = {
      resourceType: this.#one(['TOPIC', 'GROUP'] as const),
      resourceName: this.#one(['t', 'topic', '*']),
      patternType: this.#one(['LITERAL', 'PREFIXED'] as const),
      principal: this.#one(['User:a', 'User:*']),
      host: this.#one(['*', '10.0.0.1']),
      operation: this.#one(['READ', 'ALL'] as const),
      permissionType: this.#one(['ALLOW', 'DENY'] as const),
    };
    const isThere = acls.some(({ id: _, ...other }) => JSON.stringify(other) === JSON.stringify(acl));
    return isThere ? { kind: 'NoOp' } : { kind: 'AccessControlEntry', id: randomUuid(this.random), ...acl };
  }

  #user(): MetadataRecord {
    const name = this.#one(['a', 'b']);
    if (this.#chance(2)) {
      const type = this.#one(['user', 'client-id'] as const);
      const entity = [{ type, name: this.#chance(3) ? null : name }];
      const value = this.#chance(3) ? null : this.random.nextInt(9) / 2;
      return { kind: 'ClientQuota', entity, key: this.#one(['producer_byte_rate', 'request_percentage']), value };
    }
    const mechanism = this.#one(['SCRAM-SHA-256', 'SCRAM-SHA-512'] as const);
    const isThere = this.model.state.scram[`${mechanism} ${name}`] !== undefined;
    if (isThere && this.#chance(2)) return { kind: 'RemoveUserScramCredential', name, mechanism };
    const bytes = (): Uint8Array => Uint8Array.from([this.random.nextInt(256), this.random.nextInt(256)]);
    const keys = { salt: bytes(), storedKey: bytes(), serverKey: bytes() };
    return { kind: 'UserScramCredential', name, mechanism, ...keys, iterations: 4_096 + this.random.nextInt(9) };
  }

  #token(): MetadataRecord {
    const known = this.model.state.tokens.length === 0 ? null : this.#one(this.model.state.tokens);
    if (known !== null && this.#chance(3)) return { kind: 'RemoveDelegationToken', tokenId: known.tokenId };
    const maxTimestampMs = 1_000 + this.random.nextInt(1_000);
    if (known !== null && this.#chance(2)) {
      return { kind: 'DelegationToken', ...known, expiryTimestampMs: this.random.nextInt(known.maxTimestampMs) };
    }
    return {
      kind: 'DelegationToken',
      tokenId: randomUuid(this.random),
      owner: this.#one(['User:a', 'User:b']),
      requester: 'User:a',
      renewers: this.#chance(2) ? [] : ['User:c', 'User:d'],
      issueTimestampMs: this.random.nextInt(1_000),
      expiryTimestampMs: this.random.nextInt(maxTimestampMs),
      maxTimestampMs,
    };
  }

  #mark(): MetadataRecord {
    const [brokerId, isMarked] = [this.#one(BROKERS), !this.#chance(3)];
    if (this.#chance(2)) return { kind: 'BrokerDecommission', brokerId, decommissioned: isMarked };
    if (this.#chance(3)) return this.#restart(brokerId);
    const by = this.#one(['OPERATOR', 'CONTROLLER'] as const);
    const demotion = { by, reason: this.#one(['', 'why']), sinceTimestampMs: this.random.nextInt(9) };
    return { kind: 'BrokerDemotion', brokerId, demotion: isMarked ? demotion : null };
  }

  #restart(nodeId: number): MetadataRecord {
    const nodes = [{ nodeId, runId: 'run', group: 0, stage: this.#one(['PENDING', 'DONE'] as const) }];
    const terms = { acceptsAllTopics: this.#chance(2), acceptedTopics: ['t'], assumedMinimum: 2 };
    const state = this.#one(['COMPLETED', 'FAILED'] as const);
    return { kind: 'RestartJob', job: { restartId: 1, state, nodes, terms, problem: '', startTimestampMs: 1 } };
  }

  #moves(): MetadataRecord {
    const [newest] = this.model.state.moveJobs;
    const [topicId, partition] = [randomUuid(this.random), this.random.nextInt(3)];
    const between = {
      topicId,
      topic: 't',
      partition,
      from: [1],
      to: [this.#one(BROKERS)],
      bytes: this.random.nextInt(9),
    };
    const isDiskMove = between.bytes % 3 === 0;
    const move = isDiskMove ? { ...between, from: [], to: [], toDirectory: { brokerId: 1, path: '/b' } } : between;
    if (this.#chance(3)) return this.#mark();
    if (this.#chance(2)) {
      const [known] = Object.values(this.model.state.plannedMoves);
      if (known === undefined || this.#chance(2)) return { kind: 'PlannedMove', ...move };
      return {
        kind: 'RemovePlannedMove',
        topicId: known.topicId,
        partition: known.partition,
        ...(known.toDirectory && { toDirectory: known.toDirectory }),
      };
    }
    const isRunning = newest !== undefined && ['RUNNING', 'CANCELLING'].includes(newest.state);
    return {
      kind: 'MoveJob',
      // Ids that differ by 20 replace each other.
      jobId: (newest?.jobId ?? 0) + (isRunning ? 0 : this.#one([1, 20])),
      type: this.#one(['DECOMMISSION', 'REBALANCE'] as const),
      reason: 'why',
      brokerIds: [this.#one(BROKERS)],
      throttleBytesPerSecond: this.random.nextInt(9),
      state: this.#one(['RUNNING', 'CANCELLING', 'COMPLETED', 'CANCELLED'] as const),
      startTimestampMs: 1,
      endTimestampMs: 2,
      plannedMoves: 9,
      completedMoves: this.random.nextInt(5),
      skippedMoves: 1,
      plannedBytes: 90,
      completedBytes: 40,
      skippedBytes: 10,
      replicasLeft: 3,
      problems: [{ topic: 't', partition, reason: 'it has no leader' }],
      activeMoves: [
        {
          ...move,
          isStarted: this.#chance(2),
          throttledLeaders: [1],
          throttledFollowers: [],
          ...(isDiskMove && { stopReason: 'it is full' }),
        },
      ],
      ...(isDiskMove && { waitingDiskMoves: 2 }),
      earlierRates: [{ brokerId: 1, name: 'rate', value: this.#chance(2) ? null : '7' }],
    };
  }

  #other(): MetadataRecord {
    if (this.#transactions && this.#chance(2)) {
      if (!this.inTransaction) return { kind: 'BeginTransaction', name: null };
      return this.#chance(2) ? { kind: 'EndTransaction' } : { kind: 'AbortTransaction', reason: null };
    }
    switch (this.random.nextInt(4)) {
      case 0:
        return { kind: 'FeatureLevel', name: 'metadata.version', level: 17 + this.random.nextInt(5) };
      case 1:
        return { kind: 'FeatureLevel', name: this.#one(['a', 'b']), level: this.random.nextInt(3) };
      case 2: {
        const nextProducerId = (this.model.state.nextProducerId ?? 0) + 1_000;
        return { kind: 'ProducerIds', brokerId: 1, brokerEpoch: 1, nextProducerId };
      }
      default:
        if (this.#chance(2)) return { kind: 'NoOp' };
        return { kind: 'ClearElr', topicName: this.#one(['', ...this.model.state.topics.map(({ name }) => name)]) };
    }
  }

  #grownTopics(): NaiveTopic[] {
    return this.model.state.topics.filter((topic) => topic.partitions.length > 0);
  }

  #replicas(count: number): number[] {
    const pool = [...BROKERS];
    return Array.from({ length: count }, () => pool.splice(this.random.nextInt(pool.length), 1)[0] ?? 0);
  }

  /** A non-empty one, unless there is nothing to choose from. */
  #subset(list: readonly number[]): number[] {
    const chosen = list.filter(() => this.#chance(2));
    return chosen.length > 0 ? chosen : list.slice(0, 1);
  }

  #leader(isr: readonly number[]): number {
    return isr.length === 0 || this.#chance(5) ? -1 : this.#one(isr);
  }

  #directory(broker: number): Uuid {
    return this.model.state.brokers[broker]?.logDirs[0] ?? DIRECTORY_UNASSIGNED;
  }

  #chance(oneIn: number): boolean {
    return this.random.nextInt(oneIn) === 0;
  }

  #one<T>(list: readonly T[]): T {
    return list[this.random.nextInt(list.length)] as T;
  }

  #oneOrNone<T>(list: readonly T[]): T | null {
    return list.length === 0 ? null : this.#one(list);
  }
}
