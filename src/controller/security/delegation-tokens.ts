/**
 * Delegation tokens, by Kafka's rules. Users create them for themselves, or for others if allowed. Owner and renewers
 * can renew and expire them.
 *
 * Invariants:
 * 1. No token expires later than its maximum.
 * 2. An expired token cannot be renewed.
 * 3. No token is created beyond its owner's limit. Unlike in Kafka there is one, because a user needs no permission for
 *    its own tokens, and every node keeps them all in memory.
 */
import { type Failure, failure, isFailure } from '../../base/error.ts';
import { timeText } from '../../base/text/time-text.ts';
import { randomUuid } from '../../base/uuid.ts';
import { hasExpired, tokenWeight } from '../../metadata/entity-tables.ts';
import type { DelegationToken } from '../../metadata/security/security-records.ts';
import {
  ANONYMOUS,
  type ChangedToken,
  type CreateDelegationTokenCommand,
  type DescribeDelegationTokenCommand,
  type ExpireDelegationTokenCommand,
  type RenewDelegationTokenCommand,
  type Requester,
  type TokenSelector,
} from '../../schema/commands/tokens.ts';
import type { Decision } from '../context.ts';
import { failed, inBatches, type Outcome, type Records, type Steps, type TickOutcome, unit } from '../outcome.ts';
import { inParts, type QuerySteps, type ReadContext } from '../query-steps.ts';
import { listed } from '../values-in-order.ts';

/** For one principal. Texts in Kafka's records have at most 32,767 bytes, and a character takes up to three. */
const MAX_LETTERS = 10_000;
/** For all renewers of a token together. */
const MAX_RENEWER_LETTERS = 100_000;
const TOKENS_PER_STEP = 1_000;
/** The work to describe and send a token. */
const DESCRIBE = 2_000;
const NO_REQUESTER: Requester = { principal: ANONYMOUS, mayAll: false };

export function createDelegationToken(
  { state, options, random, now }: Decision,
  { owner: named, renewers, maxLifetimeMs, validateOnly, requester = NO_REQUESTER }: CreateDelegationTokenCommand,
): Outcome {
  const { signToken, tokenMaxLifetimeMs, tokenExpiryTimeMs } = options;
  const owner = named ?? requester.principal;
  const problem = ownerProblem(owner) ?? renewersProblem(renewers);
  if (signToken === null || problem !== null) return failed(problem ?? DISABLED);
  const nowMs = now.wallMs;
  const maxTimestampMs = nowMs + shorter(maxLifetimeMs, tokenMaxLifetimeMs);
  const token: DelegationToken = {
    tokenId: validateOnly ? '' : randomUuid(random),
    owner,
    requester: requester.principal,
    renewers,
    issueTimestampMs: nowMs,
    expiryTimestampMs: Math.min(maxTimestampMs, nowMs + tokenExpiryTimeMs),
    maxTimestampMs,
  };
  if (state.delegationTokens.weightOf(owner) + tokenWeight(token) > options.maxTokensPerOwner)
    return failed(tooMany(owner, options.maxTokensPerOwner)); // invariant 3
  const hmac = validateOnly ? new Uint8Array(0) : signToken(token.tokenId);
  return {
    kind: 'records',
    records: validateOnly ? [] : [{ kind: 'DelegationToken', ...token }],
    reply: { kind: 'CreateDelegationToken', token, hmac },
  };
}

export function renewDelegationToken(decision: Decision, command: RenewDelegationTokenCommand): Outcome {
  const { now, options } = decision;
  return change(decision, command, (token) => {
    if (hasExpired(token, now.wallMs)) return expired(token);
    return now.wallMs + shorter(command.periodMs, options.tokenExpiryTimeMs);
  });
}

export function expireDelegationToken(decision: Decision, command: ExpireDelegationTokenCommand): Outcome {
  const { now } = decision;
  return change(decision, command, (token) => {
    if (command.periodMs === null) return 'now';
    return hasExpired(token, now.wallMs) ? expired(token) : now.wallMs + command.periodMs;
  });
}

/** Changes when a token expires, if the requester may do that. `endOf`: the new time, or why it is not possible. */
function change(
  decision: Decision,
  command: RenewDelegationTokenCommand | ExpireDelegationTokenCommand,
  endOf: (token: DelegationToken) => number | 'now' | Failure,
): Outcome {
  let result: ChangedToken | Failure = DISABLED;
  function* steps(): Steps {
    const token = yield* find(decision, command.token, command.requester ?? NO_REQUESTER);
    if (isFailure(token)) {
      result = token;
      return;
    }
    const end = endOf(token);
    if (typeof end === 'object') {
      result = end;
      return;
    }
    const { tokenId } = token;
    const expiryTimestampMs = end === 'now' ? decision.now.wallMs : Math.min(token.maxTimestampMs, end);
    result = { tokenId, expiryTimestampMs };
    if (command.validateOnly) return;
    yield [
      end === 'now'
        ? { kind: 'RemoveDelegationToken', tokenId }
        : { kind: 'DelegationToken', ...token, expiryTimestampMs },
    ];
  }
  return unit('delegation token', steps(), () => ({ kind: command.kind, result }));
}

function* find(
  { state, options, tokenHmacs }: Decision,
  selector: TokenSelector,
  { principal, mayAll }: Requester,
): Generator<readonly [], DelegationToken | Failure, void> {
  const { signToken } = options;
  if (signToken === null) return DISABLED;
  const tokens = state.delegationTokens;
  const id = 'tokenId' in selector ? selector.tokenId : yield* tokenHmacs.idOf(selector.hmac, tokens, signToken);
  const token = id === null ? undefined : tokens.get(id);
  if (token === undefined) {
    const which = 'tokenId' in selector ? `id ${selector.tokenId}` : 'this HMAC';
    return failure('DELEGATION_TOKEN_NOT_FOUND', `there is no delegation token with ${which}; it may have expired`);
  }
  if (mayAll || token.owner === principal || token.renewers.includes(principal)) return token;
  const who = `${principal} is neither the owner nor a renewer of the delegation token ${token.tokenId}`;
  return failure('DELEGATION_TOKEN_OWNER_MISMATCH', who);
}

const DISABLED: Failure = failure(
  'DELEGATION_TOKEN_AUTH_DISABLED',
  'delegation tokens are disabled: give all controllers and brokers the same delegation.token.secret.key',
);

function tooMany(owner: string, max: number): Failure {
  const what = `${owner} may own at most ${max} delegation tokens, and one with many renewers counts as several`;
  const way = 'remove some with `quorate tokens expire`, or raise quorate.limits.maxTokensPerOwner on the controllers';
  return failure('POLICY_VIOLATION', `${what}; ${way}`);
}

function expired({ tokenId, expiryTimestampMs }: DelegationToken): Failure {
  const when = timeText(expiryTimestampMs);
  return failure('DELEGATION_TOKEN_EXPIRED', `the delegation token ${tokenId} expired at ${when}`);
}

/** The requested time, limited to the allowed one. 0 and less mean the allowed time. */
function shorter(requestedMs: number | null, maxMs: number): number {
  return requestedMs === null || requestedMs <= 0 ? maxMs : Math.min(requestedMs, maxMs);
}

function ownerProblem(owner: string): Failure | null {
  if (owner !== ANONYMOUS) return principalProblem(owner, /^[^:]+:./s, 'is not a principal with a type and a name');
  const why = 'you are not authenticated, so the token would have no owner: name one';
  return failure('DELEGATION_TOKEN_REQUEST_NOT_ALLOWED', why);
}

function renewersProblem(renewers: readonly string[]): Failure | null {
  let letters = 0;
  for (const renewer of renewers) {
    const problem = principalProblem(renewer, /^User:./s, 'is not a user');
    if (problem !== null) return problem;
    letters += renewer.length;
  }
  if (letters <= MAX_RENEWER_LETTERS) return null;
  return failure(
    'INVALID_REQUEST',
    `the renewers have ${letters} characters in total; at most ${MAX_RENEWER_LETTERS} are allowed`,
  );
}

function principalProblem(principal: string, form: RegExp, what: string): Failure | null {
  if (!form.test(principal)) {
    return failure('INVALID_PRINCIPAL_TYPE', `'${principal.slice(0, 100)}' ${what}; write User:name`);
  }
  if (principal.length <= MAX_LETTERS) return null;
  return failure(
    'INVALID_REQUEST',
    `a principal has ${principal.length} characters; at most ${MAX_LETTERS} are allowed`,
  );
}

export function describeDelegationTokens(context: ReadContext, { owners }: DescribeDelegationTokenCommand): QuerySteps {
  const wanted = owners === null ? null : new Set(owners);
  const items = listed(context, {
    values: context.state.delegationTokens.values(),
    isWanted: ({ owner, renewers }) => wanted === null || [owner, ...renewers].some((each) => wanted.has(each)),
    keyOf: ownerAndAge,
    textsOf: ({ tokenId, owner, requester, renewers }) => [tokenId, owner, requester, ...renewers],
    itemOf: (token) => token,
    cost: DESCRIBE,
  });
  return inParts(items, (tokens) => ({ kind: 'DescribeDelegationToken', tokens }));
}

/** The sort key for lists of tokens. */
function ownerAndAge({ owner, issueTimestampMs, tokenId }: DelegationToken): string {
  return [owner, String(issueTimestampMs).padStart(16, '0'), tokenId].join('\0');
}

/** Removes expired tokens. */
export function sweepDelegationTokens({ state, options, now }: Decision): TickOutcome | null {
  function* records(): Records {
    let seen = 0;
    for (const token of state.delegationTokens.values()) {
      if (++seen % TOKENS_PER_STEP === 0) yield null;
      if (hasExpired(token, now.wallMs)) yield { kind: 'RemoveDelegationToken', tokenId: token.tokenId };
    }
  }
  const outcome = unit('expired delegation tokens', inBatches(options, records()), () => null);
  return outcome.kind === 'records' && outcome.records.length === 0 ? null : outcome;
}
