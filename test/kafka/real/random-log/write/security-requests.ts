/** Requests that change ACLs, SCRAM users and delegation tokens. */
import { MAX_INT64 } from '../../../../../src/net/kafka/wire/writer.ts';
import type { Release } from '../run-plan.ts';
import { SUPER_USERS } from './controllers.ts';
import type { Dice } from './dice.ts';
import type { RequestKind, RequestKinds, Scene } from './request-kind.ts';

const USERS = ['alice', 'bob', 'carol'];
const HOSTS = ['*', '*', '127.0.0.1', '::1', '10.0.0.0/8', '2001:db8::/32'];
/** Kafka's number for "any" in the filter of ACLs. */
const ANY = 1;
const CLUSTER = 4;
const PERIODS_MS = [-1, 0, 1, 500, 86_400_000, 86_400_000, Number.MAX_SAFE_INTEGER, MAX_INT64];
const MAX_TOKENS = 20;
/**
 * One for each mechanism, which no request deletes. If Kafka 4.4 applies the deletion of a mechanism's last user
 * together with a new user, its snapshots may lack the new one. The controller then dies at that user's deletion.
 */
const LASTING_CREDENTIALS = [1, 2].map((mechanism) => ({
  name: `lasting-${mechanism}`,
  mechanism,
  iterations: 4096,
  salt: new Uint8Array(16),
  saltedPassword: new Uint8Array(32),
}));

export const SECURITY_REQUESTS: RequestKinds = {
  'create ACLs': {
    weight: 30,
    send: ({ dice, kafka, plan }) => {
      const acls = dice.few(4, () => acl(dice, plan.release));
      return kafka.send('CreateAcls', { creations: dice.chance(10) ? [...acls, ...acls] : acls });
    },
  },
  'delete ACLs': {
    weight: 15,
    send: ({ dice, kafka }) => {
      const filters = dice.few(3, () => ({
        ...{ resourceTypeFilter: dice.chance(30) ? ANY : dice.between(2, 7), patternTypeFilter: ANY },
        ...{ resourceNameFilter: null, principalFilter: null, hostFilter: dice.chance(70) ? null : '*' },
        ...{ operation: dice.chance(50) ? ANY : dice.between(2, 14), permissionType: dice.between(ANY, 3) },
      }));
      return kafka.send('DeleteAcls', { filters });
    },
  },
  'set SCRAM passwords': {
    weight: 20,
    send: async ({ dice, kafka }) => {
      const upsertions = dice.few(3, () => ({
        ...credentialId(dice),
        iterations: dice.pick([4096, 4096, 8192, 16_384, 1]),
        salt: dice.bytes(dice.pick([0, 16, 16, 500])),
        saltedPassword: dice.bytes(dice.pick([1, 32, 64])),
      }));
      // Each time, because a run may begin at a metadata.version without SCRAM.
      await kafka.send('AlterUserScramCredentials', { upsertions: LASTING_CREDENTIALS, deletions: [] });
      return kafka.send('AlterUserScramCredentials', { upsertions, deletions: [] });
    },
  },
  'delete SCRAM passwords': {
    weight: 15,
    send: ({ dice, kafka }) =>
      kafka.send('AlterUserScramCredentials', { upsertions: [], deletions: dice.few(3, () => credentialId(dice)) }),
  },
  'create a token': {
    weight: 15,
    send: (scene) => (scene.tokens.length < MAX_TOKENS ? createToken(scene) : undefined),
  },
  'renew a token': tokenChange(10, ({ dice, kafka }, { user, hmac }) =>
    kafka.forward(user, 'RenewDelegationToken', { hmac, renewPeriodMs: dice.pick(PERIODS_MS) }),
  ),
  'shorten the life of a token': tokenChange(5, ({ dice, kafka }, { user, hmac }) =>
    kafka.forward(user, 'ExpireDelegationToken', { hmac, expiryTimePeriodMs: dice.pick(PERIODS_MS) }),
  ),
  'delete a token': tokenChange(10, ({ kafka, tokens }, token) => {
    tokens.splice(tokens.indexOf(token), 1);
    return kafka.forward(token.user, 'ExpireDelegationToken', { hmac: token.hmac, expiryTimePeriodMs: -1 });
  }),
};

function acl(dice: Dice, release: Release) {
  const resourceType = dice.between(2, 7);
  return {
    resourceType,
    resourceName: resourceType === CLUSTER ? 'kafka-cluster' : dice.text(['*', 'topic-1', 'topic-']),
    resourcePatternType: dice.between(3, 4),
    principal: `${dice.pick(['User:', 'User:', 'User:', 'Group:', ':', ''])}${dice.text(USERS)}`,
    host: dice.text(HOSTS),
    operation: dice.between(2, release === '3.9.2' ? 14 : 15),
    permissionType: dice.between(2, 3),
  };
}

function credentialId(dice: Dice): { readonly name: string; readonly mechanism: number } {
  return { name: dice.text(USERS), mechanism: dice.between(1, 2) };
}

async function createToken({ dice, kafka, tokens }: Scene): Promise<object | null> {
  const user = dice.pick(SUPER_USERS);
  const owner = dice.chance(50) ? null : dice.text(USERS);
  const renewers = [user, ...dice.few(3, () => dice.text(USERS))];
  const response = await kafka.forward(user, 'CreateDelegationToken', {
    ...{ ownerPrincipalType: owner === null ? null : dice.pick(['User', 'User', 'Group']), ownerPrincipalName: owner },
    renewers: dice.chance(20) ? [] : renewers.map((principalName) => ({ principalType: 'User', principalName })),
    maxLifetimeMs: dice.pick(PERIODS_MS),
  });
  if (response?.errorCode === 0) tokens.push({ user, hmac: response.hmac });
  return response;
}

function tokenChange(
  weight: number,
  send: (scene: Scene, token: Scene['tokens'][number]) => Promise<object | null>,
): RequestKind {
  return {
    weight,
    send: (scene) => (scene.tokens.length === 0 ? undefined : send(scene, scene.dice.pick(scene.tokens))),
  };
}
