/** Authorization by ACLs. */

import { beforeEach, describe, expect, test } from 'vitest';
import { type Failure, failure, isFailure } from '../../../src/base/error.ts';
import type { Log } from '../../../src/base/log.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import type { AccessState } from '../../../src/controller/access/client.ts';
import { AclTable } from '../../../src/metadata/security/acls.ts';
import type { Acl } from '../../../src/metadata/security/security-records.ts';
import type { Command, NewTopic, Reply } from '../../../src/schema/commands/commands.ts';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import type { Caller } from '../../../src/server/access/caller.ts';
import { withRequester } from '../../../src/server/access/requester.ts';
import { heartbeatCommand } from '../../fixtures/records.ts';

const ORDERS = 'kNKVMSSPSBCWNs_EbeSDVA' as Uuid;
const RULES = {
  roles: { controller: ['User:controller-*'], broker: ['User:broker-{brokerId}'], admin: ['User:dave'], readOnly: [] },
  principalRules: [],
  superUsers: ['User:root'],
};

let acls: AclTable;
let lines: string[];
let denials: string[];
/** How often the authorizer has read the controller's state. */
let looks: number;
beforeEach(() => {
  looks = 0;
  acls = new AclTable();
  lines = [];
  denials = [];
});

/** `anonymous`: the principal of clients without a certificate; null: the listener requires one. */
function callerOf(name: string | null, anonymous: string | null = 'User:ANONYMOUS', allowsIfNoAcl = false): Caller {
  const topics = {
    all: () => [],
    byId: (id: Uuid) => (id === ORDERS ? { name: 'orders' } : undefined),
    byName: (name: string) => (name === 'missing' ? undefined : {}),
  };
  const state = (): AccessState => {
    looks++;
    return { acls, topics, lag: null };
  };
  const log: Log = (_level, event, { message, request, operation, resourceName }) => {
    if (event === 'access-denied') denials.push(`${request} ${operation} ${resourceName}`);
    else lines.push(String(message));
  };
  const authorizer = new Authorizer(RULES, log, { acls: { allowsIfNoAcl }, state, anonymous });
  const connected = authorizer.callerOf({ peer: '10.0.0.9:1', certificate: null, certificateProblem: null });
  return name === null ? connected : connected.onBehalfOf(name, '10.0.0.1');
}

function allow(acl: Partial<Acl>): void {
  const some = {
    resourceType: 'TOPIC',
    resourceName: 'orders',
    patternType: 'LITERAL',
    principal: 'User:alice',
  } as const;
  const any = { host: '*', operation: 'ALL', permissionType: 'ALLOW' } as const;
  acls.add({ ...some, ...any, ...acl, id: `${acls.size}` as Uuid });
}

/** Why the caller may not execute the whole command; null: it may. */
function refusal(caller: Caller, command: Command): Failure | null {
  const part = caller.authorizeParts(command);
  if (isFailure(part)) return part;
  return part.command === command ? null : failure('TOPIC_AUTHORIZATION_FAILED', lines.at(-1) ?? '');
}

const mayDo = (name: string | null, command: Command): boolean => refusal(callerOf(name), command) === null;

function creation(...names: readonly string[]): Command {
  const topic: Omit<NewTopic, 'name'> = { partitions: 1, replicationFactor: 1, assignments: null, configs: [] };
  return { kind: 'CreateTopics', topics: names.map((name) => ({ name, ...topic })), validateOnly: false };
}

const HEARTBEAT: Command = heartbeatCommand({ brokerId: 7, brokerEpoch: 1, metadataEndOffset: 0 });

describe('authorization by ACLs', () => {
  test('shows metadata secrets to cluster members, but not to clients that may only describe', () => {
    const reports = (name: string): boolean => callerOf(name).authorizeRequest('Follow', 'readOnly') === null;
    expect(['User:root', 'User:controller-1', 'User:broker-7', 'User:alice'].map(reports)).toEqual([
      true,
      true,
      true,
      false,
    ]);
    allow({ operation: 'DESCRIBE', resourceType: 'CLUSTER', resourceName: 'kafka-cluster' });
    expect(reports('User:alice')).toBe(false);
    allow({ operation: 'CLUSTER_ACTION', resourceType: 'CLUSTER', resourceName: 'kafka-cluster' });
    expect(reports('User:alice')).toBe(true);
  });

  test('a broker admitted because the cluster has no ACL also receives the secrets', () => {
    const broker = callerOf(null, undefined, true);
    expect(refusal(broker, HEARTBEAT)).toBeNull();
    expect(broker.canReadSecrets).toBe(true);
    allow({ operation: 'CLUSTER_ACTION', resourceType: 'CLUSTER', resourceName: 'kafka-cluster' });
    expect(refusal(broker, HEARTBEAT)).not.toBeNull();
    expect(broker.authorizeRequest('Follow', 'readOnly')).not.toBeNull();
  });

  test('creating a topic needs an ACL on the topic or the cluster, and a denial names the missing ACL', () => {
    const message = refusal(callerOf('User:alice'), creation('orders'))?.message;
    expect(message).toMatch(/User:alice at 10.0.0.1 is not allowed the operation CREATE on TOPIC orders/);
    expect(lines).toEqual([message]);
    allow({ operation: 'CREATE' });
    expect(mayDo('User:alice', creation('orders'))).toBe(true);
    expect(mayDo('User:alice', creation('orders', 'others'))).toBe(false);
    allow({ operation: 'CREATE', resourceType: 'CLUSTER', resourceName: 'kafka-cluster' });
    expect(mayDo('User:alice', creation('orders', 'others'))).toBe(true);
    expect(mayDo('User:bob', creation('orders'))).toBe(false);
  });

  test('does not issue a delegation token to a client that has not authenticated', () => {
    const command = { kind: 'CreateDelegationToken', renewers: [], maxLifetimeMs: null, validateOnly: false } as const;
    const refused = (caller: Caller): boolean =>
      refusal(caller, withRequester(caller, { ...command, owner: 'User:tools' })) !== null;
    expect(refused(callerOf('User:tools'))).toBe(false);
    expect(refused(callerOf(null, 'User:tools'))).toBe(true);
  });

  test('allows access to a resource without ACLs only if the configuration says so', () => {
    const alice = callerOf('User:alice', undefined, true);
    expect(mayDo('User:alice', creation('orders'))).toBe(false);
    expect(refusal(alice, creation('orders'))).toBeNull();
    allow({ principal: 'User:bob' });
    allow({ resourceType: 'CLUSTER', resourceName: 'kafka-cluster', principal: 'User:bob' });
    expect(refusal(alice, creation('orders'))).not.toBeNull();
    expect(refusal(alice, creation('others'))).toBeNull();
  });

  test('does not look up the state once per topic for a command with many topics', () => {
    const names = Array.from({ length: 1000 }, (_, at) => `t${at}`);
    expect(callerOf('User:alice').authorizeParts(creation(...names))).toMatchObject({ command: { topics: [] } });
    expect(looks).toBeLessThanOrEqual(2);
  });

  test('authorizes each topic or resource of a command separately and keeps the order of the results', () => {
    allow({ patternType: 'PREFIXED', resourceName: 'o' });
    allow({ resourceType: 'GROUP', resourceName: 'readers' });
    const names = ['x', 'orders', 'y', 'others'];
    const validateOnly = false;
    const resources = [
      { resourceType: 'BROKER', resourceName: '1' },
      ...names.map((resourceName) => ({ resourceType: 'TOPIC', resourceName }) as const),
      { resourceType: 'GROUP', resourceName: 'writers' },
      { resourceType: 'GROUP', resourceName: 'readers' },
    ] as const;
    const commands: readonly Command[] = [
      creation(...names),
      { kind: 'DeleteTopics', topics: [...names.map((name) => ({ name })), { topicId: ORDERS }] },
      { kind: 'DescribeTopics', topics: names.map((name) => ({ name })) },
      { kind: 'CreatePartitions', topics: names.map((name) => ({ name, count: 2, assignments: null })), validateOnly },
      { kind: 'AlterConfigs', resources: resources.map((each) => ({ ...each, configs: [] })), validateOnly },
      { kind: 'IncrementalAlterConfigs', resources: resources.map((each) => ({ ...each, configs: [] })), validateOnly },
      { kind: 'DescribeConfigs', resources: resources.map((each) => ({ ...each, names: null })) },
    ];
    const reported = commands.map((command) => {
      const part = callerOf('User:alice').authorizeParts(command);
      if (isFailure(part)) throw new Error(part.message);
      const list = 'resources' in command ? 'resources' : 'topics';
      const left = (part.command as unknown as Record<string, object[]>)[list] ?? [];
      const done = { kind: command.kind, [list]: left.map((each, at) => ({ ...each, done: at })) } as unknown as Reply;
      const all = (part.completion()(done) as unknown as Record<string, object[]>)[list] ?? [];
      return all.map((entry) =>
        /"done":\d|"code":"\w+/.exec(JSON.stringify(entry))?.[0].replace(/"(code|done)":"?/, ''),
      );
    });
    const [refused, noGroup, noCluster] = ['TOPIC', 'GROUP', 'CLUSTER'].map((what) => `${what}_AUTHORIZATION_FAILED`);
    const topics = [refused, '0', refused, '1'];
    const settings = [noCluster, ...topics, noGroup, '2'];
    expect(reported).toEqual([topics, [...topics, '2'], topics, topics, settings, settings, settings]);
  });

  describe('a topic that an ACL denies', () => {
    const names = ['orders', 'secret'];
    const topics = names.map((name) => ({ name, topicId: ORDERS, partitions: 1 }));
    beforeEach(() => {
      allow({ resourceType: 'CLUSTER', resourceName: 'kafka-cluster' });
      allow({ resourceName: '*', operation: 'DESCRIBE' });
      allow({ resourceName: '*', operation: 'DESCRIBE_CONFIGS' });
      allow({ resourceName: 'secret', permissionType: 'DENY' });
    });

    /** The response if the controller executes everything that is left of the command. */
    const responded = (name: string, command: Command, reply: (left: Command) => Reply): Reply => {
      const part = callerOf(name).authorizeParts(command);
      if (isFailure(part)) throw new Error(part.message);
      return part.completion()(reply(part.command));
    };

    test('does not appear in any list', () => {
      const list = (name: string) => responded(name, { kind: 'ListTopics' }, () => ({ kind: 'ListTopics', topics }));
      expect(list('User:alice')).toMatchObject({ topics: [{ name: 'orders' }] });
      expect(list('User:root')).toMatchObject({ topics: names.map((name) => ({ name })) });
      const described = names.map((name) => ({ name, topicId: ORDERS, partitions: [], configs: [] }));
      const all: Command = { kind: 'DescribeTopics', topics: null };
      const kind = 'DescribeTopics';
      expect(responded('User:alice', all, () => ({ kind, topics: described }))).toMatchObject({
        topics: [{ name: 'orders' }],
      });
      const moves = names.map((name) => ({ name, partitions: [] }));
      for (const asked of [null, moves]) {
        const query: Command = { kind: 'ListPartitionReassignments', topics: asked };
        const response = responded('User:alice', query, () => ({ kind: query.kind, topics: moves }) as Reply);
        expect(response).toMatchObject({ topics: [{ name: 'orders' }] });
      }
      const elected = names.map((topic) => ({ topic, partition: 0, failure: null }));
      const election: Command = { kind: 'ElectLeaders', electionType: 'PREFERRED', partitions: null };
      expect(responded('User:alice', election, () => ({ kind: 'ElectLeaders', partitions: elected }))).toMatchObject({
        partitions: [{ topic: 'orders' }],
      });
    });

    test.each<Command>([
      creation(...names),
      { kind: 'DeleteTopics', topics: names.map((name) => ({ name })) },
      { kind: 'DescribeTopics', topics: names.map((name) => ({ name })) },
      {
        kind: 'AlterPartitionReassignments',
        topics: names.map((name) => ({ name, partitions: [{ partition: 0, replicas: null }] })),
        allowReplicationFactorChange: true,
      },
      {
        kind: 'ElectLeaders',
        electionType: 'PREFERRED',
        partitions: names.map((topic) => ({ topic, partition: 0 })),
      },
      { kind: 'Explain', brokerIds: [], partitions: names.map((topic) => ({ topic, partition: 0 })) },
    ])('stays denied in $kind even if an ACL on the cluster allows the command', (command) => {
      const list = 'partitions' in command ? 'partitions' : 'topics';
      const response = responded('User:alice', command, (left) => {
        const entries = (left as unknown as Record<string, readonly object[]>)[list] ?? [];
        expect(JSON.stringify(entries)).not.toContain('secret');
        return { kind: command.kind, brokers: [], [list]: entries.map(() => ({ isDone: true })) } as unknown as Reply;
      });
      const [orders, secret] = (response as unknown as Record<string, readonly unknown[]>)[list] ?? [];
      expect(orders).toEqual({ isDone: true });
      expect(JSON.stringify(secret)).toContain('"code":"TOPIC_AUTHORIZATION_FAILED"');
    });
  });

  test('lists only the topics that a client may describe, and rejects a client that may describe none', () => {
    allow({ operation: 'READ' });
    const part = callerOf('User:alice').authorizeParts({ kind: 'ListTopics' });
    if (isFailure(part)) throw new Error(part.message);
    const topics = ['orders', 'others'].map((name) => ({ name, topicId: ORDERS, partitions: 1 }));
    expect(part.completion()({ kind: 'ListTopics', topics }).topics).toEqual([topics[0]]);
    expect(callerOf('User:bob').authorizeParts({ kind: 'ListTopics' })).toMatchObject({
      code: 'CLUSTER_AUTHORIZATION_FAILED',
      message: expect.stringContaining('DESCRIBE on any TOPIC'),
    });
  });

  test('rejects a whole election request from a client that may not alter the cluster', () => {
    allow({});
    const partitions = [{ topic: 'orders', partition: 0 }];
    expect(
      callerOf('User:alice').authorizeParts({ kind: 'ElectLeaders', electionType: 'PREFERRED', partitions }),
    ).toMatchObject({ code: 'CLUSTER_AUTHORIZATION_FAILED' });
  });

  test('authorizes a topic given by id like the topic of that name', () => {
    const deletion: Command = { kind: 'DeleteTopics', topics: [{ topicId: ORDERS }] };
    expect(mayDo('User:alice', deletion)).toBe(false);
    allow({ operation: 'DELETE' });
    expect(mayDo('User:alice', deletion)).toBe(true);
  });

  test('lets a client that may describe a missing topic learn that it cannot be deleted', () => {
    allow({ operation: 'DESCRIBE' });
    allow({ operation: 'DESCRIBE', resourceName: 'missing' });
    const deletion = (name: string): Command => ({ kind: 'DeleteTopics', topics: [{ name }] });
    expect(['orders', 'missing'].map((name) => mayDo('User:alice', deletion(name)))).toEqual([false, true]);
    expect(mayDo('User:bob', deletion('missing'))).toBe(false);
  });

  test('brokers may join and read, super users may do everything, and the admin role grants nothing', () => {
    expect(['User:broker-7', 'User:root'].map((name) => mayDo(name, HEARTBEAT))).toEqual([true, true]);
    expect(mayDo('User:broker-8', HEARTBEAT)).toBe(false);
    expect(mayDo('User:broker-7', { kind: 'ListTopics' })).toBe(true);
    expect(['User:broker-7', 'User:dave'].map((name) => mayDo(name, creation('t')))).toEqual([false, false]);
    expect(mayDo('User:root', creation('t'))).toBe(true);
  });

  test('without certificates, every client is ANONYMOUS and needs an ACL', () => {
    expect(mayDo(null, { kind: 'DescribeFeatures' })).toBe(false);
    allow({ principal: 'User:ANONYMOUS', resourceType: 'CLUSTER', resourceName: 'kafka-cluster', host: '10.0.0.9' });
    expect(mayDo(null, { kind: 'DescribeFeatures' })).toBe(true);
    expect(callerOf(null).authorizePeer({ name: 'Fetch', sender: 'no voter' })).toBeNull();
  });

  test('with mTLS, clients need a certificate, and only the controller role may join the quorum', () => {
    expect(refusal(callerOf(null, null), { kind: 'ListTopics' })?.message).toContain('presented no certificate');
    expect(callerOf('User:alice', null).authorizePeer({ name: 'Fetch', sender: 'no voter' })).not.toBeNull();
    expect(callerOf('User:controller-1', null).authorizePeer({ name: 'Fetch', sender: 'no voter' })).toBeNull();
  });

  test('only cluster members may read the metadata log, but any client may open a command stream', () => {
    allow({ resourceType: 'CLUSTER', resourceName: 'kafka-cluster', operation: 'DESCRIBE' });
    const alice = callerOf('User:alice');
    expect(alice.authorizeRequest('DescribeQuorum', 'readOnly')).toBeNull();
    expect(alice.authorizeRequest('Follow', 'readOnly')).not.toBeNull();
    expect(alice.authorizeRequest('ChangeVoters', 'admin')).not.toBeNull();
    expect(callerOf('User:bob').authorizeRequest('Commands', 'readOnly')).toBeNull();
    expect(callerOf('User:broker-7').authorizeRequest('Follow', 'readOnly')).toBeNull();
  });
});

test('reports each denied action every time, but not what a list leaves out', () => {
  allow({});
  const alice = callerOf('User:alice');
  alice.authorizeParts(creation('a', 'orders', 'b'));
  alice.authorizeParts(creation('a'));
  alice.authorizeParts({ kind: 'DescribeTopics', topics: null });
  alice.authorizeParts({ kind: 'DeleteTopics', topics: [{ name: 'a' }] });
  alice.authorizeRequest('DescribeQuorum', 'readOnly');
  expect(denials).toEqual([
    ...['CreateTopics CREATE a', 'CreateTopics CREATE b', 'CreateTopics CREATE a'],
    ...['DeleteTopics DESCRIBE a', 'DeleteTopics DELETE a', 'DescribeQuorum DESCRIBE kafka-cluster'],
  ]);
});

test('logs only ten reasons for a host whose certificates have ever new names', () => {
  const authorizer = new Authorizer(RULES, (_level, _event, { peer }) => void lines.push(String(peer)));
  const refuse = (peer: string, name: string): unknown =>
    authorizer
      .callerOf({ peer, certificate: null, certificateProblem: `its certificate (CN=${name}) is not trusted` })
      .authorizeRequest('Fetch', 'broker');
  for (let count = 0; count < 50; count++) expect(refuse('10.0.0.9:1', `${count}`)).not.toBeNull();
  refuse('10.0.0.8:1', 'other');
  expect(lines).toEqual([...Array(10).fill('10.0.0.9:1'), '10.0.0.8:1']);
});
