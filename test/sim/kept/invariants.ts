/** The invariants of undoing a deletion. They are checked against the committed log and the model's folders. */
import { Violation } from '../oracles/oracle.ts';

const INVARIANTS = {
  U1: 'no live topic is harmed: its replicas can be opened, and no node removes their folders',
  U2: 'no replica in the ISR of a restored topic lacks acknowledged messages, unless a client has accepted that gap',
  U3: 'the logs in the ISR of a restored topic are equal, and its leader epoch is above all epochs in them',
  U4: 'records that a replica at hand knows to be deleted do not come back, unless a client has accepted that gap',
  U5: 'a restore ends a transaction as its coordinator did, or aborts it after a client has accepted that gap',
  U6: 'no node is ordered to keep a topic that exists',
  U7: 'once the faults have ended, the same command finishes, and no name stays reserved',
  U8: 'a finished purge reaches every node, also one that was down',
  U9: 'no controller ends by itself, and the metadata stays valid',
  U10: 'no node gives up the kept files of a restored topic before a client has checked it',
} as const;

export type InvariantId = keyof typeof INVARIANTS;

export function broken(id: InvariantId, what: string): Violation {
  return new Violation(id, INVARIANTS[id], what);
}
