/**
 * A cluster in a migration, made of a state, a link and a follower's status. The checks run on a real ShadowService.
 */
import { type Failure, QuorateError } from '../../../src/base/error.ts';
import { epoch, offset } from '../../../src/base/ids.ts';
import { ONE_UUID, ZERO_UUID } from '../../../src/base/uuid.ts';
import type { AcceptedTopics } from '../../../src/client/health/harm-problems.ts';
import type { Address } from '../../../src/config/address.ts';
import { parseConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import { applyRecord } from '../../../src/metadata/apply/apply-record.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import { KafkaReplayer } from '../../../src/migration/follower/kafka-replayer.ts';
import type { FollowedQuorum } from '../../../src/migration/follower/ports.ts';
import type { KafkaLink, LinkFailure, ProbeResult } from '../../../src/migration/kafka-link.ts';
import { FollowedView } from '../../../src/migration/shadow/followed-view.ts';
import { adminOf, ShadowService } from '../../../src/migration/shadow/shadow-service.ts';
import { inspectMigration, type MigrationAdmin } from '../../../src/migration/status/inspect-migration.ts';
import type { MigrationStatus } from '../../../src/migration/status/migration-description.ts';
import type { ConfigDifference } from '../../../src/migration/voter-configs.ts';
import type { ResponseBody } from '../../../src/net/kafka/wire/apis.ts';
import { partitionRecord, registerRecord } from '../../fixtures/records.ts';

const FILE = 'process.roles=controller\nnode.id=1\ncontroller.quorum.voters=1@h1:9093\nlog.dirs=/data\n';
const LISTENERS = 'listeners=CONTROLLER://h1:9093\ncontroller.listener.names=CONTROLLER\n';
export const CONFIG = nodeConfig(parseConfig('server.properties', FILE + LISTENERS).config, 1);
const COMMITTED = 100;

/** K: Kafka, S: stand-in, B: stand-in that would not take over, Q: Quorate, -: down, ?: no response. */
const PROBES: Readonly<Record<string, ProbeResult | LinkFailure>> = {
  K: { program: 'kafka' },
  S: { program: 'standIn' },
  B: { program: 'standIn', isBlocked: true },
  Q: { program: 'quorate' },
  '-': { failure: 'closed', message: 'closed' },
  '?': { failure: 'silent', message: 'no response' },
};

export class MadeUpMigration {
  readonly state = new MetadataState();
  readonly ids: readonly number[];
  /** It leads with the program that it runs; null: there is no leader. */
  leaderId: number | null;
  isMigrating = false;
  mayDescribe = true;
  failure: Failure | null = null;
  /** What differs from a voter that has just fetched everything. Nodes that do not respond look like that too. */
  readonly progress = new Map<number, { readonly logEndOffset?: number; readonly lastFetchTimestamp?: number }>();
  readonly deadBrokers = new Set<number>();
  /** A text: why it is not known. */
  minimum: number | string = 2;
  /** Called before each response to DescribeQuorum, with their number so far. */
  onDescribe: (count: number) => void = () => {};
  epoch = 5;
  /** Who names the voters without a leader. Otherwise only the address of node 1 is known. */
  votersFrom: 'follower' | 'files' | null = 'follower';
  readonly #programs: string;
  #describes = 0;

  /** `programs`: one letter for each node, from 1 on. `isCombined`: each has a broker, with a replica of `orders`. */
  constructor(programs: string, leaderId: number | null, isCombined = false) {
    this.#programs = programs;
    this.leaderId = leaderId;
    this.ids = [...programs].map((_, index) => index + 1);
    this.apply({ kind: 'FeatureLevel', name: 'metadata.version', level: 21 });
    if (!isCombined) return;
    for (const brokerId of this.ids) this.apply(registerRecord({ brokerId, fenced: false }));
    this.apply({ kind: 'Topic', name: 'orders', topicId: ONE_UUID }, partitionRecord({ replicas: this.ids }));
  }

  apply(...records: readonly MetadataRecord[]): this {
    for (const record of records) applyRecord(this.state, record, 0);
    return this;
  }

  differences: readonly ConfigDifference[] = [];

  readonly quorum: FollowedQuorum = {
    status: () => ({
      ...{ clusterId: 'c', epoch: epoch(this.epoch), highWatermark: COMMITTED, end: this.#end, problem: null },
      ...{ haveVotersChanged: false, isVoter: false, msSinceLeader: this.leaderId === null ? null : 0 },
      leader: this.leaderId === null ? null : { id: this.leaderId, address: addressOf(this.leaderId) },
      voters: this.votersFrom === 'follower' ? this.#voters : [],
    }),
    committed: () => ({
      ...new KafkaReplayer().end(),
      ...{ state: this.state, end: this.#end, isMigrating: this.isMigrating },
    }),
  };

  readonly link: KafkaLink = {
    probe: (to, _timeoutMs, done) => {
      const result = PROBES[this.#programs.charAt(Number(to.host.slice(1)) - 1)];
      if (result === undefined) throw new Error(`there is no node at ${to.host}`);
      queueMicrotask(() => done(result));
    },
    request: (_to, _api, _body, _timeoutMs, done) => queueMicrotask(() => done({ body: this.#describe() as never })),
  };

  inspect(accepted: AcceptedTopics = [], askedId?: number): Promise<MigrationStatus> {
    const admin = adminOf(new ShadowService(new FollowedView(this.quorum, CONFIG, 'shadow'), this.link));
    const withQuorate = <T>(_addresses: unknown, work: (admin: MigrationAdmin) => Promise<T>): Promise<T> =>
      this.#programs.charAt((this.leaderId ?? 0) - 1) === 'Q'
        ? work(admin)
        : Promise.reject(new QuorateError('REQUEST_TIMED_OUT', 'there is no leader'));
    const voterConfigs = { compare: () => Promise.resolve({ differences: this.differences, unchecked: [] }) };
    return inspectMigration({
      link: this.link,
      known: this.votersFrom === 'follower' ? this.#voters : [{ id: null, address: addressOf(1) }],
      storedVoters: () => (this.votersFrom === 'files' ? this.#voters : []),
      listenerName: 'CONTROLLER',
      kafka: () => Promise.resolve({ quorum: this.quorum, admin, voterConfigs, failure: this.failure }),
      accepted,
      askedId,
      withQuorate,
      isBrokerServing: ({ brokerId }) => Promise.resolve(!this.deadBrokers.has(brokerId)),
      requestMinimums: (_admin, brokers) => Promise.resolve(brokers.map(({ brokerId }) => [brokerId, this.minimum])),
      pause: () => Promise.resolve(),
    });
  }

  get #voters() {
    return this.ids.map((id) => ({ id, address: addressOf(id) }));
  }

  get #end() {
    return { offset: offset(COMMITTED), epoch: epoch(this.epoch) };
  }

  #describe(): ResponseBody<'DescribeQuorum'> {
    this.onDescribe(this.#describes++);
    const head = { errorMessage: null, nodes: [] };
    if (!this.mayDescribe) return { ...head, errorCode: 31, topics: [] };
    const nowMs = 10_000 + this.#describes;
    const currentVoters = this.ids.map((replicaId) => ({
      ...{ replicaId, replicaDirectoryId: ZERO_UUID, logEndOffset: COMMITTED },
      ...{ lastFetchTimestamp: nowMs, lastCaughtUpTimestamp: nowMs, ...this.progress.get(replicaId) },
    }));
    const partition = {
      ...{ partitionIndex: 0, errorCode: 0, errorMessage: null, leaderId: this.leaderId ?? -1 },
      ...{ leaderEpoch: this.epoch, highWatermark: COMMITTED, currentVoters, observers: [] },
    };
    return { ...head, errorCode: 0, topics: [{ topicName: '__cluster_metadata', partitions: [partition] }] };
  }
}

function addressOf(id: number): Address {
  return { host: `h${id}`, port: 9093 };
}
