/** The minimum coverage of each profile. */
import type { AnyProfile } from '../cli/profiles.ts';
import { isProfile, type Profile } from '../scenario.ts';
import { BOUNDARIES } from '../world/kafka-boundaries.ts';
import { COMMAND_COVERAGE } from './command-coverage.ts';
import { FAULT_COVERAGE } from './fault-coverage.ts';
import { INVARIANT_COVERAGE } from './invariant-coverage.ts';
import { markCoverage } from './marks.ts';
import { type CoverageMinimum, MINIMUM_SEEDS } from './minimums.ts';
import { SEPARATE_COVERAGE } from './separate-coverage.ts';

/** A run of fewer seeds is not checked, because the result would depend on chance. null: there is no minimum. */
export const CHECKED_FROM_SEEDS: Readonly<Record<AnyProfile, number | null>> = {
  lite: 2_000,
  swarm: null,
  narrow: null,
  evidence: 100,
  kafka: 100,
  moves: 100,
  restart: 100,
  sickness: 100,
  comparison: 100,
  zones: 100,
  'rolling-migration': 100,
  'hand-back': 100,
  formation: 100,
  access: 100,
  kept: 300,
  forgetting: 300,
  disks: 300,
};

const SUBJECT_SEEDS = 100;

/** How often a hundred seeds of a profile with one subject must reach each case of it. */
const SUBJECTS: Partial<Record<Profile, Readonly<Record<string, number>>>> = {
  evidence: {
    'listener.firewall': 100,
    'listener.reset': 300,
    'invariant.M10: a listener refuses while most brokers are missing': 30,
    'op.secondBroker.DUPLICATE_BROKER_REGISTRATION': 50,
    'op.secondBroker.registered': 12,
    'mark.controller: crashed broker fenced': 40,
    'mark.controller: first heartbeat awaited beyond a session': 12,
    'mark.controller: silent broker fenced': 30,
    'mark.controller: successor of a crashed broker registers at once': 15,
  },
  kafka: {
    ...Object.fromEntries(BOUNDARIES.map((boundary) => [`kafka.before.${boundary}`, 20])),
    ...Object.fromEntries(BOUNDARIES.map((boundary) => [`kafka.at.${boundary}`, 20])),
    'kafka.transfer.partial': 100,
    'kafka.transfer.newLeader': 20,
    'kafka.transfer.finished.newerSnapshot': 20,
    'kafka.transfer.abandoned.newerSnapshot': 20,
  },
  moves: {
    'op.startMoveJob.reply': 120,
    'op.cancelMoveJob.reply': 25,
    'op.describeMoveJobs.reply': 30,
    'op.describeStopImpact.reply': 25,
    'op.recommissionBroker.reply': 12,
    'invariant.M13: a reassignment ends': 300,
    'invariant.M34: a client changes a rate that a job has set': 30,
    'invariant.M34: a client changes a list that has entries of a job': 20,
    'invariant.M36: a demoted broker hands over': 50,
    'invariant.M36: a demoted broker is elected': 15,
    'op.promoteBrokers.reply': 20,
    'mark.controller: healing starts a job': 20,
    'mark.controller: move left as a reassignment': 12,
  },
};

export function coverageOf(profile: AnyProfile): readonly CoverageMinimum[] {
  if (profile === 'lite') return [...markCoverage(), ...FAULT_COVERAGE, ...COMMAND_COVERAGE, ...INVARIANT_COVERAGE];
  const { seeds, counts } = isProfile(profile)
    ? { seeds: SUBJECT_SEEDS, counts: SUBJECTS[profile] ?? {} }
    : SEPARATE_COVERAGE[profile];
  return Object.entries(counts).map(([name, min]) => ({ name, min: (min * MINIMUM_SEEDS) / seeds }));
}

export function isCoverageChecked(profile: AnyProfile, seeds: number): boolean {
  return seeds >= (CHECKED_FROM_SEEDS[profile] ?? Number.POSITIVE_INFINITY);
}
