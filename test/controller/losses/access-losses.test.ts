/** Changes of ACLs and passwords that would lock out a broker or their author. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ACCEPTED_RISKS } from '../../../src/base/settings/accepted-risks.ts';
import type { Client } from '../../../src/controller/access/client.ts';
import { GuardedController } from '../../../src/controller/access/guarded-controller.ts';
import type { Acl, ScramCredential, ScramMechanism } from '../../../src/metadata/security/security-records.ts';
import type { AlterUserScramCredentialsReply, Command } from '../../../src/schema/commands/commands.ts';
import { allow, client, deny } from '../access/clients.ts';
import { changeSettings, heartbeat, startBroker, worldOf } from '../requests.ts';
import type { World } from '../world.ts';

const EVERYONE = { rules: { kind: 'acls', allowsIfNoAcl: true } } as const;
const ROOT = client('root', { isSuper: true });
const OF_BROKER = allow('CLUSTER_ACTION', null, { principal: 'User:broker' });
const OF_ALICE = allow('ALTER', null);
const OF_PROMETHEUS = allow('DESCRIBE', null, { principal: 'User:prometheus' });
const SHA_256 = 'SCRAM-SHA-256';
const SHA_512 = 'SCRAM-SHA-512';

const add = (...acls: Acl[]) => ({ kind: 'CreateAcls', acls, validateOnly: false }) as const;
const remove = (...filters: Acl[]) => ({ kind: 'DeleteAcls', filters, validateOnly: false }) as const;

/** Broker 1 sends its heartbeats as this client. */
function cluster(broker: Client, ...acls: Acl[]): World {
  const world = worldOf('native');
  world.run(add(...acls));
  world.run(heartbeat(world, 1), broker);
  return world;
}

/** Decides the command as the driver does, and writes nothing. */
function verdict(world: World, author: Client, command: Command): string {
  const outcome = new GuardedController(world.controller, world.state, () => null).execute(
    author,
    command,
    world.now,
    0,
  );
  return outcome.kind === 'failed' ? `${outcome.failure.code}: ${outcome.failure.message}` : 'done';
}

function acceptRisk(world: World): void {
  changeSettings(world, { resourceType: 'BROKER', resourceName: '' }, { [ACCEPTED_RISKS]: 'lock-out' });
}

test('refuses the first ACL on the cluster, unless the request allows the brokers and its author too', () => {
  const [broker, alice] = [client('broker', EVERYONE), client('alice', EVERYONE)];
  const world = cluster(broker);
  const refused = verdict(world, alice, add(OF_PROMETHEUS));
  expect(refused).toMatch(
    /^POLICY_VIOLATION: .*broker 1 \(User:broker at 10.0.0.1\) would lose ClusterAction, and you /,
  );
  expect(verdict(world, alice, { ...add(OF_PROMETHEUS), validateOnly: true })).toBe(refused);
  expect(verdict(world, alice, add(OF_PROMETHEUS, OF_BROKER))).toContain('because you (User:alice at');
  expect(verdict(world, alice, add(OF_PROMETHEUS, OF_BROKER, OF_ALICE))).toBe('done');
  expect(verdict(world, alice, add(allow('READ', 'orders')))).toBe('done');
  // An invalid ACL is not stored, so it allows nothing.
  expect(verdict(world, ROOT, add(OF_PROMETHEUS, { ...OF_BROKER, resourceName: '*' }))).toContain('broker 1');
});

test.each<readonly [string, Client, Command]>([
  ["the removal of a broker's ACL", ROOT, remove(OF_BROKER)],
  ["a denial for a broker's address", ROOT, add(deny('ALL', null, { principal: 'User:*', host: '10.0.0.1' }))],
  ["the removal of the author's ACL", client('alice'), remove(OF_ALICE)],
  ['a denial for the author', client('alice'), add(deny('ALTER', null))],
])('refuses %s until the risk is accepted', (_, author, command) => {
  const world = cluster(client('broker'), OF_BROKER, OF_ALICE);
  expect(verdict(world, author, command)).toMatch(/^POLICY_VIOLATION: .* would lose .*risks=lock-out/);
  expect(world.run(command, author).batches).toEqual([]);
  acceptRisk(world);
  expect(verdict(world, author, command)).toBe('done');
});

test.each<readonly [string, Client, Command]>([
  ['another admin', client('broker'), remove(OF_ALICE)],
  ['another address', client('broker'), add(deny('ALL', null, { principal: 'User:*', host: '10.0.0.2' }))],
  ['a broker that is a super user', client('broker', { isSuper: true }), remove(OF_BROKER)],
  ['a broker that has its role', client('broker', { roles: ['broker'] }), remove(OF_BROKER)],
  ['a broker on a listener without ACLs', client('broker', { rules: { kind: 'roles' } }), remove(OF_BROKER)],
])('revokes a right of %s', (_, broker, command) => {
  expect(verdict(cluster(broker, OF_BROKER, OF_ALICE), ROOT, command)).toBe('done');
});

test('revokes the right of a broker that is unregistered, and is not misled by a rejected heartbeat', () => {
  const world = cluster(client('broker'), OF_BROKER);
  world.run({ ...heartbeat(world, 1), brokerEpoch: 999 }, ROOT);
  expect(verdict(world, ROOT, remove(OF_BROKER))).toContain('broker 1');
  world.run({ kind: 'UnregisterBroker', brokerId: 1 });
  expect(verdict(world, ROOT, remove(OF_BROKER))).toBe('done');
});

test('after any changes of ACLs, the broker may send heartbeats and their author may change ACLs', async () => {
  const acl = fc
    .tuple(
      fc.constantFrom(allow, allow, deny),
      fc.constantFrom(...(['ALL', 'ALTER', 'CLUSTER_ACTION', 'DESCRIBE'] as const)),
      fc.constantFrom('User:*', 'User:alice', 'User:broker', 'User:bob'),
      fc.constantFrom('*', '10.0.0.1', '10.0.0.2'),
    )
    .map(([make, operation, principal, host]) => make(operation, null, { principal, host }));
  const step = fc.oneof(fc.array(acl, { minLength: 1, maxLength: 3 }), fc.nat());
  let written = 0;
  const property = fc.property(
    fc.boolean(),
    fc.array(step, { minLength: 10, maxLength: 20 }),
    (allowsIfNoAcl, steps) => {
      const rules = { kind: 'acls', allowsIfNoAcl } as const;
      const [broker, alice] = [client('broker', { rules }), client('alice', { rules })];
      const known = allowsIfNoAcl ? [] : [OF_BROKER, OF_ALICE];
      const world = cluster(broker, ...known);
      for (const each of steps) {
        // A number removes one of the ACLs so far.
        if (typeof each !== 'number') known.push(...each);
        const command = typeof each === 'number' ? remove(known[each % known.length] ?? OF_ALICE) : add(...each);
        written += world.run(command, alice).batches.length;
        const verdicts = [
          verdict(world, broker, heartbeat(world, 1)),
          verdict(world, alice, add(allow('READ', 'orders'))),
        ];
        expect(verdicts).toEqual(['done', 'done']);
      }
    },
  );
  await fc.assert(property, { numRuns: 15 });
  expect(written).toBeGreaterThan(30);
});

function credential(name: string, mechanism: ScramMechanism): ScramCredential {
  const key = new Uint8Array(mechanism === SHA_256 ? 32 : 64);
  return { name, mechanism, salt: key, storedKey: key, serverKey: key, iterations: 4096 };
}

function byPassword(user: string, isOld = false): Client {
  return client(user, { isSuper: true, password: { user, mechanism: SHA_512, isOld: () => isOld } });
}

function withUsers(): World {
  const world = worldOf('native');
  const upsertions = ['broker', 'alice'].flatMap((name) => [credential(name, SHA_256), credential(name, SHA_512)]);
  world.run({ kind: 'AlterUserScramCredentials', upsertions, deletions: [] });
  world.run(heartbeat(world, 1), byPassword('broker'));
  return world;
}

function removePasswords(world: World, author: Client, name: string, ...mechanisms: ScramMechanism[]): string {
  const deletions = mechanisms.map((mechanism) => ({ name, mechanism }));
  const { reply } = world.run({ kind: 'AlterUserScramCredentials', upsertions: [], deletions }, author);
  return (reply as AlterUserScramCredentialsReply).results[0]?.failure?.message ?? 'done';
}

test('removes the password with which a broker logs in only if the risk is accepted', () => {
  const world = withUsers();
  expect(removePasswords(world, ROOT, 'broker', SHA_512)).toMatch(
    /^broker 1 authenticates as broker, .*risks=lock-out/,
  );
  expect(world.state.scramCredentials.of('broker', SHA_512)).not.toBeNull();
  expect(removePasswords(world, ROOT, 'broker', SHA_256)).toBe('done');
  acceptRisk(world);
  expect(removePasswords(world, ROOT, 'broker', SHA_512)).toBe('done');
});

test("keeps the author's last password, unless the author has logged in without it", () => {
  const world = withUsers();
  const broker = byPassword('broker');
  const forwarded = client('alice', { forwardedBy: broker, password: broker.password });
  expect(removePasswords(world, byPassword('alice'), 'alice', SHA_256, SHA_512)).toContain('your last password');
  expect(removePasswords(world, forwarded, 'alice', SHA_512)).toBe('done');
  expect(removePasswords(world, forwarded, 'alice', SHA_256)).toContain('your last password');
  expect(removePasswords(world, client('alice', { isAtConsole: true }), 'alice', SHA_256)).toContain('your last');
  expect(removePasswords(world, client('alice'), 'alice', SHA_256)).toBe('done');
});

test('names the login of a fenced broker whose password has changed', () => {
  const world = cluster(byPassword('broker', true));
  world.nowMs += 60_000;
  while (world.tick() !== null);
  expect(world.controller.read({ kind: 'DescribeBrokers', brokerIds: [1] }, world.now)).toMatchObject({
    brokers: [{ fencedReason: expect.stringContaining('authenticated as broker, whose password has been changed') }],
  });
});

function setPassword(world: World, name: string, mechanism: ScramMechanism, byte = 1): string {
  const usual = credential(name, mechanism);
  const upsertions = [{ ...usual, storedKey: usual.storedKey.map(() => byte) }];
  const { reply } = world.run({ kind: 'AlterUserScramCredentials', upsertions, deletions: [] }, ROOT);
  return (reply as AlterUserScramCredentialsReply).results[0]?.failure?.message ?? 'done';
}

test('changes the password with which a broker logs in only if the risk is accepted', () => {
  const world = withUsers();
  expect(setPassword(world, 'broker', SHA_512)).toMatch(
    /^broker 1 authenticates as broker, .*fail-over.*risks=lock-out/,
  );
  expect(world.state.scramCredentials.of('broker', SHA_512)?.storedKey[0]).toBe(0);
  expect(setPassword(world, 'broker', SHA_512, 0)).toBe('done');
  expect([setPassword(world, 'broker', SHA_256), setPassword(world, 'alice', SHA_512)]).toEqual(['done', 'done']);
  acceptRisk(world);
  expect(setPassword(world, 'broker', SHA_512)).toBe('done');
});

test('lets the operator put back the password of a broker that has an old one', () => {
  const world = withUsers();
  world.run(heartbeat(world, 1), byPassword('broker', true));
  expect(setPassword(world, 'broker', SHA_512)).toBe('done');
});

test('names logins that keep failing as a possible cause of a fencing, for as long as they go on', () => {
  const world = worldOf('native');
  world.nowMs += 60_000;
  while (world.tick() !== null);
  const fail = (host: string): void => world.controller.noteFailedLogin(host, world.nowMs);
  const described = (): string =>
    JSON.stringify(world.controller.read({ kind: 'DescribeBrokers', brokerIds: [1] }, world.now));
  fail('10.0.0.9');
  expect(described()).not.toContain('login');
  for (let attempt = 0; attempt < 5; attempt++) fail('10.0.0.1');
  expect(described()).toContain(
    'its login may be the cause, because attempts to authenticate from 10.0.0.1 keep failing',
  );
  world.nowMs += 60_000;
  expect(described()).not.toContain('login');
});

test('does not protect a right that a broker has lost already', () => {
  const world = cluster(client('broker'), OF_ALICE);
  expect(verdict(world, ROOT, add(OF_PROMETHEUS))).toBe('done');
});

test('names only the first of the brokers that would be locked out', () => {
  const world = cluster(client('broker'), OF_BROKER);
  startBroker(world, 2);
  world.run(heartbeat(world, 2), client('broker'));
  expect(verdict(world, ROOT, remove(OF_BROKER)).match(/broker \d/g)).toEqual(['broker 1']);
});

test("says that a broker is fenced without its password, and notices a single changed byte of the password's key", () => {
  const world = withUsers();
  expect(removePasswords(world, ROOT, 'broker', SHA_512)).toContain('would be fenced without that password');
  const usual = credential('broker', SHA_512);
  const upsertions = [{ ...usual, storedKey: usual.storedKey.with(5, 1) }];
  expect(world.run({ kind: 'AlterUserScramCredentials', upsertions, deletions: [] }, ROOT).batches).toEqual([]);
});

test('lets an author whose passwords are gone set a new one', () => {
  const upsertions = [credential('bob', SHA_512)];
  const { reply } = withUsers().run(
    { kind: 'AlterUserScramCredentials', upsertions, deletions: [] },
    byPassword('bob'),
  );
  expect(reply).toMatchObject({ results: [{ failure: null }] });
});

test.each([
  [['broker'], 4096, true],
  [['broker', 'alice'], 4096, true],
  [['alice', 'broker'], 4096, false],
  [['alice'], 1, false],
])('a preview for %j with %i iterations shows the salt only if the first is locked out', (names, iterations, shows) => {
  const changed = { iterations, salt: new Uint8Array(16).fill(1), storedKey: new Uint8Array(64).fill(1) };
  const upsertions = names.map((name) => ({ ...credential(name, SHA_512), ...changed }));
  const change = { kind: 'AlterUserScramCredentials', upsertions, deletions: [] } as const;
  expect(withUsers().run({ kind: 'PreviewChange', change }, ROOT).reply).toEqual({
    kind: 'PreviewChange',
    losses: [],
    refusals: [expect.anything()],
    storedSalt: shows ? credential('broker', SHA_512).salt : undefined,
  });
});
