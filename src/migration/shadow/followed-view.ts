/** Shows a follower of Kafka's quorum in the terms of a controller, for the code that serves clients. */

import { type Offset, offset } from '../../base/ids.ts';
import { ZERO_UUID } from '../../base/uuid.ts';
import type { NodeConfig } from '../../config/config.ts';
import type { Lag } from '../../controller/access/client.ts';
import { MetadataState } from '../../metadata/metadata-state.ts';
import type { NodeStatus } from '../../schema/descriptions.ts';
import type { KafkaFollowerKind } from '../../server/console/api.ts';
import type { NodeInspection } from '../../server/console/console-node.ts';
import { followerLimits } from '../follower/follower-limits.ts';
import type { FollowedQuorum, KafkaVoter } from '../follower/ports.ts';

export class FollowedView {
  readonly quorum: FollowedQuorum;
  readonly config: NodeConfig;
  readonly kind: KafkaFollowerKind;
  /** Kafka's leader holds a fetch for longer than Quorate's own fetch timeout, so the follower's limits count. */
  readonly leaderSilentMs: number;
  readonly #empty = new MetadataState();
  readonly #watchers = new Set<() => void>();
  #leadership = '';
  #leaderChanges = 0;
  #hasCaughtUp = false;

  constructor(quorum: FollowedQuorum, config: NodeConfig, kind: KafkaFollowerKind) {
    this.quorum = quorum;
    this.config = config;
    this.kind = kind;
    const { fetchWaitMs, requestTimeoutMs } = followerLimits(config.timers);
    this.leaderSilentMs = fetchWaitMs + requestTimeoutMs;
  }

  /** "this shadow" or "this stand-in", for messages. */
  get name(): string {
    return this.kind === 'shadow' ? 'this shadow' : 'this stand-in';
  }

  /** How often leader or epoch have changed. */
  get leaderChanges(): number {
    return this.#leaderChanges;
  }

  /** Empty until the first records have arrived. */
  state(): MetadataState {
    return this.quorum.committed()?.state ?? this.#empty;
  }

  /** The end of the committed records that have been read, including those of an open transaction. */
  appliedOffset(): Offset {
    return this.quorum.committed()?.end.offset ?? offset(0);
  }

  /** Whether the state has been the current one at some time since the start, and not only a part of the history. */
  hasMetadata(): boolean {
    const { highWatermark } = this.quorum.status();
    this.#hasCaughtUp ||= highWatermark !== null && highWatermark > 0 && this.appliedOffset() >= highWatermark;
    return this.#hasCaughtUp;
  }

  /** Why its ACLs may be ones that were deleted long ago; null: it has caught up since its start. */
  lag(): Lag | null {
    if (this.hasMetadata()) return null;
    return this.leader() === null ? 'no leader' : 'behind the leader';
  }

  /** null: none has answered lately. */
  leader(): KafkaVoter | null {
    const { leader, msSinceLeader } = this.quorum.status();
    return msSinceLeader === null || msSinceLeader > this.leaderSilentMs ? null : leader;
  }

  status(): NodeStatus {
    const { raft, stableOffset } = this.inspect();
    return {
      clusterId: this.quorum.status().clusterId ?? '',
      nodeId: this.config.nodeId,
      directoryId: ZERO_UUID,
      role: raft.role,
      epoch: raft.epoch,
      leader: raft.leader && { ...raft.leader, epoch: raft.epoch },
      active: false,
      highWatermark: raft.highWatermark,
      logEndOffset: raft.logEndOffset,
      stableOffset,
      appliedOffset: this.appliedOffset(),
      followsKafka: true,
    };
  }

  inspect(): NodeInspection {
    const { epoch, voters, highWatermark, end, msSinceLeader } = this.quorum.status();
    const leader = this.leader();
    const state = this.state();
    return {
      raft: {
        role: leader === null ? 'unattached' : 'follower',
        epoch,
        // Without endpoints, so that no client of Quorate's is sent to Kafka's leader.
        leader: leader && { id: leader.id, endpoints: [] },
        voters,
        highWatermark: highWatermark === null ? null : offset(highWatermark),
        logEndOffset: end.offset,
      },
      state,
      stableOffset: offset(state.appliedEndOffset),
      msSinceLeader: msSinceLeader === null ? null : Math.floor(msSinceLeader),
    };
  }

  /** Calls back when leader or epoch change. Returns a function that ends that. */
  watch(changed: () => void): () => void {
    this.#watchers.add(changed);
    return () => void this.#watchers.delete(changed);
  }

  /** Call this after each change of the follower, and from time to time, because a leader may fall silent. */
  update(): void {
    this.hasMetadata();
    const leadership = `${this.leader()?.id} ${this.quorum.status().epoch}`;
    if (leadership === this.#leadership) return;
    this.#leadership = leadership;
    this.#leaderChanges++;
    for (const changed of this.#watchers) changed();
  }
}
