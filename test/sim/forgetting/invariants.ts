/** The invariants of this world. */
import { Violation } from '../oracles/oracle.ts';

const INVARIANTS = {
  G1: 'no broker gets another history from a controller that could see the difference',
  G2: 'no controller ends, refuses to start or reports a loss without a disk that has forgotten',
  G3: 'a controller does not start without records that it has long known to be committed',
  G4: 'a controller writes the files again that were removed under it, but nothing without its meta.properties',
  G5: 'in the end, a controller is held back, or there is a leader, and health names each broker with another history',
  G6: 'a controller cuts off no record that it has long known to be committed, and saves all others first',
  G7: 'a controller that is held back stays so, and neither leads nor changes its log',
  G8: 'a leader has every acknowledged change, unless a disk has forgotten',
} as const;

export function violation(id: keyof typeof INVARIANTS, what: string): Violation {
  return new Violation(id, INVARIANTS[id], what);
}
