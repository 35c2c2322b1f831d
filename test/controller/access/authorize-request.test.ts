/** Verdicts on requests that are not commands. */

import { expect, test } from 'vitest';
import type { Role } from '../../../src/base/roles.ts';
import { authorizePeer } from '../../../src/controller/access/authorize-peer.ts';
import {
  allowsQuietly,
  authorizeRequest,
  CHANGE_VOTERS,
  denies,
  FOLLOW,
  type OtherRequest,
  requestWithRole,
} from '../../../src/controller/access/authorize-request.ts';
import type { Rules } from '../../../src/controller/access/client.ts';
import { UNDECIDED } from '../../../src/controller/access/plugin-rights.ts';
import { type Need, onCluster } from '../../../src/schema/commands/needs.ts';
import { accessState, client, deny, plugin } from './clients.ts';

type Who = Parameters<typeof client>[1];
const DENIED = 'CLUSTER_AUTHORIZATION_FAILED';
const RETRY = 'NOT_CONTROLLER';
const BY_ROLES = { rules: { kind: 'roles' } } as const;
const AUDIT: OtherRequest = { name: 'DescribeAuditLog', role: 'admin', need: onCluster('ALTER') };
const withoutNeed = (name: string): OtherRequest => ({ name, role: 'readOnly', need: null });

test.each<[string, Role, Need['operation'] | null]>([
  ['Commands', 'readOnly', null],
  ['Session', 'broker', null],
  ['CreateTopics', 'admin', null],
  ['Epoch', 'controller', 'CLUSTER_ACTION'],
  ['Envelope', 'broker', 'CLUSTER_ACTION'],
  ['Follow', 'readOnly', 'CLUSTER_ACTION'],
  ['ChangeVoters', 'admin', 'ALTER'],
  ['DescribeQuorum', 'readOnly', 'DESCRIBE'],
])('%s with the role %s needs the operation %s on the cluster', (name, role, operation) => {
  expect(requestWithRole(name, role).need).toEqual(operation && onCluster(operation));
});

test.each<[string, Who, OtherRequest, string | undefined]>([
  ['refuses a super user whose login has ended', { isSuper: true, isCurrent: () => false }, FOLLOW, DENIED],
  [
    'refuses what a client without ClusterAction forwards',
    { isSuper: true, forwardedBy: client('bob') },
    FOLLOW,
    DENIED,
  ],
  [
    'serves what a broker forwards',
    { isSuper: true, forwardedBy: client('b', { roles: ['broker'] }) },
    FOLLOW,
    undefined,
  ],
  ['shows a controller the audit log under ACLs', { roles: ['controller'] }, AUDIT, undefined],
  ['shows a controller the audit log under roles', { ...BY_ROLES, roles: ['controller'] }, AUDIT, undefined],
  ['lets no controller change the voters', { ...BY_ROLES, roles: ['controller'] }, CHANGE_VOTERS, DENIED],
  ['lets an admin change the voters', { ...BY_ROLES, roles: ['admin'] }, CHANGE_VOTERS, undefined],
  ['serves a request that needs nothing', {}, withoutNeed('ApiVersions'), undefined],
  ['checks the need of a request that is named like a command', {}, { ...AUDIT, name: 'CreateTopics' }, DENIED],
  ['serves nothing before a Java authorizer has a verdict', { rules: plugin(() => null) }, FOLLOW, UNDECIDED.code],
])('%s', (_, who, request, code) => {
  expect(authorizeRequest(client('alice', who), accessState(), request)?.code).toBe(code);
});

test('a denial of ClusterAction keeps a controller from the audit log only where ACLs decide', () => {
  const state = accessState([deny('CLUSTER_ACTION', null)]);
  expect(authorizeRequest(client('alice', { roles: ['controller'] }), state, AUDIT)?.code).toBe(DENIED);
  expect(authorizeRequest(client('alice', { ...BY_ROLES, roles: ['controller'] }), state, AUDIT)).toBeNull();
});

test('of the requests without a need, a node without a leader serves only streams of commands and its state', () => {
  const codeFor = (name: string): unknown =>
    authorizeRequest(client('alice'), accessState([], 'no leader'), withoutNeed(name))?.code;
  expect(['Commands', 'DescribeCluster', 'GET /api/topics', 'Vote'].map(codeFor)).toEqual([
    undefined,
    undefined,
    RETRY,
    RETRY,
  ]);
});

test('a node without a leader serves elections if everybody may use resources without ACLs', () => {
  const anybody = client('alice', { rules: { kind: 'acls', allowsIfNoAcl: true } });
  expect(authorizeRequest(anybody, accessState([], 'no leader'), requestWithRole('Vote', 'broker'))).toBeNull();
});

test.each<[string, Rules, boolean]>([
  ['passes if roles decide', BY_ROLES.rules, true],
  ['passes if the authorizer allows it', plugin(() => true), true],
  ['fails if the authorizer denies it', plugin(() => false), false],
  ['fails if the authorizer has no verdict', plugin(() => null), false],
])('a quiet check %s', (_, rules, passes) => {
  const check = [client('alice', { rules }), accessState(), onCluster('ALTER')] as const;
  expect([allowsQuietly(...check), denies(...check)]).toEqual([passes, !passes]);
});

test('the raft port lets a machine open a stream without a login only where ACLs decide', () => {
  const opening = { name: 'Fetch', sender: null };
  expect(authorizePeer(client('alice', { isOnOpenListener: true }), accessState(), opening)).toBeNull();
  expect(authorizePeer(client('alice', { ...BY_ROLES, isOnOpenListener: true }), accessState(), opening)?.code).toBe(
    DENIED,
  );
});

test('the raft port names the operation that an ACL denies a controller', () => {
  const state = accessState([deny('CLUSTER_ACTION', null)]);
  const refusal = authorizePeer(client('alice', { roles: ['controller'] }), state, { name: 'Fetch', sender: null });
  expect(refusal?.message).toContain('CLUSTER_ACTION on CLUSTER kafka-cluster');
});
