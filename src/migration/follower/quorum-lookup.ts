/** Asks Kafka's leader for what a fetch does not tell: the cluster's id, and the voters of a static quorum. */
import type { Clock } from '../../base/clock.ts';
import { ERROR_NUMBERS } from '../../base/error.ts';
import { LOG_TOPIC } from '../../net/kafka/log/metadata-partition.ts';
import type { KafkaLink } from '../kafka-link.ts';
import type { FollowerEvent } from './core/events.ts';
import type { FollowerCore } from './core/follower-core.ts';
import { addressAmong } from './core/known-voters.ts';
import type { KafkaVoter } from './ports.ts';

/** Also the timeout, so that only one query of each kind is under way. */
const RETRY_MS = 5000;
const CONTROLLER_ENDPOINTS = 2;

export class QuorumLookup {
  readonly #link: KafkaLink;
  readonly #clock: Clock;
  readonly #listenerName: string | null;
  readonly #learned: (event: FollowerEvent) => void;
  #nextAtMs = 0;
  /** Kafka's controllers tell the id only to a principal with the right ALTER, and log each denial. */
  #isClusterIdDenied = false;

  constructor(link: KafkaLink, clock: Clock, listenerName: string | null, learned: (event: FollowerEvent) => void) {
    this.#link = link;
    this.#clock = clock;
    this.#listenerName = listenerName;
    this.#learned = learned;
  }

  queryIfNeeded(core: FollowerCore): void {
    const { leader } = core;
    const nowMs = this.#clock.monotonicMs();
    // Before its first commit, a new cluster cannot describe itself.
    if (leader === null || core.highWatermark === null || nowMs < this.#nextAtMs) return;
    this.#nextAtMs = nowMs + RETRY_MS;
    if (core.clusterId === null && !this.#isClusterIdDenied) this.#queryClusterId(leader);
    if (core.voters.length === 0) this.#queryVoters(leader);
  }

  #queryClusterId({ address }: KafkaVoter): void {
    this.#link.request(address, 'DescribeCluster', { endpointType: CONTROLLER_ENDPOINTS }, RETRY_MS, (result) => {
      if ('failure' in result) return;
      const { errorCode, clusterId } = result.body;
      if (errorCode === ERROR_NUMBERS.NONE) this.#learned({ kind: 'clusterIdLearned', clusterId });
      else this.#isClusterIdDenied = errorCode === ERROR_NUMBERS.CLUSTER_AUTHORIZATION_FAILED;
    });
  }

  #queryVoters({ address }: KafkaVoter): void {
    const topics = [{ topicName: LOG_TOPIC, partitions: [{ partitionIndex: 0 }] }];
    this.#link.request(address, 'DescribeQuorum', { topics }, RETRY_MS, (result) => {
      if ('failure' in result) return;
      const { topics, nodes } = result.body;
      const described = topics[0]?.partitions[0]?.currentVoters ?? [];
      const voters = described.flatMap(({ replicaId: id }) => {
        const found = addressAmong(nodes.find(({ nodeId }) => nodeId === id)?.listeners ?? [], this.#listenerName);
        return found === null ? [] : [{ id, address: found }];
      });
      // Some of the voters would make a wrong majority.
      if (voters.length === described.length) this.#learned({ kind: 'votersLearned', voters });
    });
  }
}
