/** The invariants of all scenarios: those of the checker of brokers, and those about the controllers. */
import * as checker from '../../src/checker/history/invariants.ts';

export const INVARIANTS = {
  ...checker.INVARIANTS,
  'client histories': 'the responses to clients are linearizable for each topic, broker and partition',
  'observer streams': 'what an observer was sent has no gap, and is in the log at the end',
  'equal metadata': 'in the end all controllers have one log, byte for byte',
  'others are served': 'hostile clients cost no leader, no broker, no command and no scrape, and few log lines',
  'rest after a pause': 'a process that was paused neither spins nor grows afterwards',
} as const;

export type Invariant = keyof typeof INVARIANTS;
export type Violation = checker.Violation<Invariant>;
export class Findings extends checker.Findings<Invariant> {}

/** A planted bug must violate one of these: data was lost, and not only a process crashed. */
export const DATA_INVARIANTS: ReadonlySet<Invariant> = new Set([
  ...(['acked message kept', 'nothing changes', 'real-time order', 'linearizable keys'] as const),
  ...(['client histories', 'observer streams', 'equal metadata'] as const),
]);
