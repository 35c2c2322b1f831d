/** Draws what an outsider says about itself, and turns that into requests. */
import { type Epoch, epoch, type OffsetAndEpoch, offset } from '../../../src/base/ids.ts';
import type { Random } from '../../../src/base/random.ts';
import { ONE_UUID, randomUuid, type Uuid } from '../../../src/base/uuid.ts';
import type { Driver } from '../../../src/engine/driver/driver.ts';
import { NEWEST_METADATA_VERSION, NEWEST_QUORATE_VERSION } from '../../../src/metadata/features.ts';
import { encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import type { FetchRequest } from '../../../src/raft/messages.ts';
import { fetchRequest } from '../../fixtures/raft-messages.ts';
import { between, chance, pick } from './random-streams.ts';

const WAYS = ['kafkaFetch', 'follow', 'raftFetch'] as const;

/** No node of any world has these ids. */
const UNKNOWN_IDS = [9_000, 9_001, 9_002] as const;
const FAR = 1_000_000;
const OTHER_DIRECTORY = 'OutsidersDirectoryAAAA' as Uuid;

export interface Claim {
  readonly way: (typeof WAYS)[number];
  /** −1: a client that is no broker. */
  readonly id: number;
  /** null: it names none. */
  readonly clusterId: string | null;
  readonly position: OffsetAndEpoch;
  /** How far the epoch that it takes for the present one is from the controller's. */
  readonly epochsAhead: number;
  readonly maxWaitMs: number;
}

/** Most values are near those of the controller, where its decisions change. */
export function drawClaim(random: Random, driver: Driver): Claim {
  const { raft, state } = driver.inspect();
  const way = pick(random, WAYS);
  const near = (...values: readonly number[]): number => Math.max(0, pick(random, values) + between(random, -1, 1));
  const { logStartOffset: start, logEndOffset: end } = raft;
  const position = {
    offset: offset(near(0, start, between(random, start, end), end, end + between(random, 2, 50), FAR)),
    epoch: epoch(chance(random, 0.4) ? raft.epoch : near(0, between(random, 0, raft.epoch), raft.epoch, FAR)),
  };
  const brokerIds = state.brokers.all().map(({ brokerId }) => brokerId);
  const groups = [UNKNOWN_IDS, brokerIds, raft.voters.map(({ id }) => id), way === 'raftFetch' ? [] : [-1]];
  const id = pick(
    random,
    pick(
      random,
      groups.filter((ids) => ids.length > 0),
    ),
  );
  const own = driver.status().clusterId;
  // Until its directory is in the log, any controller with this cluster's id and a voter's id is that voter.
  const wouldBeVoter =
    way === 'raftFetch' && raft.voters.some((voter) => voter.id === id && (voter.directoryId === null || end === 0));
  const clusterId = wouldBeVoter || chance(random, 0.1) ? randomUuid(random) : pick(random, [own, null]);
  const epochsAhead = pick(random, [0, 0, 0, 0, -1, 1, FAR]);
  return { way, id, clusterId, position, epochsAhead, maxWaitMs: pick(random, [0, 0, 120]) };
}

export function claimText({ way, id, position }: Claim, knownEpoch: number): string {
  return `a ${way} of outsider ${id} in epoch ${knownEpoch}, from offset ${position.offset} of epoch ${position.epoch}`;
}

export function kafkaFetchOf({ id, clusterId, position, maxWaitMs }: Claim, knownEpoch: Epoch): Uint8Array {
  const partition = {
    partition: 0,
    currentLeaderEpoch: knownEpoch,
    fetchOffset: position.offset,
    lastFetchedEpoch: position.epoch,
    partitionMaxBytes: 0,
  };
  return encodeRequest('Fetch', 17, 1, 'outsider', {
    clusterId,
    replicaState: { replicaId: id, replicaEpoch: -1 },
    maxWaitMs,
    minBytes: 0,
    maxBytes: 1,
    topics: [{ topicId: ONE_UUID, partitions: [partition] }],
  });
}

/** The controllers' protocol always has a cluster id. `ownClusterId` stands in for none. */
export function raftFetchOf(claim: Claim, knownEpoch: Epoch, ownClusterId: string): FetchRequest {
  return fetchRequest({
    clusterId: claim.clusterId ?? ownClusterId,
    replica: { id: claim.id, directoryId: OTHER_DIRECTORY },
    incarnationId: null,
    epoch: knownEpoch,
    fetchOffset: claim.position.offset,
    lastFetchedEpoch: claim.position.epoch,
    maxWaitMs: claim.maxWaitMs,
    newestMetadataVersion: NEWEST_METADATA_VERSION,
    newestQuorateVersion: NEWEST_QUORATE_VERSION,
  });
}
