/**
 * The invariants that the watch for sick brokers is known to break now and then. The nightly run draws new seeds, so
 * it cannot list the failing ones. It limits how many there are. test/README.md has the causes.
 */
import type { AnyProfile } from './cli/profiles.ts';
import type { Violation } from './oracles/oracle.ts';

interface KnownFailure {
  readonly invariants: readonly string[];
  /** One seed in so many has failed in the recorded runs. */
  readonly oneSeedIn: number;
}

const KNOWN_FAILURES: Readonly<Partial<Record<AnyProfile, KnownFailure>>> = {
  comparison: { invariants: ['D3', 'D7'], oneSeedIn: 110 },
  sickness: { invariants: ['W8', 'W11'], oneSeedIn: 300 },
  zones: { invariants: ['D3', 'D7', 'Z1'], oneSeedIn: 60 },
};

/** Counts the seeds that break no other invariants than those above. */
export const KNOWN_FAILURE_COUNTER = 'knownFailure.seeds';

export function isKnownFailure(profile: AnyProfile, violations: readonly Pick<Violation, 'oracle'>[]): boolean {
  const known = KNOWN_FAILURES[profile]?.invariants ?? [];
  return violations.length > 0 && violations.every(({ oracle }) => known.includes(oracle));
}

/** Other seeds give another count. So the limit is two standard deviations above the count that is expected. */
export function limitForCount(expected: number): number {
  return Math.ceil(expected + 2 * Math.sqrt(expected));
}

/** `failed` of the `seeds` have a known failure. Returns null if none has. */
export function checkKnownFailures(
  profile: AnyProfile,
  seeds: number,
  failed: number,
): { readonly isWithinLimit: boolean; readonly line: string } | null {
  const known = KNOWN_FAILURES[profile];
  if (known === undefined || failed === 0) return null;
  const limit = limitForCount(seeds / known.oneSeedIn);
  const isWithinLimit = failed <= limit;
  const what = `${failed} of ${seeds} ${profile} seeds break ${known.invariants.join(' or ')}`;
  const line = `${isWithinLimit ? 'KNOWN FAILURE' : 'FAILED'}  ${what}; the goal is 0, and the limit is ${limit}`;
  return { isWithinLimit, line };
}
