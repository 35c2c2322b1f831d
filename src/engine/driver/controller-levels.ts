/**
 * The levels of metadata.version and quorate.version that the other controllers support. They report them in their
 * fetches, and the leader raises a level only if all of them support it. Values from an earlier epoch are dropped,
 * since a controller may run another release by now.
 */

import type { OtherController } from '../../controller/context.ts';
import { NEWEST_METADATA_VERSION, NEWEST_QUORATE_VERSION } from '../../metadata/features.ts';
import { matches } from '../../raft/membership/voters.ts';
import type { FetchRequest, RaftRequest } from '../../raft/messages.ts';
import type { Raft } from '../../raft/raft.ts';
import type { DriverContext } from './context.ts';
import type { ComparedMember } from './hashes/state-comparison.ts';

export interface MembershipDependencies extends Pick<DriverContext, 'clock' | 'raftOptions'> {
  readonly raft: Pick<Raft, 'describe' | 'hasVoter' | 'ledEpoch'>;
}

/** The version to assume for a release that does not report one. */
const ASSUMED_VERSION = 21;

type Member = ComparedMember & Pick<OtherController, 'msSinceLastFetch'>;
type Levels = Pick<FetchRequest, 'newestMetadataVersion' | 'newestQuorateVersion'>;

export class ControllerLevels {
  readonly #context: MembershipDependencies;
  /** Levels by node id: only members, and only what they reported in this epoch. */
  #levels = new Map<number, Levels>();
  #epoch = 0;

  constructor(context: MembershipDependencies) {
    this.#context = context;
  }

  /** Adds this release's newest levels to a fetch of this node; leaves other requests as they are. */
  withLevels(request: RaftRequest): RaftRequest {
    return request.kind === 'Fetch'
      ? { ...request, newestMetadataVersion: NEWEST_METADATA_VERSION, newestQuorateVersion: NEWEST_QUORATE_VERSION }
      : request;
  }

  /** Notes the level in a request that consensus has processed. */
  heard(request: RaftRequest): void {
    if (!isFetchOfOwnEpoch(this.#context, request)) return;
    const { epoch, replica, newestQuorateVersion } = request;
    if (this.#epoch !== epoch) this.#levels = new Map();
    this.#epoch = epoch;
    const newestMetadataVersion = request.newestMetadataVersion || ASSUMED_VERSION;
    const known = this.#levels.get(replica.id);
    if (known?.newestMetadataVersion === newestMetadataVersion && known.newestQuorateVersion === newestQuorateVersion)
      return;
    if (this.others().some((member) => matches(member, replica)))
      this.#levels.set(replica.id, { newestMetadataVersion, newestQuorateVersion });
  }

  /** Each report of a node asks this several times, so voters are found without a description of the quorum. */
  isMember(id: number): boolean {
    return this.#context.raft.hasVoter(id) || membersOf(this.#context).some((member) => member.id === id);
  }

  /** All members except this node, as the leader knows them. */
  others(): readonly OtherController[] {
    const { raftOptions, raft } = this.#context;
    const isCurrent = this.#epoch === raft.ledEpoch;
    return membersOf(this.#context)
      .filter(({ id }) => id !== raftOptions.self.id)
      .map((member) => {
        const levels = isCurrent ? this.#levels.get(member.id) : undefined;
        return { ...member, newestMetadataVersion: null, newestQuorateVersion: null, ...levels };
      });
  }
}

/** Whether a request is a fetch from this cluster, in the epoch that this node leads. */
export function isFetchOfOwnEpoch(
  { raft, raftOptions }: MembershipDependencies,
  request: RaftRequest,
): request is FetchRequest {
  return request.kind === 'Fetch' && request.epoch === raft.ledEpoch && request.clusterId === raftOptions.clusterId;
}

/** The voters and observers, as the leader knows them. */
export function membersOf({ raft, clock }: MembershipDependencies): Member[] {
  const { voters, observers } = raft.describe(clock.monotonicMs());
  return [
    ...voters.map(({ id, directoryId, msSinceLastFetch }) => ({ id, directoryId, msSinceLastFetch, isVoter: true })),
    ...observers.map(({ id, directoryId, msSinceLastFetch }) => ({
      id,
      directoryId,
      msSinceLastFetch,
      isVoter: false,
    })),
  ];
}
