/** What a user whose right was revoked can still do on three real controllers, however they got their metadata. */
import { expect, onTestFinished } from 'vitest';
import { QuorateError } from '../../src/base/error.ts';
import { AdminClient } from '../../src/client/admin-client.ts';
import type { Acl, AclFilter } from '../../src/index.ts';
import { TIMEOUT_MS, until } from './until.ts';

/** The controllers 1 to 3. Their PLAIN users are the super user `root`, and `alice`. */
export interface Controllers {
  address(id: number): string;
  start(id: number): void;
  stop(id: number): Promise<void>;
}

export const RIGHT_OF_ALICE: Acl = {
  resourceType: 'CLUSTER',
  resourceName: 'kafka-cluster',
  patternType: 'LITERAL',
  principal: 'User:alice',
  host: '*',
  operation: 'ALL',
  permissionType: 'ALLOW',
};
export const OF_ALICE: AclFilter = { ...RIGHT_OF_ALICE, operation: null };
export const DENIED = 'CLUSTER_AUTHORIZATION_FAILED';
const IDS = [1, 2, 3];

/** A client that knows these controllers. It is closed with the test. */
export function connectAs(name: string, bootstrap: readonly string[]): AdminClient {
  const sasl = { mechanism: 'PLAIN', name, password: `${name}-secret` } as const;
  const client = AdminClient.connect({ bootstrap, sasl, timeoutMs: TIMEOUT_MS, unreachableAfterMs: TIMEOUT_MS });
  onTestFinished(() => client.close());
  return client;
}

/** How many ACLs of alice a controller has applied. */
export async function aclsOfAliceAt(address: string): Promise<number> {
  return (await connectAs('root', [address]).describeAcls(OF_ALICE, { consistency: 'local' })).acls.length;
}

/** Follows as alice until that fails. `users` gets the users whose keys she has seen. */
async function followAsAlice(address: string, users: Set<string>): Promise<string> {
  try {
    for await (const { record } of connectAs('alice', [address]).follow({ fromBeginning: true }))
      if (record.kind === 'UserScramCredential') users.add(record.name);
    return 'the stream has ended';
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    return thrown.code;
  }
}

/** Alice has her right, and follows each controller. The streams must end with that right. It stays revoked. */
export async function expectStreamsToEnd({ address }: Controllers): Promise<void> {
  const root = connectAs('root', IDS.map(address));
  await root.setPassword('earlier', 'a password');
  for (const id of IDS) await until(async () => (await aclsOfAliceAt(address(id))) === 1, `the ACL on ${id}`);
  const seen = IDS.map(() => new Set<string>());
  const streams = seen.map((users, at) => followAsAlice(address(at + 1), users));
  await until(() => seen.every((users) => users.has('earlier')), 'the keys of the first user');
  await root.deleteAcls([OF_ALICE]);
  await root.setPassword('later', 'another password');
  expect(await Promise.all(streams)).toEqual([DENIED, DENIED, DENIED]);
  expect(seen.flatMap((users) => [...users])).not.toContain('later');
}

/** A lone controller has the revoked right in its state, and must tell alice to try again. */
export async function expectAdviceToRetry(address: string): Promise<void> {
  await until(async () => (await aclsOfAliceAt(address)) === 1, 'the controller to start with the revoked ACL');
  const read = connectAs('alice', [address]).describeAcls(OF_ALICE, { consistency: 'local' });
  await expect(read).rejects.toThrow(/has not caught up since its start/);
}

/** A follower that has started again believes in its former leader for a moment. */
function untilWithoutLeader(address: string): Promise<void> {
  const alice = connectAs('alice', [address]);
  const knowsNoLeader = (): Promise<boolean> =>
    alice.describeAcls(OF_ALICE, { consistency: 'local' }).then(
      () => false,
      ({ message }: QuorateError) => message.includes('it knows no leader'),
    );
  return until(knowsNoLeader, 'the controller to know no leader');
}

/**
 * The right of alice is in the snapshot of controller 1, and was revoked after it. All controllers stop, and she keeps
 * trying while they start one by one. `whileAlone` runs while controller 1 knows no leader.
 */
export async function expectRestartToGiveNothingBack(
  { address, start, stop }: Controllers,
  whileAlone: () => Promise<void> = async () => {},
): Promise<void> {
  await Promise.all(IDS.map(stop));
  start(1);
  await expectAdviceToRetry(address(1));
  const users = new Set<string>();
  const stream = followAsAlice(address(1), users);
  const change = connectAs('alice', [address(1)])
    .createAcls([RIGHT_OF_ALICE])
    .then(
      () => 'it was applied',
      (thrown: QuorateError) => thrown.code,
    );
  await untilWithoutLeader(address(1));
  await whileAlone();
  start(2);
  expect([await change, await stream, [...users]]).toEqual([DENIED, DENIED, []]);
  expect((await connectAs('root', IDS.map(address)).describeAcls(OF_ALICE)).acls).toEqual([]);
}
