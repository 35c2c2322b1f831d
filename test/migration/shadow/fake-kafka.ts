/** Kafka's quorum as a follower and a link show it: three voters, and three brokers that are observers. */
import { ERROR_NUMBERS } from '../../../src/base/error.ts';
import { epoch, offset } from '../../../src/base/ids.ts';
import { ZERO_UUID } from '../../../src/base/uuid.ts';
import type { Address } from '../../../src/config/address.ts';
import { KafkaReplayer, type ReplayedLog } from '../../../src/migration/follower/kafka-replayer.ts';
import type { FollowedQuorum, FollowerStatus } from '../../../src/migration/follower/ports.ts';
import type { KafkaLink } from '../../../src/migration/kafka-link.ts';
import type { ApiName, ResponseBody } from '../../../src/net/kafka/wire/apis.ts';
import { createTopics, named, startBroker, topic } from '../../controller/requests.ts';
import { activeWorld, CLUSTER_ID } from '../../controller/world.ts';

const VOTERS = [1, 2, 3].map((id) => ({ id, address: { host: `kafka${id}.invalid`, port: 9093 } }));
const BROKER_IDS = [101, 102, 103];
const EPOCH = epoch(7);
const FEATURES = [
  { name: 'metadata.version', minVersion: 7, maxVersion: 30 },
  { name: 'kraft.version', minVersion: 0, maxVersion: 1 },
];

export class FakeKafka implements FollowedQuorum, KafkaLink {
  readonly world = activeWorld();
  hasLeader = true;
  hasMetadata = true;
  /** What the leader answers to DescribeQuorum. */
  describeError: number = ERROR_NUMBERS.NONE;
  /** The epoch in that response. */
  describedEpoch: number = EPOCH;
  /** Records that the leader has committed, and the follower has not got. */
  unread = 0;
  /** Voters and brokers that last fetched a minute ago. */
  readonly silentIds = new Set<number>();
  readonly requests: ApiName[] = [];

  /** `brokerPorts`: where the brokers listen on loopback, for tests that ask them. */
  constructor(brokerPorts: readonly number[] = []) {
    for (const [index, id] of BROKER_IDS.entries()) {
      const port = brokerPorts[index] ?? 0;
      const listeners = [{ name: 'BROKER', host: '127.0.0.1', port, securityProtocol: 'PLAINTEXT' } as const];
      startBroker(this.world, id, {
        brokerKind: 'kafka',
        logDirs: [named(`directory ${id}`)],
        features: FEATURES,
        listeners,
      });
    }
    const configs = [{ name: 'min.insync.replicas', value: '2' }];
    createTopics(this.world, [topic('orders', { partitions: 3, replicationFactor: 3, configs })]);
  }

  status(): FollowerStatus {
    return {
      clusterId: CLUSTER_ID,
      epoch: EPOCH,
      leader: this.hasLeader ? (VOTERS[0] ?? null) : null,
      // A held fetch, on a slow network.
      msSinceLeader: this.hasLeader ? 1_200.5 : 60_000,
      voters: VOTERS,
      haveVotersChanged: false,
      isVoter: false,
      highWatermark: this.world.endOffset,
      end: { offset: offset(this.world.endOffset), epoch: EPOCH },
      problem: this.hasLeader ? null : 'kafka1.invalid:9093: nothing accepts connections there',
    };
  }

  committed(): ReplayedLog | null {
    const { state } = this.world;
    return this.hasMetadata ? { ...new KafkaReplayer().end(), state, end: this.status().end } : null;
  }

  request<A extends ApiName>(
    _to: Address,
    api: A,
    _body: unknown,
    _timeoutMs: number,
    done: (result: { readonly body: ResponseBody<A> }) => void,
  ): void {
    this.requests.push(api);
    const body = (api === 'DescribeConfigs' ? { results: [] } : this.#described()) as ResponseBody<A>;
    setImmediate(() => done({ body }));
  }

  probe(_to: Address, _timeoutMs: number, done: (result: { readonly program: 'kafka' }) => void): void {
    setImmediate(() => done({ program: 'kafka' }));
  }

  #described(): ResponseBody<'DescribeQuorum'> {
    const logEndOffset = this.world.endOffset + this.unread;
    const nowMs = Date.now();
    const replica = (replicaId: number) => {
      const atMs = nowMs - (this.silentIds.has(replicaId) ? 60_000 : 0);
      const times = { lastFetchTimestamp: atMs, lastCaughtUpTimestamp: atMs };
      return { replicaId, replicaDirectoryId: ZERO_UUID, logEndOffset, ...times };
    };
    const partition = {
      ...{ partitionIndex: 0, errorCode: 0, errorMessage: '' },
      ...{ leaderId: 1, leaderEpoch: this.describedEpoch, highWatermark: logEndOffset },
      currentVoters: VOTERS.map(({ id }) => replica(id)),
      observers: BROKER_IDS.map(replica),
    };
    const topics = this.describeError === 0 ? [{ topicName: '__cluster_metadata', partitions: [partition] }] : [];
    return { errorCode: this.describeError, errorMessage: '', topics, nodes: [] };
  }
}
