/** Commands for delegation tokens, with Kafka's names and semantics. */

import { type Failure, failure, isFailure } from '../../base/error.ts';
import type { DelegationToken } from '../../metadata/security/security-records.ts';
import { inlineOutcome } from '../failures.ts';
import { bool, bytes, localOnly, optional, repeated, string, uint64, wrappedList } from '../fields.ts';
import { message } from '../message.ts';
import { oneofProperty } from '../oneof.ts';
import { type Changes, change, done, query } from './declared.ts';
import { onCluster } from './needs.ts';
import { consistency, type Query, type QueryReply, readFrom } from './query.ts';

/** The principal of clients that have not authenticated. */
export const ANONYMOUS = 'User:ANONYMOUS';

/**
 * The client that sends a command. The server adds it, as known from the connection or the broker that forwards the
 * request.
 */
export interface Requester {
  /** Such as `User:alice`. */
  readonly principal: string;
  /** The requester may change all tokens. */
  readonly mayAll: boolean;
}

/** A command that depends on its requester. */
export interface WithRequester {
  /** The controller sets it, and a client's value is not sent. Left out: `User:ANONYMOUS`, who may do nothing. */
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

/** Creates a token with which a client can log in as the token's owner. */
export interface CreateDelegationTokenCommand extends WithRequester {
  readonly kind: 'CreateDelegationToken';
  /** A principal, such as `User:alice`; null: the requester. */
  readonly owner: string | null;
  /** The principals that may renew it, besides its owner. */
  readonly renewers: readonly string[];
  /** null, or more than the controllers allow: their maximum. */
  readonly maxLifetimeMs: number | null;
  /** Checks everything, but changes nothing. */
  readonly validateOnly: boolean;
}

/** The reply to {@link CreateDelegationTokenCommand}. */
export interface CreateDelegationTokenReply {
  readonly kind: 'CreateDelegationToken';
  /** It has no id if the command was only checked. */
  readonly token: DelegationToken;
  /** The secret of the token, which only the requester gets; empty if the command was only checked. */
  readonly hmac: Uint8Array;
}

export const createDelegationToken = change<CreateDelegationTokenCommand, CreateDelegationTokenReply>(
  'CreateDelegationToken',
  {
    field: 27,
    request: {
      owner: [1, optional(string)],
      renewers: [2, repeated(string)],
      maxLifetimeMs: [3, optional(uint64)],
      validateOnly: [4, bool],
      requester: localOnly,
    },
    reply: {
      token: [1, delegationToken],
      hmac: [2, bytes],
    },
    // No right is needed to create a token for oneself.
    needs: ({ owner, requester }) =>
      owner === null || owner === requester?.principal
        ? []
        : [{ operation: 'CREATE_TOKENS', resourceType: 'USER', resourceName: owner }],
    changes: ({ token }) => ({ items: [done(token.tokenId)], more: { owner: token.owner } }),
  },
);

/** A token is named by its secret or by its id. */
export type TokenSelector = { readonly hmac: Uint8Array } | { readonly tokenId: string };

const tokenSelector = oneofProperty<TokenSelector>(
  { hmac: [1, bytes], tokenId: [2, string] },
  'the request names no token; give its hmac or its id',
);

/** A token after it was renewed or expired. */
export interface ChangedToken {
  readonly tokenId: string;
  /** When the token expires now, in milliseconds since 1970. */
  readonly expiryTimestampMs: number;
}

const CHANGED_TOKEN = { tokenId: [1, string], expiryTimestampMs: [2, uint64] } as const;

/** What renewing and expiring a token have in common. The controller checks the token's owner, so no ACL is needed. */
const TOKEN_CHANGE = {
  reply: { result: inlineOutcome(CHANGED_TOKEN, 3) },
  role: 'readOnly',
  needs: () => [],
  changes: ({ result }: { readonly result: ChangedToken | Failure }): Changes => ({
    items: [isFailure(result) ? { name: null, failure: failure(result.code, '') } : done(result.tokenId)],
  }),
} as const;

/** Extends the lifetime of a token, up to its maximum. */
export interface RenewDelegationTokenCommand extends WithRequester {
  readonly kind: 'RenewDelegationToken';
  readonly token: TokenSelector;
  /** Milliseconds from now; null, or more than the controllers allow: their maximum. */
  readonly periodMs: number | null;
  /** Checks everything, but changes nothing. */
  readonly validateOnly: boolean;
}

/** The reply to {@link RenewDelegationTokenCommand}. */
export interface RenewDelegationTokenReply {
  readonly kind: 'RenewDelegationToken';
  readonly result: ChangedToken | Failure;
}

export const renewDelegationToken = change<RenewDelegationTokenCommand, RenewDelegationTokenReply>(
  'RenewDelegationToken',
  {
    field: 28,
    request: {
      token: [1, tokenSelector],
      periodMs: [2, optional(uint64)],
      validateOnly: [3, bool],
      requester: localOnly,
    },
    ...TOKEN_CHANGE,
  },
);

/** Sets the time at which a token expires, or removes the token. */
export interface ExpireDelegationTokenCommand extends WithRequester {
  readonly kind: 'ExpireDelegationToken';
  readonly token: TokenSelector;
  /** Milliseconds from now; null: the token is removed at once. */
  readonly periodMs: number | null;
  /** Checks everything, but changes nothing. */
  readonly validateOnly: boolean;
}

/** The reply to {@link ExpireDelegationTokenCommand}. */
export interface ExpireDelegationTokenReply {
  readonly kind: 'ExpireDelegationToken';
  readonly result: ChangedToken | Failure;
}

export const expireDelegationToken = change<ExpireDelegationTokenCommand, ExpireDelegationTokenReply>(
  'ExpireDelegationToken',
  {
    field: 29,
    request: {
      token: [1, tokenSelector],
      periodMs: [2, optional(uint64)],
      validateOnly: [3, bool],
      requester: localOnly,
    },
    ...TOKEN_CHANGE,
  },
);

/** Lists delegation tokens, without their secrets. */
export interface DescribeDelegationTokenCommand extends Query {
  readonly kind: 'DescribeDelegationToken';
  /** Only tokens that one of these principals owns or may renew; null: all. */
  readonly owners: readonly string[] | null;
}

/** The reply to {@link DescribeDelegationTokenCommand}. */
export interface DescribeDelegationTokenReply extends QueryReply {
  readonly kind: 'DescribeDelegationToken';
  /** Without their secrets. */
  readonly tokens: readonly DelegationToken[];
}

export const describeDelegationToken = query<DescribeDelegationTokenCommand, DescribeDelegationTokenReply>(
  'DescribeDelegationToken',
  {
    field: 30,
    servedBy: 'any controller',
    request: {
      owners: [1, optional(wrappedList(string))],
      consistency: [2, consistency],
    },
    reply: {
      tokens: [1, repeated(delegationToken)],
      readFrom: [2, readFrom],
    },
    needs: () => [onCluster('DESCRIBE')],
  },
);
