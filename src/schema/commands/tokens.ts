/** Commands for delegation tokens, with Kafka's names and semantics. */
import { type Failure, failure } from '../../base/error.ts';
import type { DelegationToken } from '../../metadata/security/security-records.ts';
import {
  bool,
  bytes,
  inlineOutcome,
  localOnly,
  oneofProperty,
  optional,
  repeated,
  string,
  uint64,
  wrappedList,
} from '../fields.ts';
import { message } from '../message.ts';
import type { Shape } from '../shape.ts';
import { type Changes, type CommandOf, change, done, query, type ReplyOf } from './declared.ts';
import { onCluster } from './needs.ts';
import { consistency, readFrom } from './query.ts';

/** The principal of clients that have not authenticated. */
export const ANONYMOUS = 'User:ANONYMOUS';

/** The client that sends a command. The server adds it, as known from the connection or the broker that forwards the request. */
export interface Requester {
  /** Such as `User:alice`. */
  readonly principal: string;
  /** The requester may change all tokens. */
  readonly mayAll: boolean;
}

/** A command that depends on its requester. */
export interface WithRequester {
  /** Left out: {@link ANONYMOUS}, who may do nothing. */
  readonly requester?: Requester;
}

const delegationToken = message<DelegationToken>({
  tokenId: [1, string],
  owner: [2, string],
  requester: [3, string],
  renewers: [4, repeated(string)],
  issueTimestampMs: [5, uint64],
  expiryTimestampMs: [6, uint64],
  maxTimestampMs: [7, uint64],
});

export const createDelegationToken = change('CreateDelegationToken', {
  field: 27,
  request: {
    /** null: the requester. */
    owner: [1, optional(string)],
    /** Principals that may renew it, in addition to its owner. */
    renewers: [2, repeated(string)],
    /** Maximum lifetime in milliseconds; null, or more than the controllers allow: their maximum. */
    maxLifetimeMs: [3, optional(uint64)],
    /** Checks everything, writes nothing. */
    validateOnly: [4, bool],
    /** Left out: {@link ANONYMOUS}, who may do nothing. */
    requester: localOnly<Requester>(),
  },
  reply: {
    /** Has no id if the command was only checked. */
    token: [1, delegationToken],
    /** The secret of the token, which only the requester gets; empty if the command was only checked. */
    hmac: [2, bytes],
  },
  // No right is needed to create a token for oneself.
  needs: ({ owner, requester }) =>
    owner === null || owner === requester?.principal
      ? []
      : [{ operation: 'CREATE_TOKENS', resourceType: 'USER', resourceName: owner }],
  changes: ({ token }) => ({ items: [done(token.tokenId)], more: { owner: token.owner } }),
});
export type CreateDelegationTokenCommand = CommandOf<typeof createDelegationToken>;
export type CreateDelegationTokenReply = ReplyOf<typeof createDelegationToken>;

/** A token is named by its secret or by its id. */
export type TokenSelector = { readonly hmac: Uint8Array } | { readonly tokenId: string };

const tokenSelector = oneofProperty<TokenSelector>(
  { hmac: [1, bytes], tokenId: [2, string] },
  'the request names no token; give its hmac or its id',
);

const CHANGED_TOKEN = { tokenId: [1, string], expiryTimestampMs: [2, uint64] } as const;
export interface ChangedToken extends Shape<typeof CHANGED_TOKEN> {}

/** What renewing and expiring a token have in common. The controller checks the token's owner, so no ACL is needed. */
const TOKEN_CHANGE = {
  reply: { result: inlineOutcome(CHANGED_TOKEN, 3) },
  role: 'readOnly',
  needs: () => [],
  changes: ({ result }: { readonly result: ChangedToken | Failure }): Changes => ({
    items: ['code' in result ? { name: null, failure: failure(result.code, '') } : done(result.tokenId)],
  }),
} as const;

/** Extends the lifetime of a token, up to its maximum. */
export const renewDelegationToken = change('RenewDelegationToken', {
  field: 28,
  request: {
    token: [1, tokenSelector],
    /** Milliseconds from now; null, or more than the controllers allow: their maximum. */
    periodMs: [2, optional(uint64)],
    validateOnly: [3, bool],
    /** Left out: {@link ANONYMOUS}, who may do nothing. */
    requester: localOnly<Requester>(),
  },
  ...TOKEN_CHANGE,
});
export type RenewDelegationTokenCommand = CommandOf<typeof renewDelegationToken>;
export type RenewDelegationTokenReply = ReplyOf<typeof renewDelegationToken>;

export const expireDelegationToken = change('ExpireDelegationToken', {
  field: 29,
  request: {
    token: [1, tokenSelector],
    /** Milliseconds from now; null: it is removed at once. */
    periodMs: [2, optional(uint64)],
    validateOnly: [3, bool],
    /** Left out: {@link ANONYMOUS}, who may do nothing. */
    requester: localOnly<Requester>(),
  },
  ...TOKEN_CHANGE,
});
export type ExpireDelegationTokenCommand = CommandOf<typeof expireDelegationToken>;
export type ExpireDelegationTokenReply = ReplyOf<typeof expireDelegationToken>;

export const describeDelegationToken = query('DescribeDelegationToken', {
  field: 30,
  request: {
    /** Tokens that one of these principals owns or may renew; null: all. */
    owners: [1, optional(wrappedList(string))],
    consistency: [2, consistency],
  },
  reply: {
    /** By owner, oldest first, without their secrets. */
    tokens: [1, repeated(delegationToken)],
    readFrom: [2, readFrom],
  },
  needs: () => [onCluster('DESCRIBE')],
});
export type DescribeDelegationTokenCommand = CommandOf<typeof describeDelegationToken>;
export type DescribeDelegationTokenReply = ReplyOf<typeof describeDelegationToken>;
