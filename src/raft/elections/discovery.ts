/**
 * Finds the leader. A node that knows none asks the others, one at a time, with a fetch. Only a leader answers it with
 * more than a hint.
 */
import type { Core } from '../core.ts';
import { holdBackIfSecondLeader } from '../identity/forgetting.ts';
import { committedVoters } from '../identity/formed-apart.ts';
import { peerAddressOf } from '../membership/voters.ts';
import { processResponseHead } from '../message-checks.ts';
import type { FetchRequest, FetchResponse } from '../messages.ts';
import type { Unattached } from '../roles.ts';

/** Asks a random other node for the leader, when it is time to. */
export function discover(core: Core, role: Unattached): void {
  if (core.pending.size > 0 || role.discoverAtMs > core.nowMs) return;
  const peers = [
    ...core.otherVoters,
    ...core.options.bootstrapPeers.filter((peer) => peer.id !== core.options.self.id),
  ].filter((peer) => peer.endpoints.length > 0);
  if (peers.length === 0) {
    role.discoverAtMs = Number.POSITIVE_INFINITY;
    return;
  }
  const peer = peers[core.random.nextInt(peers.length)];
  if (peer !== undefined) core.send(peer.id, fetchRequest(core, 0));
}

/**
 * Whether the configuration has addresses that the log lacks, without the ids of their nodes. The voters may have moved
 * there, and only a discovery finds them.
 */
export function hasOtherBootstrapServers({ options, voters }: Core): boolean {
  const recorded = voters.map(({ endpoints }) => peerAddressOf(endpoints));
  return options.bootstrapPeers.some(({ id, endpoints }) => id < 0 && !recorded.includes(peerAddressOf(endpoints)));
}

export function nextDiscoveryMs(core: Core, role: Unattached): number {
  return core.pending.size > 0 ? core.pending.earliestDeadlineMs() : role.discoverAtMs;
}

/** Reads only what the response says about the leader. Its records come again with the first real fetch. */
export function onDiscoveryResponse(core: Core, role: Unattached, response: FetchResponse): void {
  // The leader of a cluster that was formed again would have rejected the fetch.
  if (response.error === 'NONE' && response.leader !== null && committedVoters(core).length > 0)
    holdBackIfSecondLeader(core, response.epoch, response.leader.id);
  processResponseHead(core, response);
  if (core.role === role) onDiscoveryFailed(core, role);
}

export function onDiscoveryFailed(core: Core, role: Unattached): void {
  role.discoverAtMs = core.nowMs + core.options.retryBackoffMs;
}

/** A fetch from our durable end. It asks for what follows, and acknowledges everything before. */
export function fetchRequest(core: Core, maxWaitMs: number): FetchRequest {
  const { clusterId, replica, incarnationId, epoch } = core.requestHead();
  return {
    clusterId,
    replica,
    incarnationId,
    epoch,
    kind: 'Fetch',
    fetchOffset: core.log.durableEnd,
    lastFetchedEpoch: core.log.durableEpoch,
    highWatermark: core.highWatermark,
    maxBytes: core.fetchSize.bytes,
    maxWaitMs,
    readRound: core.role.kind === 'follower' ? core.role.readRound : 0,
    endpoints: core.options.endpoints,
    sentTo: '',
    joins: core.options.autoJoin && !core.isVoter,
    stateHashes: [],
    committedVoters: maxWaitMs === 0 ? committedVoters(core) : [],
    newestMetadataVersion: 0,
    newestQuorateVersion: 0,
  };
}
