/** Generates rare faults that a scenario has at most once. */

import type { Random } from '../../../src/base/random.ts';
import {
  controllerIds,
  type Fault,
  FIRST_COPY_ID,
  firstVoters,
  LEADER,
  type MixedProfile,
  type ScenarioConfig,
} from '../scenario.ts';
import { chance, pick, uniform } from '../world/random-streams.ts';
import { slowNetwork } from './fault-sequences.ts';

const HAS_COPIES = { lite: 0.03, swarm: 0.1 } as const;
/** Most clusters have a leader by then. */
const FIRST_MS = 300;
/** A rejected process needs four fetch timeouts to stop. */
const TIMEOUTS_TO_GIVE_UP = 4.8;

/** Generates copies of controllers' directories, on which second processes start. */
export function generateCopies(profile: MixedProfile, config: ScenarioConfig, random: Random): Fault[] {
  // The former release does not identify its process, so a copy of it cannot be recognised.
  if (config.formerStarts.length > 0) return [];
  if (config.voters < 3 || !chance(random, HAS_COPIES[profile])) return [];
  const { fetchTimeoutMs } = config.timers;
  const node = pick(random, firstVoters(config));
  const atMs = uniform(random, FIRST_MS, 0.9 * config.activeMs);
  const beside = { kind: 'copyDirectory', node, startsAfterMs: 0, downMs: null } as const;
  if (chance(random, 0.4)) return [{ ...beside, atMs }, ...deathOfLeader(config, atMs, random)];
  const lastMs = Math.max(FIRST_MS, config.activeMs - TIMEOUTS_TO_GIVE_UP * fetchTimeoutMs);
  if (chance(random, 0.6)) return [{ ...beside, atMs: uniform(random, FIRST_MS, lastMs) }];
  const startsAfterMs = chance(random, 0.5) ? 0 : uniform(random, 0, 1.5) * fetchTimeoutMs;
  const downMs = chance(random, 0.4) ? null : uniform(random, 0.02, 3) * fetchTimeoutMs;
  return [{ ...beside, atMs, node: chance(random, 0.3) ? LEADER : node, startsAfterMs, downMs }];
}

/**
 * The leader dies on a slow network. Then the original and its copy are candidates in the same epoch, and ask the same
 * voters.
 */
function deathOfLeader(config: ScenarioConfig, startsMs: number, random: Random): Fault[] {
  const { timers } = config;
  const diesMs = startsMs + uniform(random, 10, 300);
  const durationMs = timers.fetchTimeoutMs + 3 * timers.electionTimeoutMs;
  const ids = [...controllerIds(config), FIRST_COPY_ID];
  const slow = slowNetwork(ids, diesMs - 1, durationMs, config, () => uniform(random, 0.01, 0.2));
  const downMs = uniform(random, 0.2, 2) * timers.fetchTimeoutMs;
  const trigger = { kind: 'now' } as const;
  return [{ kind: 'crash', atMs: diesMs, node: LEADER, trigger, power: null, silent: false, downMs }, ...slow];
}

// Generates what follows a failed flush. Either the machine restarts, or only the process. The process may then read
// data that is not on the disk, and lose power later.

/** Probability, in addition to the flush errors among the other faults. */
const HAS_FLUSH_ERROR = 0.05;
/** By then, the node has usually restarted. */
const POWER_LOSS_AFTER_MS = 900;

/** After some flush errors, only the process restarts. */
export function withoutReboot(faults: readonly Fault[], random: Random): Fault[] {
  return faults.map((fault) => (fault.kind === 'flushError' ? { ...fault, reboots: chance(random, 0.5) } : fault));
}

export function generateFlushErrors(config: ScenarioConfig, random: Random): Fault[] {
  if (!chance(random, HAS_FLUSH_ERROR)) return [];
  const node = pick(random, [...controllerIds(config), LEADER]);
  const atMs = uniform(random, FIRST_MS, 0.9 * config.activeMs);
  const failure = { kind: 'flushError', atMs, node, file: 'any', reboots: false } as const;
  if (chance(random, 0.4)) return [{ ...failure, code: 'NO_SPACE' }];
  const trigger = { kind: 'now' } as const;
  const diesMs = atMs + POWER_LOSS_AFTER_MS + uniform(random, 0, 300);
  const powerLoss = { kind: 'crash', atMs: diesMs, node, trigger, power: 'lost', silent: false, downMs: 100 } as const;
  return chance(random, 0.5) ? [{ ...failure, code: 'IO' }] : [{ ...failure, code: 'IO' }, powerLoss];
}

const HAS_HANGING_NAME = 0.05;
/** Longer than the whole run. */
const LASTING_MS = 600_000;

/**
 * Generates a controller that dies, and whose name DNS no longer resolves, while all others restart and have to find
 * each other.
 */
export function generateHangingNames(config: ScenarioConfig, random: Random): Fault[] {
  const ids = controllerIds(config);
  if (ids.length < 3 || !chance(random, HAS_HANGING_NAME)) return [];
  const dead = pick(random, ids);
  const atMs = uniform(random, FIRST_MS, 0.8 * config.activeMs);
  const durationMs = chance(random, 0.5) ? LASTING_MS : uniform(random, 500, 3_000);
  const down = { kind: 'crash', trigger: { kind: 'now' }, power: null } as const;
  return [
    { kind: 'nameHang', atMs, durationMs, node: dead },
    { ...down, atMs, node: dead, silent: true, downMs: durationMs },
    ...ids
      .filter((id) => id !== dead)
      .map((node) => ({ ...down, atMs: atMs + uniform(random, 0, 50), node, silent: false, downMs: 20 })),
  ];
}

const MOVES = { lite: 0.04, swarm: 0.12 } as const;
const ALL_MOVE = 0.6;

/**
 * Generates changes of controllers' addresses. Either all stop, and all configurations are updated, or one moves, and
 * only its own configuration is updated.
 */
export function generateMoves(profile: MixedProfile, config: ScenarioConfig, random: Random): Fault[] {
  if (!chance(random, MOVES[profile])) return generateTypos(config, random);
  const ids = controllerIds(config);
  const atMs = uniform(random, FIRST_MS, 0.95 * config.activeMs);
  // The former release does not send its address when it requests votes.
  const isAll = config.formerStarts.length > 0 || chance(random, ALL_MOVE);
  const mover = isAll ? null : pick(random, ids);
  const vanishes = chance(random, 0.5);
  return [{ kind: 'move', atMs, mover, vanishes, downMs: uniform(random, 10, 500) }];
}

const TYPOS = 0.04;

/** Gives the voters a wrong advertised port, one after the other. */
function generateTypos(config: ScenarioConfig, random: Random): Fault[] {
  // A sole voter, one that joins, and the leader of a former release's follower are recorded without a proof.
  const isProven = config.voters > 1 && config.joiners === 0 && config.formerStarts.length === 0;
  if (!isProven || !chance(random, TYPOS)) return [];
  const vanishes = chance(random, 0.5);
  return controllerIds(config).map((node) => {
    const atMs = uniform(random, FIRST_MS, 0.95 * config.activeMs);
    return { kind: 'mistypeAddress', atMs, node, vanishes, downMs: uniform(random, 10, 500) };
  });
}

const MIGRATES = 0.03;

/** Generates moves to Kafka's own controllers and back. */
export function generateMigrations(config: ScenarioConfig, random: Random): Fault[] {
  // Both releases would have to read the new snapshot, but the former one supports only older levels.
  if (config.formerStarts.length > 0 || !chance(random, MIGRATES)) return [];
  return [{ kind: 'migrate', atMs: uniform(random, 0.2, 0.9) * config.activeMs, downMs: uniform(random, 10, 500) }];
}
