/** `quorate tokens …`: manages delegation tokens. A token's secret is printed only once, when it is created. */

import { usageError } from '../../base/common-errors.ts';
import { errorOf, type Failure, isFailure, succeeded } from '../../base/error.ts';
import { textTable } from '../../base/text/text-table.ts';
import type { DelegationToken } from '../../metadata/security/security-records.ts';
import type { ChangedToken, TokenSelector } from '../../schema/commands/tokens.ts';
import type { CliContext } from '../cli-context.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { execute, withAdmin } from '../connection/cluster-access.ts';
import { ask, CONSISTENCY } from '../connection/consistency.ts';
import { argument, DRY_RUN, gather, option, wholeNumber } from '../options.ts';

const MAX_MS = 3_153_600_000_000;
const milliseconds = wholeNumber(-1, MAX_MS);

const SELECTOR = [
  argument('[id]', 'id of the token, as in quorate tokens list'),
  option('--hmac <base64>', "the token's secret, instead of its id"),
] as const;
type SelectorOptions = OptionsOf<typeof SELECTOR>;

const CREATE = [
  option('--owner-principal <User:name>', 'the user that the token belongs to (default: you)'),
  option('--renewer-principal <User:name>', 'a user who may renew the token, besides its owner; repeatable', gather),
  option(
    '--max-life-time-period <ms>',
    'maximum lifetime of the token, including renewals (default: the most that controllers allow)',
    milliseconds,
  ),
  DRY_RUN,
] as const;

const RENEW = [
  ...SELECTOR,
  option(
    '--renew-time-period <ms>',
    'new time until it expires (default: the most that controllers allow)',
    milliseconds,
  ),
  DRY_RUN,
] as const;

const EXPIRE = [
  ...SELECTOR,
  YES,
  option('--expiry-time-period <ms>', 'new time until it expires (default: remove it now)', milliseconds),
  DRY_RUN,
] as const;

const LIST = [
  CONSISTENCY,
  option('--owner-principal <User:name>', 'only tokens that this user owns or may renew; repeatable', gather),
] as const;

export const TOKENS_COMMANDS = group(
  command('create', 'create a token, and print its secret this one time', CREATE, create),
  command('renew', 'make a token expire later', RENEW, renew),
  command('expire', 'remove a token, or make it expire sooner', EXPIRE, expire),
  command('list', 'list tokens, without their secrets', LIST, list),
);

async function create({ io, print }: CliContext, options: OptionsOf<typeof CREATE>): Promise<void> {
  const validateOnly = options.dryRun === true;
  const { token, hmac } = await execute(io, options, {
    kind: 'CreateDelegationToken',
    owner: options.ownerPrincipal ?? null,
    renewers: options.renewerPrincipal ?? [],
    maxLifetimeMs: requested(options.maxLifeTimePeriod),
    validateOnly,
  });
  const secret = Buffer.from(hmac).toString('base64');
  const { tokenId, ...rest } = shownToken(token);
  const data = validateOnly ? { ...rest, dryRun: true } : { tokenId, hmac: secret, ...rest };
  print(data, () => {
    const { owner, expires, latest } = rest;
    const until = `until ${expires}. It can be renewed until ${latest}`;
    if (validateOnly) return [`A token for ${owner} can be created. It would be valid ${until}.`];
    return [`token id  ${tokenId}`, `HMAC      ${secret}`, `It lasts ${until}.`];
  });
}

async function renew(context: CliContext, options: OptionsOf<typeof RENEW>, id?: string): Promise<void> {
  const token = selectorOf(id, options);
  const validateOnly = options.dryRun === true;
  const periodMs = requested(options.renewTimePeriod);
  const reply = await execute(context.io, options, { kind: 'RenewDelegationToken', token, periodMs, validateOnly });
  printChanged(context, options, reply.result, ({ tokenId, expires }) =>
    validateOnly ? `Token ${tokenId} can be renewed until ${expires}.` : `Token ${tokenId} is valid until ${expires}.`,
  );
}

async function expire(context: CliContext, options: OptionsOf<typeof EXPIRE>, id?: string): Promise<void> {
  const token = selectorOf(id, options);
  const validateOnly = options.dryRun === true;
  const period = options.expiryTimePeriod ?? -1;
  const periodMs = period < 0 ? null : period;
  const command = { kind: 'ExpireDelegationToken', token, periodMs } as const;
  const reply = await withAdmin(context.io, options, async (admin) => {
    if (!validateOnly && options.yes !== true) {
      const { tokenId } = succeeded((await admin.execute({ ...command, validateOnly: true })).result);
      const change = periodMs === null ? 'be removed' : `expire within ${periodMs} ms`;
      const what = `Token ${tokenId} will ${change}. Programs that use this token cannot authenticate any more`;
      await confirm(context.io, options, what, periodMs !== null);
    }
    return admin.execute({ ...command, validateOnly });
  });
  printChanged(context, options, reply.result, ({ tokenId, expires }) => {
    if (periodMs === null) return `Token ${tokenId} ${validateOnly ? 'can be' : 'is'} removed.`;
    return `Token ${tokenId} ${validateOnly ? 'can expire' : 'expires'} at ${expires}.`;
  });
}

async function list({ io, print }: CliContext, options: OptionsOf<typeof LIST>): Promise<void> {
  const owners = options.ownerPrincipal ?? null;
  const reply = await ask(io, options, { kind: 'DescribeDelegationToken', owners });
  const shown = reply.tokens.map(shownToken);
  print(shown, () =>
    textTable(shown, {
      'token id': (token) => token.tokenId,
      owner: (token) => token.owner,
      requester: (token) => token.requester,
      renewers: (token) => token.renewers.join(','),
      issued: (token) => token.issued,
      expires: (token) => token.expires,
      latest: (token) => token.latest,
    }),
  );
}

/** In Kafka's tool, -1 means the controllers' default. */
function requested(periodMs: number | undefined): number | null {
  return periodMs === undefined || periodMs < 0 ? null : periodMs;
}

function selectorOf(tokenId: string | undefined, { hmac }: SelectorOptions): TokenSelector {
  if (tokenId !== undefined && hmac === undefined) return { tokenId };
  if (tokenId !== undefined || hmac === undefined) throw usageError('give the id of the token, or --hmac');
  const bytes = Buffer.from(hmac, 'base64');
  // Buffer.from ignores characters that are not base64. The message must not contain the secret.
  if (bytes.toString('base64') !== hmac) throw usageError('the value of --hmac is not complete, or not base64');
  return { hmac: new Uint8Array(bytes) };
}

function shownToken(token: DelegationToken) {
  const { tokenId, owner, requester, renewers } = token;
  return {
    tokenId,
    owner,
    requester,
    renewers,
    issued: new Date(token.issueTimestampMs).toISOString(),
    expires: new Date(token.expiryTimestampMs).toISOString(),
    latest: new Date(token.maxTimestampMs).toISOString(),
  };
}

function printChanged(
  { print }: CliContext,
  options: OptionsOf<[typeof DRY_RUN]>,
  result: ChangedToken | Failure,
  textOf: (changed: { readonly tokenId: string; readonly expires: string }) => string,
): void {
  if (isFailure(result)) throw errorOf(result);
  const changed = { tokenId: result.tokenId, expires: new Date(result.expiryTimestampMs).toISOString() };
  const data = { ...changed, dryRun: options.dryRun === true };
  print(data, () => [textOf(changed)]);
}
