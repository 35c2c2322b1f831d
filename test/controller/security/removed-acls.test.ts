/** How many ACLs one request may remove. */
import { expect, test } from 'vitest';
import type { AclFilter } from '../../../src/schema/commands/commands.ts';
import { allow } from '../access/clients.ts';
import { activeWorld } from '../world.ts';

const ANY: AclFilter = {
  ...{ resourceType: null, resourceName: null, patternType: null },
  ...{ principal: null, host: null, operation: null, permissionType: null },
};

test('removes 10,000 ACLs in one request, but none if the filters match more', () => {
  const world = activeWorld();
  const acls = [...Array.from({ length: 10_000 }, (_, n) => allow('READ', `t${n}`)), allow('WRITE', 'other')];
  world.run({ kind: 'CreateAcls', acls, validateOnly: false });
  const remove = (filters: readonly AclFilter[], validateOnly = false): unknown =>
    world.run({ kind: 'DeleteAcls', filters, validateOnly }).reply;
  const readers: AclFilter = { ...ANY, operation: 'READ' };
  const refused = { code: 'INVALID_REQUEST', message: expect.stringContaining('at most 10000 ACLs') };
  expect(remove([ANY])).toEqual(refused);
  expect(remove([ANY], true)).toEqual(refused);
  // So many filters take several steps, and the last one exceeds the limit.
  const others = Array.from({ length: 20 }, (_, n) => ({ ...ANY, resourceName: `t${n}` }));
  expect(remove([readers, ...others, { ...ANY, operation: 'WRITE' }])).toEqual(refused);
  expect(world.state.acls.size).toBe(10_001);
  remove([readers, ...others]);
  expect(world.state.acls.size).toBe(1);
});

test('compares each filter only with the ACLs of its resource, principal or host', () => {
  const world = activeWorld();
  const acls = Array.from({ length: 3_000 }, (_, n) => ({
    ...allow('READ', `t${n}`),
    principal: `User:u${n}`,
    host: `10.0.${n >> 8}.${n & 255}`,
  }));
  world.run({ kind: 'CreateAcls', acls, validateOnly: false });
  const filters = acls.map(({ resourceName, principal, host }, n) => ({
    ...ANY,
    ...[{ resourceName }, { principal }, { host }, { resourceName, patternType: 'MATCH' as const }][n % 4],
  }));
  const command = { kind: 'DeleteAcls', filters, validateOnly: true } as const;
  const outcome = world.controller.execute(command, world.now, world.endOffset);
  if (outcome.kind !== 'transaction') throw new Error(`a ${outcome.kind} in one step`);
  // Comparing all pairs would take 450 steps.
  expect([...outcome.steps].length).toBeLessThan(10);
  expect(outcome.reply()).toEqual({ kind: 'DeleteAcls', results: acls.map((acl) => ({ acls: [acl] })) });
});
