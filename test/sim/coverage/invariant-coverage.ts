/**
 * How often each invariant must have something to check. Without that, it would prove nothing. The compiler requires a
 * minimum for every case.
 */
import type { CoverageMinimum } from './minimums.ts';

/** The cases, and how often 10,000 lite seeds must contain each. */
const CASES = {
  'R19: a response about the quorum is confirmed': 1_000,
  'R28: a vote or pre-vote is granted': 10_000,
  'R29: the vote file is replaced': 10_000,
  'R30: a node hears of a newer epoch': 10_000,
  'R31: voters are compared with a replay': 10_000,
  'R32: an outsider has sent a request': 100_000,
  'M3: a replica is eligible outside the ISR': 1_000,
  'M4: a leader epoch begins': 100_000,
  'M5: a partition changes': 100_000,
  'M6: a leader recovers': 200,
  'M7: a leader comes from outside the ISR': 400,
  'M7: a designated leader leads': 80,
  'M8: a leader has changed its ISR': 10_000,
  'M9: a broker registers': 10_000,
  'M9: another incarnation registers': 1_000,
  'M10: a broker is unfenced': 10_000,
  'M10: a silent broker is fenced': 300,
  'M11: a broker goes': 1_000,
  'M11: a directory is lost': 30,
  'M12: a replica is in a directory': 1_000,
  'M13: a reassignment is under way': 400,
  'M13: a reassignment ends': 400,
  'M13: a reassignment is taken back': 50,
  'M14: a topic goes': 1_000,
  'M15: a partition is placed': 100_000,
  'M16: a topic gets a setting': 1_000,
  'M16: something else gets a setting': 1_000,
  'M17: a block of producer ids is given out': 1_000,
  'M18: an ACL comes or goes': 1_000,
  'M18: ACLs decide': 10_000,
  'M18: a quota changes': 400,
  'M18: a password changes': 500,
  'M18: a change of ACLs, quotas or passwords is answered': 1_000,
  'M18: ACLs, quotas or passwords are described': 200,
  'M32: a delegation token is made': 1_000,
  'M32: a delegation token gets another end': 100,
  'M38: a partition loses its leader': 400,
  'M19: a level rises': 400,
  'M19: a level falls': 50,
  'M19: levels are described': 100,
} as const;

/** Cases that lite seeds need not contain. `profile-coverage.ts` has their minimums. */
type SubjectCase =
  | 'M10: a listener refuses while most brokers are missing'
  | 'M34: a client changes a rate that a job has set'
  | 'M34: a client changes a list that has entries of a job'
  | 'M36: a demoted broker hands over'
  | 'M36: a demoted broker is elected';

export type InvariantCase = keyof typeof CASES | SubjectCase;

export const INVARIANT_COVERAGE: readonly CoverageMinimum[] = Object.entries(CASES).map(([name, min]) => ({
  name: `invariant.${name}`,
  min,
}));
