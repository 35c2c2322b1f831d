/** Compares ACL decisions with Kafka's authorizer, and the index with a full scan. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Uuid } from '../../../src/base/uuid.ts';
import { AclTable, type StoredAcl } from '../../../src/metadata/security/acls.ts';
import { type Attempt, appliesTo, isAllowed } from '../../../src/metadata/security/authorize.ts';
import { hostFits, rangeProblem } from '../../../src/metadata/security/host-pattern.ts';
import type { Acl, AclOperation } from '../../../src/metadata/security/security-records.ts';

function tableOf(acls: readonly Acl[]): AclTable {
  const table = new AclTable();
  for (const [at, acl] of acls.entries()) {
    if (table.index.find(acl) === null) table.add({ ...acl, id: String(at) as Uuid });
  }
  return table;
}

test("makes the same decisions as Kafka's authorizer", () => {
  type Texts = readonly string[];
  const lines = readFileSync(join(import.meta.dirname, '../../kafka/vectors/decisions.txt'), 'utf8')
    .trim()
    .split('\n');
  const differences: string[] = [];
  for (const line of lines) {
    const { acls, attempts } = JSON.parse(line) as {
      readonly acls: readonly Texts[];
      readonly attempts: readonly Texts[];
    };
    const { index } = tableOf(
      acls.map(([permissionType, principal, host, operation, patternType, resourceName]) => {
        return {
          resourceType: 'TOPIC',
          permissionType,
          principal,
          host,
          operation,
          patternType,
          resourceName,
        } as Acl;
      }),
    );
    for (const [principal = '', host = '', operation, resourceName = '', decision] of attempts) {
      const attempt = { principal, host, operation: operation as AclOperation, resourceType: 'TOPIC', resourceName };
      if (isAllowed(index, attempt as Attempt) !== (decision === 'ALLOWED'))
        differences.push(`${JSON.stringify(attempt)}: Kafka says ${decision} with ${JSON.stringify(acls)}`);
    }
  }
  expect(differences).toEqual([]);
  expect(lines.length).toBeGreaterThan(50);
});

const name = fc.string({ unit: fc.constantFrom('a', 'b', '*', ' '), minLength: 1, maxLength: 4 });
const principal = fc.constantFrom('User:a', 'User:*', 'User:b', 'Group:a');
const host = fc.constantFrom('10.0.0.1', '10.0.0.2', '::1');
const operation = fc.constantFrom<AclOperation>('READ', 'WRITE', 'DESCRIBE', 'ALTER_CONFIGS', 'DESCRIBE_CONFIGS');
const resourceType = fc.constantFrom('TOPIC' as const, 'GROUP' as const);
const acl: fc.Arbitrary<Acl> = fc.record({
  resourceType,
  resourceName: name,
  patternType: fc.constantFrom('LITERAL', 'PREFIXED'),
  principal,
  host: fc.oneof(host, fc.constantFrom('*', '10.0.0.0/31')),
  operation: fc.oneof(operation, fc.constant('ALL' as const)),
  permissionType: fc.constantFrom('ALLOW', 'ALLOW', 'DENY'),
});

const isAbout = (acl: StoredAcl, { resourceType, resourceName }: Attempt): boolean =>
  acl.resourceType === resourceType &&
  (acl.patternType === 'PREFIXED'
    ? resourceName.startsWith(acl.resourceName)
    : ['*', resourceName].includes(acl.resourceName));

/** Decides by scanning every ACL. */
function scan(acls: Iterable<StoredAcl>, attempt: Attempt): boolean {
  const about = [...acls].filter(
    (each) =>
      isAbout(each, attempt) && [attempt.principal, 'User:*'].includes(each.principal) && appliesTo(each, attempt),
  );
  return about.length > 0 && about.every(({ permissionType }) => permissionType === 'ALLOW');
}

test('the ACL index agrees with a full scan after any additions and removals', async () => {
  const attempt = fc.record({ principal, host, operation, resourceType, resourceName: name });
  const some = fc.array(acl, { maxLength: 30 });
  await fc.assert(
    fc.property(
      some,
      fc.array(fc.nat(), { maxLength: 15 }),
      fc.array(attempt, { minLength: 5 }),
      (acls, gone, attempts) => {
        const table = tableOf(acls);
        for (const at of gone) {
          const left = [...table.values()];
          const one = left[at % Math.max(1, left.length)];
          if (one !== undefined) table.remove(one);
        }
        for (const each of attempts) {
          expect(isAllowed(table.index, each)).toBe(scan(table.values(), each));
          const hasAny = [...table.values()].some((left) => isAbout(left, each));
          expect(table.index.hasAny(each.resourceType, each.resourceName)).toBe(hasAny);
        }
      },
    ),
  );
});

test.each([
  ['*', '1.2.3.4', true],
  ['10.0.0.0/8', '10.200.0.1', true],
  ['10.0.0.0/8', '11.0.0.1', false],
  ['10.1.0.0/15', '10.0.0.1', true],
  ['0.0.0.0/0', '1.2.3.4', true],
  ['0.0.0.0/0', '::1', false],
  ['::1', '0:0:0:0:0:0:0:1', true],
  ['10.0.0.1', '::ffff:10.0.0.1', true],
  ['10.0.0.0/8', '::ffff:a00:1', true],
  ['2001:db8::/32', '2001:db8:1::5', true],
  ['2001:db8::/32', '2001:db9::5', false],
  ['broker.example', '10.0.0.1', false],
  ['10.0.0.1', '', false],
])('matching the host pattern %s against the address %s gives %s', (pattern, address, expected) => {
  expect(hostFits(pattern, address)).toBe(expected);
});

test.each(['10.0.0.0/33', '10.0.0/8', '/8', '10.0.0.0/', 'a/8', '1::2::3/8', '::/129', '1:2:3/8', '10.0.0.0/8/8'])(
  'rejects the invalid address range %s',
  (text) => expect(rangeProblem(text)).toContain(text),
);
