import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { METHOD_ROLES } from '../../../src/net/channel/service-definitions.ts';

/** Every method that the .proto files define, as a path. */
function definedMethods(): string[] {
  const files = [
    'quorate/v1/raft',
    'quorate/v1/broker',
    'quorate/v1/admin',
    'grpc/health/v1/health',
    'grpc/reflection/v1/reflection',
  ];
  return files.flatMap((file) => {
    const text = readFileSync(`proto/${file}.proto`, 'utf8').replace(/\/\/.*$/gm, '');
    const scope = /^package ([\w.]+);/m.exec(text)?.[1];
    return [...text.matchAll(/^service (\w+) \{([\s\S]*?)^\}/gm)].flatMap(([, service, body = '']) =>
      [...body.matchAll(/\brpc (\w+)/g)].map(([, method]) => `/${scope}.${service}/${method}`),
    );
  });
}

describe('method roles', () => {
  test('every method in the .proto files has a role, and no other method has one', () => {
    const firstReflection = '/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo';
    expect([...METHOD_ROLES.keys()].sort()).toEqual([...definedMethods(), firstReflection].sort());
  });

  test('gives each role the expected methods', () => {
    const byRole = (role: string): string[] =>
      [...METHOD_ROLES]
        .flatMap(([path, needed]) => (needed === role ? [path.replace(/^\/[\w.]+\.(\w+)\//, '$1.')] : []))
        .sort();
    expect(byRole('anyone')).toEqual(['Health.Check', 'Health.Watch']);
    expect(byRole('controller')).toEqual(['RaftService.Epoch', 'RaftService.Fetch']);
    expect(byRole('broker').filter((method) => !method.startsWith('BrokerService.'))).toEqual([
      'AdminService.ReportNode',
    ]);
    // Every reader may call these; the controller checks who owns the token.
    const changes = byRole('readOnly').filter(
      (method) => !/\.(List|Describe|Explain|Follow|Commands|ServerRefl)/.test(method),
    );
    expect(changes).toEqual(['AdminService.ExpireDelegationToken', 'AdminService.RenewDelegationToken']);
    // The audit log and a node's log show what other users did, and from where.
    const reads = byRole('admin').filter((method) => /\.(List|Describe)/.test(method));
    expect(reads).toEqual(['AdminService.DescribeAuditLog', 'AdminService.DescribeNode']);
  });
});
