/** Measures how fast ACLs are checked, in this process and without a cluster. */

import { SeededRandom } from '../src/base/random.ts';
import { randomUuid } from '../src/base/uuid.ts';
import { AclTable } from '../src/metadata/security/acls.ts';
import { type Attempt, isAllowed } from '../src/metadata/security/authorize.ts';
import type { Acl } from '../src/metadata/security/security-records.ts';
import { perSecond } from './table.ts';

const ACLS = 10_000;
const DECISIONS = 1_000_000;

/** 10,000 different ACLs for 500 users. */
export function manyAcls(): readonly Acl[] {
  return Array.from({ length: ACLS }, (_, n) => ({
    resourceType: 'TOPIC',
    // A tenth of the ACLs have prefixes, with four lengths.
    resourceName: n % 10 === 0 ? `team-${n}` : `team-${n % 100}.topic-${n}`,
    patternType: n % 10 === 0 ? 'PREFIXED' : 'LITERAL',
    principal: `User:service-${n % 500}`,
    host: n % 4 === 0 ? '10.0.0.1' : '*',
    operation: n % 2 === 0 ? 'READ' : 'WRITE',
    permissionType: n % 50 === 0 ? 'DENY' : 'ALLOW',
  }));
}

export async function acls(note: (what: string, value: string) => void): Promise<void> {
  const random = new SeededRandom(1);
  const table = new AclTable();
  for (const acl of manyAcls()) table.add({ id: randomUuid(random), ...acl });
  const attempts = Array.from({ length: 4_096 }, (): Attempt => {
    const n = random.nextInt(ACLS);
    const resourceName = `team-${n % 100}.topic-${n}`;
    const principal = `User:service-${random.nextInt(2) === 0 ? n % 500 : random.nextInt(500)}`;
    return { principal, host: '10.0.0.1', operation: 'READ', resourceType: 'TOPIC', resourceName };
  });
  let allowed = 0;
  const startedMs = performance.now();
  for (let n = 0; n < DECISIONS; n++) {
    if (isAllowed(table.index, attempts[n % attempts.length] as Attempt)) allowed++;
  }
  const elapsedMs = performance.now() - startedMs;
  const share = Math.round((100 * allowed) / DECISIONS);
  note(`${ACLS} ACLs: decisions, ${share} % of them to allow`, perSecond(DECISIONS, elapsedMs));
}
