/** The minimum coverage of the profiles that have a world of their own. Their long tests read it too. */
import { ACCESS_COVERAGE } from '../access/coverage.ts';
import type { SeparateProfile } from '../cli/profiles.ts';
import { NODE_INCIDENTS, ZONE_INCIDENTS } from '../comparison/plan.ts';
import { FAULTS as DISK_FAULTS } from '../disks/plan.ts';
import { FAULTS as KEPT_FAULTS } from '../kept/plan.ts';
import { FAULTS } from '../restart/plan.ts';
import { PLAIN_PRODUCERS, READ_FAULTS } from '../sickness/clients.ts';
import { LOADS, SICKNESSES } from '../sickness/plan.ts';
import { HIDDEN_FAULTS, INCIDENTS } from '../zones/plan.ts';

/** How often so many seeds together must reach each case. */
export interface SeparateCoverage {
  readonly seeds: number;
  readonly counts: Readonly<Record<string, number>>;
}

const GATE_CASES = Object.fromEntries([
  ...['open', 'closed'].map((state) => [`gate.${state}`, 15]),
  ...PLAIN_PRODUCERS.map((producers) => [`topic.${producers}`, 10]),
  ...['lossless', 'named', 'allNamed'].map((kind) => [`topic.${kind}`, 2]),
  ...READ_FAULTS.map((kind) => [`reads.${kind}`, 1]),
]);

export const SEPARATE_COVERAGE: Readonly<Record<SeparateProfile, SeparateCoverage>> = {
  sickness: {
    seeds: 100,
    counts: {
      ...faults([...SICKNESSES, 'overload', 'pausedMachine', 'crashedNode'], 5),
      ...faults(['resetNetwork'], 2),
      ...faults(LOADS, 3),
      ...faults(['writeback'], 1),
      'log.broker-sick': 30,
      'log.broker-recovering': 15,
      'log.broker-well': 15,
      'log.broker-cut-off': 1,
      'check.W1': 5,
      'check.W7': 30,
      'check.W10': 2,
      'check.W12': 2,
      'check.W15': 30,
      'check.W20': 1,
      'invariant.M38: a partition loses its leader': 3,
      'marker.dropped': 2,
      'marker.retriedAtFencedLeader': 30,
      ...GATE_CASES,
      lockOut: 20,
      order: 2,
    },
  },
  comparison: {
    seeds: 100,
    counts: {
      ...GATE_CASES,
      ...Object.fromEntries([...NODE_INCIDENTS, ...ZONE_INCIDENTS].map((kind) => [`incident.${kind}`, 2])),
    },
  },
  zones: {
    seeds: 100,
    counts: Object.fromEntries([
      ...Object.entries(GATE_CASES),
      ...INCIDENTS.map((kind) => [`incident.${kind}`, 1]),
      ...HIDDEN_FAULTS.map((kind) => [`hidden.${kind}`, 3]),
    ]),
  },
  restart: {
    seeds: 100,
    counts: {
      ...faults([...FAULTS, 'stoppedNode'], 6),
      'restart.COMPLETED': 50,
      'restart.CANCELLED': 5,
      'restart.FAILED': 4,
      'restart.failedStart': 3,
      'restart.wrongAddress': 3,
      'restart.wrongPassword': 3,
    },
  },
  'rolling-migration': {
    seeds: 120,
    counts: {
      'takeOver.complete': 120,
      'takeOver.underFaults': 45,
      'conversion.powerLost': 4,
      'conversion.ofLeftOver': 20,
      'standIn.vote': 100,
      'standIn.truncation': 3,
      'standIn.snapshotInstalled': 5,
      'handBack.standIn': 10,
      'handBack.sealed': 3,
      'kafka.leftOver': 10,
      'kafka.quorumLost': 4,
      'kafka.commitAfterTakeOver': 1,
      'crash.at.vote': 10,
      'crash.at.snapshot': 3,
    },
  },
  'hand-back': {
    seeds: 30,
    counts: {
      'handBack.complete': 10,
      'handBack.undone': 2,
      'handBack.kafkaLeftOver': 2,
      'crash.at.conversion': 2,
    },
  },
  access: { seeds: 100, counts: ACCESS_COVERAGE },
  kept: {
    seeds: 300,
    counts: {
      ...faults(KEPT_FAULTS, 15),
      'check.U1': 5,
      'check.U4': 100,
      'check.U10': 100,
      'log.diverged': 3,
      'marker.ABORT': 30,
      'marker.COMMIT': 15,
      'purge.withNodeDown': 3,
      'refused.TOPIC_ALREADY_EXISTS': 3,
      'restore.EXISTS': 5,
      'restored.follower': 10,
      'restored.whole': 100,
      'restored.withGap': 20,
    },
  },
  forgetting: {
    seeds: 200,
    counts: {
      'end.whole': 50,
      'end.brokerRefused.kafka': 5,
      'end.brokerRefused.native': 2,
      'end.heldBack': 1,
      'files.startRefused': 10,
      'logged.controller-log-shrank': 2,
      'logged.files-written-again': 20,
      'logged.log-truncated': 5,
    },
  },
  disks: {
    seeds: 200,
    counts: {
      ...faults(DISK_FAULTS, 8),
      'check.V4': 50,
      'job.throttleAdvised': 1,
      'stop.fillsSource': 1,
      'stop.standsStill': 2,
    },
  },
  formation: {
    seeds: 100,
    counts: {
      'emptied.none': 3,
      'emptied.minority': 20,
      'emptied.majority': 25,
      'emptied.all': 2,
      'emptied.sameDirectoryIds': 1,
      'end.standstill': 8,
      'end.anewBesideTheLog': 8,
      'end.again': 2,
    },
  },
};

function faults(kinds: readonly string[], min: number): Record<string, number> {
  return Object.fromEntries(kinds.map((kind) => [`fault.${kind}`, min]));
}
