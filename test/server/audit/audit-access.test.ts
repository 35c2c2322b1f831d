import { expect, test } from 'vitest';
import { ADMIN_SERVICE } from '../../../src/net/channel/service-definitions.ts';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import { methodRefusal } from '../../../src/server/grpc/access-control.ts';

test('only admins and controllers may read the audit log', () => {
  const roles = { controller: ['User:c1'], broker: ['User:b1'], admin: ['User:alice'], readOnly: ['User:bob'] };
  const authorizer = new Authorizer({ roles, principalRules: [], superUsers: [] }, () => {});
  const connection = authorizer.callerOf({ peer: '10.0.0.1:1', certificate: null, certificateProblem: null });
  const mayRead = (name: string): boolean =>
    methodRefusal(connection.onBehalfOf(`User:${name}`, '10.0.0.1'), ADMIN_SERVICE.DescribeAuditLog) === null;
  expect(['c1', 'b1', 'alice', 'bob', 'eve'].filter(mayRead)).toEqual(['c1', 'alice']);
});
