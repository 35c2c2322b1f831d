/** Generates changes of the quorum: its voters, its leader and its releases. */
import type { Random } from '../../../src/base/random.ts';
import {
  type ClientOp,
  controllerIds,
  type Fault,
  firstVoters,
  type MixedProfile,
  type ScenarioConfig,
} from '../scenario.ts';
import { between, chance, pick, shuffled, uniform } from '../world/random-streams.ts';

const LONG_MS = 10_000;

/** Generates changes of voters, and transfers of leadership. */
export function generateMembership(config: ScenarioConfig, random: Random): ClientOp[] {
  const ops: ClientOp[] = [];
  const all = controllerIds(config);
  // Long runs have only a few more changes than short ones.
  const meanGapMs = pick(random, [100, 300, 1000]) * (config.activeMs > LONG_MS ? 5 : 1);
  const changesOften = config.joiners === 0 && config.voters > 1 && chance(random, 0.1);
  for (let atMs = uniform(random, 300, 1_000); atMs < config.activeMs; atMs += uniform(random, 0, 2 * meanGapMs)) {
    const draw = random.nextInt(10);
    if (config.joiners > 0 && draw < 9) {
      // More additions than removals: an observer must catch up first, so many additions are rejected.
      const change = draw < 6 ? 'add' : 'remove';
      const joiners = all.slice(firstVoters(config).length);
      const node = change === 'add' && chance(random, 0.6) ? pick(random, joiners) : pick(random, all);
      ops.push({ kind: 'changeVoters', atMs, change, node, isUnheardOf: false });
    } else if (config.joiners > 0 || changesOften) {
      ops.push({ kind: 'transferLeader', atMs, node: chance(random, 0.3) ? null : pick(random, all) });
    }
  }
  return ops;
}

const HAS_REMOVAL = 0.6;
/** Changes of voters are rejected while another one is in progress, and the first leader makes several. */
const TRIES = 4;

export interface Removals {
  readonly ops: readonly ClientOp[];
  readonly config: Pick<ScenarioConfig, 'lateStarts'>;
}

/**
 * Generates a voter that is down from the beginning, is removed before anybody has heard from it, and then starts. For
 * scenarios in which controllers ask for a vote by themselves, and were formatted without each other's directory ids.
 */
export function generateRemovals(config: ScenarioConfig, random: Random): Removals {
  const isApt = config.autoJoin && !config.knownDirectories && config.voters >= 3;
  if (!isApt || !chance(random, HAS_REMOVAL)) return { ops: [], config: { lateStarts: [] } };
  const node = config.voters;
  const removedMs = uniform(random, 500, 900);
  const ops = Array.from({ length: TRIES }, (_, i): ClientOp => {
    return { kind: 'changeVoters', atMs: removedMs + 100 * i, change: 'remove', node, isUnheardOf: true };
  });
  const afterMs = removedMs + 100 * TRIES + uniform(random, 0, 300);
  return { ops, config: { lateStarts: [{ node, afterMs }] } };
}

/** Probability of a mix of two releases. */
const MIXED = { lite: 0.08, swarm: 0.25 } as const;
/** More starts than any run has. */
const ALWAYS = 1_000;
const OLDEST_LEVEL = 17;

export interface Releases {
  readonly config: Pick<ScenarioConfig, 'formerStarts' | 'metadataVersion'>;
  readonly restarts: readonly Fault[];
}

/** Generates controllers of the former release, and a rolling restart that upgrades them. */
export function generateReleases(profile: MixedProfile, config: ScenarioConfig, random: Random): Releases {
  const { metadataVersion } = config;
  // Controllers that ask for a vote by themselves need a leader that supports this.
  if (config.autoJoin || !chance(random, MIXED[profile]))
    return { config: { formerStarts: [], metadataVersion }, restarts: [] };
  const ids = controllerIds(config);
  const formerStarts = ids.filter(() => chance(random, 0.7)).map((node) => ({ node, ...drawStarts(random) }));
  const level = chance(random, 0.5) ? between(random, OLDEST_LEVEL, metadataVersion) : metadataVersion;
  const restarts = chance(random, 0.6) ? rollingRestart(config, random) : [];
  return { config: { formerStarts, metadataVersion: level }, restarts };
}

/** Usually a controller is upgraded at one of its starts. Sometimes it returns with the former release. */
function drawStarts(random: Random): { readonly first: number; readonly last: number } {
  const first = chance(random, 0.8) ? 1 : 2;
  return { first, last: pick(random, [first, first, first + 1, ALWAYS]) };
}

function rollingRestart(config: ScenarioConfig, random: Random): Fault[] {
  const ids = controllerIds(config);
  const gapMs = (config.activeMs / (ids.length + 2)) * uniform(random, 0.3, 1);
  const fromMs = uniform(random, 0, config.activeMs / 3);
  return shuffled(random, ids).map((node, index) => {
    const atMs = fromMs + gapMs * (index + 1);
    return { kind: 'shutdown', atMs, node, downMs: uniform(random, 10, gapMs / 2) };
  });
}
