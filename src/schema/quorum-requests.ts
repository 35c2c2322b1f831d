/** Requests about the quorum itself, as single calls. */
import type { Uuid } from '../base/uuid.ts';
import type { VoterChange } from '../raft/membership/voter-changes.ts';
import type { Voter } from '../raft/membership/voters.ts';
import { consistency, type Query } from './commands/query.ts';
import { bool, inline, int32, nodeId, optional, uuid } from './fields.ts';
import { message } from './message.ts';
import { oneofKind } from './oneof.ts';
import type { ValueOf } from './shape.ts';
import { endpoints } from './shared.ts';

export const describeQuorum = message<Query>({ consistency: [1, consistency] });

type Added = Voter & { readonly directoryId: Uuid };
type Removed = Omit<Extract<VoterChange, { readonly kind: 'remove' }>, 'kind'>;

export const changeVoters = message({
  change: oneofKind<VoterChange>({
    /** The controller must follow already, and have caught up. */
    add: [
      1,
      message<{ readonly voter: Added }>({
        voter: inline<Added>({
          id: [1, nodeId],
          directoryId: [2, uuid],
          endpoints: [3, endpoints],
          kraftVersion: inline<Voter['kraftVersion']>({ min: [4, int32], max: [5, int32] }),
        }),
      }),
    ],
    remove: [2, message<Removed>({ id: [1, nodeId], directoryId: [2, uuid] })],
  }),
  /** Only checks whether the change would be made. */
  dryRun: [3, bool],
});
export type VotersRequest = ValueOf<typeof changeVoters>;

export const transferLeadership = message({
  /** null: the voter with the longest log. */
  to: [1, optional(nodeId)],
  /** Only checks whether it is allowed, and says who would lead. */
  dryRun: [2, bool],
});
export type TransferRequest = ValueOf<typeof transferLeadership>;
