/** The driver gives each verdict on the state that decides the request, or that the response shows. */
import { expect, test } from 'vitest';
import type { Failure } from '../../../src/base/error.ts';
import { epoch, offset } from '../../../src/base/ids.ts';
import type { Client } from '../../../src/controller/access/client.ts';
import type { Sender } from '../../../src/engine/driver/ports.ts';
import type { Acl } from '../../../src/metadata/security/security-records.ts';
import { readBatchHeader } from '../../../src/schema/bytes/batch.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import { allow, client } from '../../controller/access/clients.ts';
import { heartbeat, registration, topic } from '../../controller/requests.ts';
import { heartbeatCommand } from '../../fixtures/records.ts';
import { CLUSTER_ID, SmallCluster } from './small-cluster.ts';

const ALICE = client('alice');
const EVERYTHING = allow('ALL', null);
const LOCAL_READ: Command = { kind: 'DescribeFeatures', consistency: 'local' };
const DENIED = 'CLUSTER_AUTHORIZATION_FAILED';

const grant = (...acls: readonly Acl[]): Command => ({ kind: 'CreateAcls', acls, validateOnly: false });
const revoke = (acl: Acl): Command => ({ kind: 'DeleteAcls', filters: [acl], validateOnly: false });
const senderOf = (who: Client): Sender => ({ principal: who.principal.name, address: who.host, client: who });

function send(cluster: SmallCluster, id: number, who: Client | null, command: Command): () => CommandResult {
  const results: CommandResult[] = [];
  cluster.driver(id).submit(command, (result) => results.push(result), who === null ? undefined : senderOf(who));
  return () => {
    cluster.until(`the result of ${command.kind}`, () => results.length > 0);
    return results[0] as CommandResult;
  };
}

function codeOf(result: CommandResult): string {
  return result.kind === 'failed' ? result.failure.code : 'NONE';
}

/** Follows the log from its beginning. */
function follow(cluster: SmallCluster, id: number, who: Client): { endOffset: number; failure: Failure | null } {
  const seen: { endOffset: number; failure: Failure | null } = { endOffset: 0, failure: null };
  cluster.driver(id).follow(
    { position: { offset: offset(0), epoch: epoch(0) }, followerName: 'test', client: who },
    {
      snapshotBegin: () => true,
      snapshotChunk: () => true,
      snapshotEnd: () => true,
      batches: (batches) => {
        for (const batch of batches) seen.endOffset = readBatchHeader(batch).endOffset;
        return true;
      },
      failed: (why) => {
        seen.failure = why;
      },
    },
  );
  return seen;
}

function clusterWith(...acls: readonly Acl[]): { cluster: SmallCluster; leader: number; followers: number[] } {
  const cluster = new SmallCluster([1, 2, 3], [], { snapshotIntervalRecords: 20 });
  cluster.run(grant(...acls));
  cluster.settled();
  const leader = cluster.leader ?? 0;
  return { cluster, leader, followers: [1, 2, 3].filter((id) => id !== leader) };
}

test('trusts no ACL of its snapshot after a restart, and tells ordinary users to try again', () => {
  const { cluster } = clusterWith(EVERYTHING);
  cluster.grow(25);
  cluster.settled();
  cluster.run(revoke(EVERYTHING));
  cluster.settled();
  const [, second] = [cluster.restart(1), cluster.kill(2), cluster.kill(3)];
  cluster.advance(2_000);
  expect(cluster.driver(1).state.acls.size).toBe(1);
  expect(codeOf(send(cluster, 1, ALICE, LOCAL_READ)())).toBe('NOT_CONTROLLER');
  expect(codeOf(send(cluster, 1, client('root', { isSuper: true }), LOCAL_READ)())).toBe('NONE');
  const stream = follow(cluster, 1, ALICE);
  cluster.advance(10);
  expect(stream).toMatchObject({ endOffset: 0, failure: { code: 'NOT_CONTROLLER' } });

  cluster.start(2, second);
  const codes = new Set<string>();
  cluster.until('a denial', () =>
    codes.add(codeOf(send(cluster, cluster.leader ?? 1, ALICE, grant(EVERYTHING))())).has(DENIED),
  );
  expect(codes).not.toContain('NONE');
});

test('denies a change that was waiting when the right was revoked', () => {
  const { cluster, leader } = clusterWith(EVERYTHING);
  send(cluster, leader, null, revoke(EVERYTHING));
  const transfers: unknown[] = [];
  const change = send(cluster, leader, ALICE, grant(EVERYTHING));
  cluster.driver(leader).transferLeadership(null, false, (result) => transfers.push(result), senderOf(ALICE));
  expect(codeOf(change())).toBe(DENIED);
  expect(transfers).toMatchObject([{ code: DENIED }]);
});

test('denies a forwarded change whose broker has lost its right, even if it names a super user', () => {
  const { cluster, leader } = clusterWith(EVERYTHING);
  const root = client('root', { isSuper: true, forwardedBy: ALICE });
  expect(codeOf(send(cluster, leader, root, grant(EVERYTHING))())).toBe('NONE');
  send(cluster, leader, null, revoke(EVERYTHING));
  expect(codeOf(send(cluster, leader, root, grant(EVERYTHING))())).toBe(DENIED);
});

test('does not let a user with only Describe delete a topic that is created just before', () => {
  const { cluster, leader } = clusterWith(allow('DESCRIBE', 'orders'));
  cluster.run(registration(7, { clusterId: CLUSTER_ID }));
  cluster.run(
    heartbeat({ state: cluster.driver(leader).state } as Parameters<typeof heartbeat>[0], 7, {
      metadataEndOffset: 1_000,
    }),
  );
  send(cluster, leader, null, {
    kind: 'CreateTopics',
    topics: [topic('orders', { replicationFactor: 1 })],
    validateOnly: false,
  });
  const deletion = send(cluster, leader, ALICE, { kind: 'DeleteTopics', topics: [{ name: 'orders' }] });
  expect(deletion()).toMatchObject({ reply: { topics: [{ failure: { code: 'TOPIC_AUTHORIZATION_FAILED' } }] } });
  expect(cluster.driver(leader).state.topics.byName('orders')).toBeDefined();
});

test('ends a stream with its right on each controller, before the record that revokes it', () => {
  const { cluster, leader } = clusterWith(EVERYTHING);
  const streams = [1, 2, 3].map((id) => follow(cluster, id, ALICE));
  cluster.settled();
  const { logEndOffset } = cluster.driver(leader).status();
  send(cluster, leader, null, revoke(EVERYTHING));
  cluster.grow(3);
  cluster.settled();
  expect(streams).toMatchObject(Array(3).fill({ endOffset: logEndOffset, failure: { code: DENIED } }));
});

test('sends nothing on the strength of an ACL that is not committed', () => {
  const { cluster, leader, followers } = clusterWith(allow('DESCRIBE', null));
  for (const id of followers) cluster.stalledDisks.add(id);
  send(cluster, leader, null, grant(EVERYTHING));
  cluster.advance(10);
  const stream = follow(cluster, leader, ALICE);
  cluster.advance(50);
  expect(stream).toEqual({ endOffset: 0, failure: null });
  cluster.stalledDisks.clear();
  cluster.until('the records', () => stream.endOffset === cluster.driver(leader).status().logEndOffset);
});

test('keeps places for the heartbeats of brokers while a client without rights sends many', () => {
  const { cluster, leader } = clusterWith(allow('CLUSTER_ACTION', null, { principal: 'User:broker' }));
  for (let sent = 0; sent < 200; sent++) send(cluster, leader, ALICE, heartbeatCommand());
  expect(codeOf(send(cluster, leader, client('broker'), heartbeatCommand())())).not.toBe('OVERLOADED');
});
