/**
 * Which metadata.version the other controllers support. Their fetches tell the leader, which raises the level only if
 * all of them can follow. Values from an earlier epoch are dropped, since a controller may run another release by now.
 */
import type { Clock } from '../../base/clock.ts';
import type { OtherController } from '../../controller/context.ts';
import { NEWEST_METADATA_VERSION } from '../../metadata/features.ts';
import type { RaftRequest } from '../../raft/messages.ts';
import type { RaftOptions } from '../../raft/options.ts';
import type { Raft } from '../../raft/raft.ts';

/** The version that a release supports which does not say. */
const UNSAID = 21;

export interface ControllerLevelsParts {
  readonly raftOptions: Pick<RaftOptions, 'self' | 'clusterId'>;
  readonly raft: Pick<Raft, 'ledEpoch' | 'describe'>;
  readonly clock: Clock;
}

export class ControllerLevels {
  readonly #parts: ControllerLevelsParts;
  /** Levels by node id: only members, and only what they said in this epoch. */
  #levels = new Map<number, number>();
  #epoch = 0;

  constructor(parts: ControllerLevelsParts) {
    this.#parts = parts;
  }

  /** Adds this release's newest version to a fetch of this node; leaves other requests as they are. */
  told(request: RaftRequest): RaftRequest {
    return request.kind === 'Fetch' ? { ...request, newestMetadataVersion: NEWEST_METADATA_VERSION } : request;
  }

  /** Notes the level in a request that consensus has processed. */
  heard(request: RaftRequest): void {
    if (request.kind !== 'Fetch') return;
    const { raftOptions, raft } = this.#parts;
    const { epoch } = request;
    if (epoch !== raft.ledEpoch || request.clusterId !== raftOptions.clusterId) return;
    if (this.#epoch !== epoch) this.#levels = new Map();
    this.#epoch = epoch;
    const { id, directoryId } = request.replica;
    const newest = request.newestMetadataVersion || UNSAID;
    if (this.#levels.get(id) === newest) return;
    const isSender = (member: OtherController): boolean =>
      member.id === id && (member.directoryId === null || member.directoryId === directoryId);
    if (this.others().some(isSender)) this.#levels.set(id, newest);
  }

  /** All members except this node, as the leader knows them. */
  others(): readonly OtherController[] {
    const { raftOptions, raft, clock } = this.#parts;
    const { voters, observers } = raft.describe(clock.monotonicMs());
    const isCurrent = this.#epoch === raft.ledEpoch;
    const members = [
      ...voters.map(({ id, directoryId }) => ({ id, directoryId, isVoter: true })),
      ...observers.map(({ id, directoryId }) => ({ id, directoryId, isVoter: false })),
    ];
    return members
      .filter(({ id }) => id !== raftOptions.self.id)
      .map((member) => ({ ...member, newestMetadataVersion: (isCurrent && this.#levels.get(member.id)) || null }));
  }
}
