/** The events and effects of {@link AdminCore}. The shell carries effects out in their order. */
import type { Failure } from '../../base/error.ts';
import type { NodeId } from '../../base/ids.ts';
import type { VoterChange } from '../../raft/membership/voter-changes.ts';
import type { Command, Replies } from '../../schema/commands/commands.ts';
import type { LeaderAddress, LeadershipTransfer, QuorumDescription } from '../../schema/descriptions.ts';
import type { LinkEffect, LinkNumber, LostLink } from './controller-link.ts';

/** All requests: commands, and those about the quorum itself. */
export type AdminRequest = Command | QuorumRequest;

export type QuorumRequest =
  | { readonly kind: 'DescribeQuorum' }
  | { readonly kind: 'ChangeVoters'; readonly change: VoterChange; readonly dryRun: boolean }
  /** null: to the voter with the longest log. */
  | { readonly kind: 'TransferLeadership'; readonly to: NodeId | null; readonly dryRun: boolean };

/** The response to each kind of request. */
export type AdminReplies = Replies & {
  DescribeQuorum: QuorumDescription;
  ChangeVoters: Done;
  TransferLeadership: LeadershipTransfer;
};

/** The request succeeded, without further results. */
export interface Done {
  readonly kind: 'done';
}
export type AdminReply = AdminReplies[AdminRequest['kind']];

export type AdminResult =
  | { readonly kind: 'reply'; readonly reply: AdminReply }
  | { readonly kind: 'failed'; readonly failure: Failure; readonly leader: LeaderAddress | null };

export type AdminEvent =
  | {
      readonly kind: 'submit';
      /** Increases with every submit. */
      readonly number: number;
      readonly request: AdminRequest;
      /** null: the client's default. */
      readonly timeoutMs: number | null;
    }
  | { readonly kind: 'tick' }
  /** The connection is established: commands may be sent. */
  | { readonly kind: 'linkOpen'; readonly link: LinkNumber }
  /** The login on the link ends soon. Commands in flight may finish, and all others take a new link. */
  | { readonly kind: 'linkExpiring'; readonly link: LinkNumber }
  | LostLink
  | { readonly kind: 'answer'; readonly link: LinkNumber; readonly number: number; readonly result: AdminResult }
  /** Ends all commands; nothing may be submitted afterwards. */
  | { readonly kind: 'close' };

export type AdminEffect =
  | LinkEffect
  | { readonly kind: 'send'; readonly link: LinkNumber; readonly number: number; readonly request: AdminRequest }
  | { readonly kind: 'settle'; readonly number: number; readonly result: AdminReply | Failure };
