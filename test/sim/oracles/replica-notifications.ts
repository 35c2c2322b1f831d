import type { NodeId } from '../../../src/base/ids.ts';
import type { LeadershipEffect } from '../../../src/client/core/broker-events.ts';
import { forEachReplicaOf } from '../../../src/client/core/partition-state.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import { isSampled, Oracle, partitionKey } from './oracle.ts';

/** What a broker was told about one of its replicas. */
interface Notification {
  readonly leads: boolean;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
}

export class ReplicaNotifications extends Oracle {
  readonly id = 'C5';
  readonly invariant =
    'a broker is told once of each leader epoch of its replicas, and of the end of each: as its metadata say';
  /** Data of the present incarnations. */
  readonly #brokers = new Map<NodeId, Map<string, Notification>>();
  /** The offset at which each broker was last compared. Until its metadata advance, it is told nothing. */
  readonly #compared = new Map<NodeId, number>();

  override brokerStarted(broker: NodeId): void {
    this.#compared.delete(broker);
    this.#brokers.set(broker, new Map());
  }

  override brokerNotified(broker: NodeId, effect: LeadershipEffect): void {
    const reported = this.#brokers.get(broker) ?? new Map<string, Notification>();
    this.#brokers.set(broker, reported);
    const key = partitionKey(effect.topicId, effect.partition);
    const name = `broker ${broker}, ${effect.topic}-${effect.partition}`;
    const before = reported.get(key);
    if (effect.kind === 'stopReplica') {
      if (!reported.delete(key)) this.fail(`${name}: it is told to stop what it was not told of`);
      return;
    }
    const { kind, leaderEpoch, partitionEpoch } = effect;
    if (kind === 'leaderUpdated') {
      if (before?.leads !== true || before.leaderEpoch !== leaderEpoch)
        this.fail(`${name}: news of leader epoch ${leaderEpoch}, which it was not told that it leads`);
    } else if (before !== undefined && before.leaderEpoch >= leaderEpoch) {
      this.fail(`${name}: ${kind} of leader epoch ${leaderEpoch} after ${before.leaderEpoch}`);
    }
    reported.set(key, { leads: kind !== 'becomeFollower', leaderEpoch, partitionEpoch });
  }

  override brokerSaw(broker: NodeId, state: MetadataState): void {
    const end = state.appliedEndOffset;
    if (this.#compared.get(broker) === end) return;
    if (isSampled(state)) this.#compare(broker, state);
    this.#compared.set(broker, end);
  }

  #compare(broker: NodeId, state: MetadataState): void {
    const reported = this.#brokers.get(broker) ?? new Map<string, Notification>();
    let replicas = 0;
    for (const topic of state.topics.all()) {
      forEachReplicaOf(state, topic, broker, (partition, row) => {
        replicas++;
        const { partitions } = state;
        const leads = partitions.leaderOf(row) === broker;
        const leaderEpoch = partitions.leaderEpochOf(row);
        const known = reported.get(partitionKey(topic.id, partition));
        const agrees = known !== undefined && known.leads === leads && known.leaderEpoch === leaderEpoch;
        // Only leaders are told of changes that keep the leader epoch.
        if (agrees && (!leads || known.partitionEpoch === partitions.partitionEpochOf(row))) return;
        const was = known === undefined ? 'nothing' : JSON.stringify(known);
        this.fail(
          `broker ${broker} was told ${was} of ${topic.name}-${partition}, which it ${leads ? 'leads' : 'follows'} in leader epoch ${leaderEpoch}`,
        );
      });
    }
    if (reported.size > replicas)
      this.fail(`broker ${broker} was told of ${reported.size} replicas and has ${replicas}`);
  }
}
