/** Checks the rights of another controller for as long as its stream is open. */
import type { Failure } from '../../base/error.ts';
import type { NodeId } from '../../base/ids.ts';
import type { PeerRequest } from '../../controller/access/authorize-peer.ts';
import type { Account } from '../../net/budget/connection-budget.ts';
import type { Containment } from '../../net/budget/containment.ts';
import type { RaftStreamName } from '../../net/peer/raft-messages.ts';
import type { PeerGuard, RaftCall, RaftStreamLimiters, RaftStreams } from '../../net/peer/raft-streams.ts';
import type { Caller } from '../access/caller.ts';
import { watchVerdict } from '../access/plugins/watch-verdict.ts';

/** What this node knows about the controller with this id, if a request of it comes from this address. */
export type IdentifyPeer = (id: NodeId, host: string) => NonNullable<PeerRequest['sender']>;

const METHODS = { fetch: 'Fetch', epoch: 'Epoch' } as const satisfies Record<RaftStreamName, string>;

export interface RaftServices {
  readonly raft: RaftStreams;
  readonly raftLimiters: RaftStreamLimiters;
  readonly identifyPeer: IdentifyPeer;
}

/** The connection counts as that of a controller from its first permitted request on. */
export function serveRaftStream(
  name: RaftStreamName,
  call: RaftCall,
  caller: Caller | null,
  account: Account,
  { raft, raftLimiters, identifyPeer }: RaftServices,
): void {
  const guard = peerGuard(name, call, caller, identifyPeer, account.containment);
  raft.serve(name, call, raftLimiters, guard, () => account.notePermitted('member'));
}

/** null: everybody may do everything. */
function peerGuard(
  stream: RaftStreamName,
  call: Pick<RaftCall, 'getPeer'>,
  caller: Caller | null,
  identify: IdentifyPeer,
  containment: Containment,
): PeerGuard | null {
  if (caller === null) return null;
  const name = METHODS[stream];
  const peer = call.getPeer();
  const host = peer.slice(0, peer.lastIndexOf(':'));
  let lastId: NodeId | null = null;
  const check = (client: Caller): Failure | null =>
    client.authorizePeer({
      name,
      // Most verdicts do not depend on it, and it may look up names.
      get sender() {
        return lastId === null ? null : identify(lastId, host);
      },
    });
  return {
    refusal: (id) => {
      lastId = id;
      return check(caller);
    },
    watch: (ended) => watchVerdict(caller, name, check, ended, containment),
  };
}
