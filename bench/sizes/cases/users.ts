/** Passwords, quotas and delegation tokens. */
import { randomBytes } from 'node:crypto';
import { must } from '../../../src/base/assert.ts';
import { decodeResponse, encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import { encodePrincipal } from '../../../src/net/kafka/wire/principal.ts';
import { batches } from '../batches.ts';
import { about, type Case } from '../case.ts';
import { ADMIN } from '../cluster/leader.ts';
import type { SizedCluster } from '../cluster/sized-cluster.ts';
import { command } from '../command.ts';
import { change, type Fields, kafka, library, method, page, type Words } from '../interfaces.ts';
import { requireNoErrors } from '../results.ts';
import { totalOf, userCount } from './counts.ts';

/** Kafka's number. */
const SCRAM_SHA_512 = 2;
const MECHANISM = 'SCRAM-SHA-512';
const SECRET = { iterations: 4096, salt: randomBytes(32) };
const KEY = randomBytes(64);
const RATE = 'producer_byte_rate';
const ADDS_ALL = { what: 'for all users', from: 'noUsers', to: 'filled' } as const;
const REMOVES_ALL = { what: 'removed for all users', to: 'noUsers' } as const;
const REMOVES_EXTRA = { from: 'extraUser', to: 'filled' } as const;
const FOR_ALL = { what: 'for all users' };
const NEW_TOKEN: Fields<'CreateDelegationToken'> = {
  owner: null,
  renewers: [],
  maxLifetimeMs: null,
  validateOnly: false,
};

function userLists(cluster: SizedCluster): readonly (readonly string[])[] {
  return batches(cluster, cluster.content.users, () => ({ bytes: 250 }));
}

function kafkaQuotas(cluster: SizedCluster) {
  const ops = [{ key: RATE, value: cluster.nextValue(), remove: false }];
  return userLists(cluster).map((some) => ({
    entries: some.map((entityName) => ({ entity: [{ entityType: 'user', entityName }], ops })),
    validateOnly: false,
  }));
}

/** The queries need quotas, also if they run alone. */
async function setQuotas(cluster: SizedCluster): Promise<Words> {
  for (const request of kafkaQuotas(cluster)) await cluster.request('AlterClientQuotas', request);
  await cluster.untilIdle();
  return {};
}

/** Gives every user a token, unless that was done. Returns a further one. */
async function newToken(cluster: SizedCluster): Promise<{ readonly tokenId: string; readonly hmac: Uint8Array }> {
  const admin = cluster.client(ADMIN);
  const create = (owner: string | null) => admin.execute({ kind: 'CreateDelegationToken', ...NEW_TOKEN, owner });
  const { users } = cluster.content;
  const owners = [`User:${must(users.at(-1), 'the shape has users')}`];
  if ((await admin.execute({ kind: 'DescribeDelegationToken', owners })).tokens.length === 0)
    for (const some of batches({ maxRecords: 100 }, users, () => ({ bytes: 0 })))
      await Promise.all(some.map((user) => create(`User:${user}`)));
  const { token, hmac } = await create(null);
  await cluster.untilIdle();
  return { tokenId: token.tokenId, hmac };
}

async function tokenWords(cluster: SizedCluster): Promise<Words> {
  return { hmac: Buffer.from((await newToken(cluster)).hmac).toString('base64') };
}

const PASSWORDS: readonly Case[] = [
  // Kafka's controllers list this request, but never respond to it.
  kafka('DescribeUserScramCredentials', () => [{ users: null }], {
    isBeyondKafka: true,
    expects: [userCount, ({ results }) => results.length],
  }),
  library('DescribeUserScramCredentials', () => [{ users: null }], {
    expects: [userCount, ({ users }) => users.length],
  }),
  command('users list', { prints: ['service-', userCount] }),
  page('/api/users', { expects: [userCount, totalOf] }),
  command('users add extra --password-file :file', {
    to: 'extraUser',
    words: ({ controllers }) => ({ file: controllers.write('password', 'password-of-extra\n') }),
  }),
  command('users remove extra --yes', REMOVES_EXTRA),
  change('set-password', () => ({ user: 'extra', password: 'password-of-extra' }), { to: 'extraUser' }),
  change('remove-user', () => ({ user: 'extra' }), REMOVES_EXTRA),
  method('setPassword', (admin) => admin.setPassword('extra', 'password-of-extra'), { to: 'extraUser' }),
  kafka(
    'AlterUserScramCredentials',
    (cluster) =>
      userLists(cluster).map((some) => ({
        deletions: some.map((name) => ({ name, mechanism: SCRAM_SHA_512 })),
        upsertions: [],
      })),
    REMOVES_ALL,
  ),
  kafka(
    'AlterUserScramCredentials',
    (cluster) =>
      userLists(cluster).map((some) => ({
        deletions: [],
        upsertions: some.map((name) => ({ name, mechanism: SCRAM_SHA_512, ...SECRET, saltedPassword: KEY })),
      })),
    ADDS_ALL,
  ),
  library(
    'AlterUserScramCredentials',
    (cluster) =>
      userLists(cluster).map((some) => ({
        deletions: some.map((name) => ({ name, mechanism: MECHANISM })),
        upsertions: [],
      })),
    REMOVES_ALL,
  ),
  library(
    'AlterUserScramCredentials',
    (cluster) =>
      userLists(cluster).map((some) => ({
        deletions: [],
        upsertions: some.map((name) => ({ name, mechanism: MECHANISM, ...SECRET, storedKey: KEY, serverKey: KEY })),
      })),
    ADDS_ALL,
  ),
];

const QUOTAS: readonly Case[] = [
  kafka('AlterClientQuotas', kafkaQuotas, { ...FOR_ALL, expects: [userCount, ({ entries }) => entries.length] }),
  kafka(
    'Envelope',
    (cluster) =>
      kafkaQuotas(cluster).map((request) => ({
        requestData: encodeRequest('AlterClientQuotas', 1, 0, 'bench', request),
        requestPrincipal: encodePrincipal({ type: 'User', name: ADMIN, tokenAuthenticated: false }),
        clientHostAddress: Uint8Array.of(127, 0, 0, 1),
      })),
    {
      what: 'with quotas for all users',
      expects: [
        userCount,
        ({ responseData }) =>
          requireNoErrors(decodeResponse('AlterClientQuotas', 1, responseData ?? new Uint8Array()).body).entries.length,
      ],
    },
  ),
  library(
    'AlterClientQuotas',
    (cluster) => {
      const changes = [{ key: RATE, value: cluster.nextValue() }];
      return userLists(cluster).map((some) => ({
        entries: some.map((name) => ({ entity: [{ type: 'user' as const, name }], changes })),
        validateOnly: false,
      }));
    },
    { ...FOR_ALL, expects: [userCount, ({ results }) => results.length] },
  ),
  library(
    'DescribeClientQuotas',
    (cluster) => setQuotas(cluster).then(() => [{ filter: { parts: [], strict: false } }]),
    {
      expects: [userCount, ({ entries }) => entries.length],
    },
  ),
  command('quotas describe', { words: setQuotas, prints: [RATE, userCount] }),
  command(`quotas alter --user service-0 --add-config ${RATE}=:value`, { words: setQuotas }),
];

/** Kafka's controllers take requests for tokens only from a broker that forwards them. */
const TOKENS: readonly Case[] = [
  library('CreateDelegationToken', (cluster) => newToken(cluster).then(() => [NEW_TOKEN])),
  library('RenewDelegationToken', async (cluster) => [
    { token: { hmac: (await newToken(cluster)).hmac }, periodMs: null, validateOnly: false },
  ]),
  library('ExpireDelegationToken', async (cluster) => [
    { token: { tokenId: (await newToken(cluster)).tokenId }, periodMs: null, validateOnly: false },
  ]),
  library('DescribeDelegationToken', (cluster) => newToken(cluster).then(() => [{ owners: null }]), {
    expects: [userCount, ({ tokens }) => tokens.filter(({ owner }) => owner.startsWith('User:service-')).length],
  }),
  kafka(
    'CreateDelegationToken',
    (cluster) =>
      newToken(cluster).then(() => [
        { ownerPrincipalType: null, ownerPrincipalName: null, renewers: [], maxLifetimeMs: -1 },
      ]),
    { isBeyondKafka: true },
  ),
  kafka('RenewDelegationToken', async (cluster) => [{ hmac: (await newToken(cluster)).hmac, renewPeriodMs: -1 }], {
    isBeyondKafka: true,
  }),
  kafka(
    'ExpireDelegationToken',
    async (cluster) => [{ hmac: (await newToken(cluster)).hmac, expiryTimePeriodMs: -1 }],
    { isBeyondKafka: true },
  ),
  command('tokens create', { words: tokenWords }),
  command('tokens renew --hmac :hmac', { words: tokenWords }),
  command('tokens expire --hmac :hmac --yes', { words: tokenWords }),
  command('tokens list', { words: tokenWords, prints: ['User:service-', userCount] }),
];

export const USERS: readonly Case[] = about(['users'], [...PASSWORDS, ...QUOTAS, ...TOKENS]);
