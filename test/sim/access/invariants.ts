/** The invariants of access control. A controller's "start" is that of its present process. */
import { Violation } from '../oracles/oracle.ts';

const INVARIANTS = {
  A1: 'each write is allowed by the ACLs at the offset just before its records',
  A2: 'each response is allowed by the committed state that it shows',
  A3: 'each batch and snapshot of a stream is allowed by a committed state that contains it',
  A4: "a right that was revoked before a controller's start is never honoured there",
  A5: 'a client learns neither the name of a hidden topic, nor whether it exists',
  A6: 'a client that has a right all the time is not denied',
  A7: 'a stream ends when its right is gone',
  A8: 'super users are always served, and all others once the faults have ended',
  A9: 'no controller ends by itself',
} as const;

export function broken(id: keyof typeof INVARIANTS, what: string): Violation {
  return new Violation(id, INVARIANTS[id], what);
}
