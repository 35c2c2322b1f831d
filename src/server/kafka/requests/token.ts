/** Delegation token requests in Kafka's protocol. Brokers answer DescribeDelegationToken themselves. */
import { ERROR_NUMBERS, type Failure, isFailure } from '../../../base/error.ts';
import { ANONYMOUS, type Requester } from '../../../schema/commands/tokens.ts';
import { kafkaError } from '../errors.ts';
import { NO_TOKEN } from '../refused-commands.ts';
import { type Context, type Handler, run } from '../serving.ts';

/**
 * The requester; null: the client has not authenticated, or has used a token. By Kafka's rules, not even super users
 * may do everything here.
 */
function requesterOf({ caller, origin, isTokenAuthenticated }: Context): Requester | null {
  const { principal } = origin;
  if (principal === null || principal === ANONYMOUS || caller?.isAnonymous === true || isTokenAuthenticated)
    return null;
  return { principal, mayAll: false };
}

/** Refusals by roles or ACLs have an error code of their own here. */
function tokenError(failure: Failure): number {
  const isRefusal = failure.code === 'CLUSTER_AUTHORIZATION_FAILED';
  return isRefusal ? ERROR_NUMBERS.DELEGATION_TOKEN_AUTHORIZATION_FAILED : kafkaError(failure);
}

function typeAndName(principal: string): { readonly type: string; readonly name: string } {
  const colon = principal.indexOf(':');
  return { type: principal.slice(0, colon), name: principal.slice(colon + 1) };
}

export const createDelegationToken: Handler<'CreateDelegationToken'> = ({ body }, context, respond) => {
  const caller = requesterOf(context);
  const { ownerPrincipalType, ownerPrincipalName, renewers, maxLifetimeMs } = body;
  const requester = caller?.principal ?? context.origin.principal ?? ANONYMOUS;
  const owner = ownerPrincipalName ? `${ownerPrincipalType ?? 'User'}:${ownerPrincipalName}` : requester;
  const principals = {
    principalType: typeAndName(owner).type,
    principalName: typeAndName(owner).name,
    tokenRequesterPrincipalType: typeAndName(requester).type,
    tokenRequesterPrincipalName: typeAndName(requester).name,
  };
  const refuse = (errorCode: number): void => respond({ errorCode, ...principals, ...NO_TOKEN });
  if (caller === null) {
    refuse(ERROR_NUMBERS.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED);
    return;
  }
  const command = {
    kind: 'CreateDelegationToken',
    owner,
    renewers: renewers.map(({ principalType, principalName }) => `${principalType}:${principalName}`),
    maxLifetimeMs: maxLifetimeMs > 0 ? maxLifetimeMs : null,
    validateOnly: false,
    requester: caller,
  } as const;
  run(context, command, (reply, failure) => {
    if (reply === null) refuse(tokenError(failure));
    else respond({ errorCode: ERROR_NUMBERS.NONE, ...principals, ...reply.token, hmac: reply.hmac });
  });
};

type Kind = 'RenewDelegationToken' | 'ExpireDelegationToken';

function change(
  kind: Kind,
  hmac: Uint8Array,
  periodMs: number | null,
  context: Context,
  respond: (fields: { readonly errorCode: number; readonly expiryTimestampMs: number }) => void,
): void {
  const requester = requesterOf(context);
  if (requester === null) {
    respond({ errorCode: ERROR_NUMBERS.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, ...NO_TOKEN });
    return;
  }
  // Copied, because the message is released with the request.
  const command = { kind, token: { hmac: new Uint8Array(hmac) }, periodMs, validateOnly: false, requester } as const;
  run(context, command, (reply, problem) => {
    const result = reply?.result ?? problem;
    if (isFailure(result)) respond({ errorCode: tokenError(result), ...NO_TOKEN });
    else respond({ errorCode: ERROR_NUMBERS.NONE, expiryTimestampMs: result.expiryTimestampMs });
  });
}

export const renewDelegationToken: Handler<'RenewDelegationToken'> = ({ body }, context, respond) => {
  change('RenewDelegationToken', body.hmac, body.renewPeriodMs > 0 ? body.renewPeriodMs : null, context, respond);
};

export const expireDelegationToken: Handler<'ExpireDelegationToken'> = ({ body }, context, respond) => {
  const { hmac, expiryTimePeriodMs } = body;
  change('ExpireDelegationToken', hmac, expiryTimePeriodMs < 0 ? null : expiryTimePeriodMs, context, respond);
};
