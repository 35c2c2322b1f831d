/** Generates faults and operations that must fall into the middle of something else. */
import type { Random } from '../../../src/base/random.ts';
import { type ClientOp, type Fault, firstVoters, LEADER, type ScenarioConfig } from '../scenario.ts';
import { between, chance, pick, uniform } from '../world/random-streams.ts';
import { CRASH_MODES } from '../world/sim-file.ts';

const INTERRUPTS_ELECTION = 0.08;
/** Most clusters have a leader by then. */
const FIRST_MS = 400;
/** Two writes of the vote file, and the first records of the epoch. */
const ELECTION_STEPS = 14;
/** From the snapshot's final name to the first segment of the new log. */
const INSTALL_STEPS = 10;

/** The leader dies, and voters lose power between two disk operations of the election that follows. */
export function generateInterruptedElections(config: ScenarioConfig, random: Random): Fault[] {
  if (!chance(random, INTERRUPTS_ELECTION)) return [];
  const atMs = uniform(random, FIRST_MS, 0.9 * config.activeMs);
  const downMs = uniform(random, 5, 200);
  const losses = firstVoters(config)
    .filter(() => chance(random, 0.6))
    .map((node) => powerLoss(node, atMs + 0.01, 'electionSteps', between(random, 1, ELECTION_STEPS), random));
  return [
    { kind: 'crash', atMs, node: LEADER, trigger: { kind: 'now' }, power: null, silent: false, downMs },
    ...losses,
  ];
}

/** The node loses power between two disk operations, when it next installs a snapshot from the leader. */
export function interruptedInstall(node: number, atMs: number, random: Random): Fault[] {
  return chance(random, 0.5) ? [powerLoss(node, atMs, 'installSteps', between(random, 1, INSTALL_STEPS), random)] : [];
}

function powerLoss(
  node: number,
  atMs: number,
  kind: 'electionSteps' | 'installSteps',
  count: number,
  random: Random,
): Fault {
  const [power, downMs] = [pick(random, CRASH_MODES), uniform(random, 1, 60)];
  return { kind: 'crash', atMs, node, trigger: { kind, count }, power, silent: false, downMs };
}

/** Changes settings of the whole cluster while the brokers that `faults` stop are missing from their partitions. */
export function generateSettingsDuringOutages(faults: readonly Fault[], random: Random): ClientOp[] {
  return faults.flatMap((fault): ClientOp[] => {
    if (fault.kind !== 'shutdown' || !chance(random, 0.6)) return [];
    const change = { kind: 'alterSetting', atMs: fault.atMs + uniform(random, 20, 400), topic: null } as const;
    return chance(random, 0.6)
      ? [{ ...change, setting: 'min.insync.replicas', value: pick(random, ['1', '2', '3', null]) }]
      : [{ ...change, setting: 'unclean.leader.election.enable', value: pick(random, ['true', 'false', null]) }];
  });
}
