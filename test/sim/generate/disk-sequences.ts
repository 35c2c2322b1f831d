/**
 * Generates combinations of disk faults that rarely occur by chance: a running node reads damaged data, or power is
 * lost during a truncation or within a group of batches.
 */

import type { Random } from '../../../src/base/random.ts';
import { type ClientOp, type Fault, LEADER, OBSERVER_ID, type ScenarioConfig } from '../scenario.ts';
import { between, chance, pick, uniform } from '../world/random-streams.ts';
import { CRASH_MODES } from '../world/sim-file.ts';
import type { FaultSequence } from './fault-sequences.ts';

const PROBABILITY = 0.08;
/** Probability in scenarios where new followers get log that is not in memory. There are few of these. */
const FOUND_PROBABILITY = 0.15;
/** The log has some records by then. */
const FIRST_MS = 900;

export function generateDiskSequences(config: ScenarioConfig, random: Random): FaultSequence {
  const lastMs = config.activeMs - 2 * config.timers.fetchTimeoutMs;
  const atMs = uniform(random, FIRST_MS, Math.max(FIRST_MS, lastMs));
  if (config.voters < 3 || lastMs <= FIRST_MS) return { ops: [], faults: [] };
  if (isReadFromDisk(config) && chance(random, FOUND_PROBABILITY)) return foundByRunning(config, atMs, random);
  if (!chance(random, PROBABILITY)) return { ops: [], faults: [] };
  return pick(random, [cutWithoutPower, groupWithoutPower, groupWithoutPower])(config, atMs, random);
}

/** Whether new followers get the log from its beginning, which is not in memory. */
function isReadFromDisk({ limits }: ScenarioConfig): boolean {
  return limits.tailCacheBytes <= 4 * 1024 && limits.snapshotLogOffsets >= 300;
}

/** Damages the log of a running leader. Then new followers of the metadata arrive, which need the whole log. */
function foundByRunning({ limits }: ScenarioConfig, atMs: number, random: Random): FaultSequence {
  const how = pick(random, ['flip', 'zero', 'misdirect'] as const);
  const place = uniform(random, 0, 0.5);
  const corruption = {
    kind: 'rot',
    atMs,
    node: LEADER,
    file: 'log',
    how,
    place,
    restarts: false,
    downMs: 300,
  } as const;
  const trigger = { kind: 'now' } as const;
  const newcomers = Array.from({ length: 8 }, (_, index): Fault => {
    const comesMs = atMs + 1 + 40 * index;
    return { kind: 'crash', atMs: comesMs, node: OBSERVER_ID, trigger, power: null, silent: false, downMs: 0 };
  });
  const settingBytes = Math.min(1_000, Math.floor(limits.maxBatchBytes / 4));
  const filling = Array.from({ length: 8 }, (_, index): ClientOp => {
    return { kind: 'largeTopics', atMs: atMs - 300 + 20 * index, partitions: 1, settingBytes };
  });
  return { ops: filling, faults: [corruption, ...newcomers] };
}

/**
 * A disconnected leader continues to write. When it returns and truncates the records that no other controller has, it
 * loses power.
 */
function cutWithoutPower({ timers }: ScenarioConfig, atMs: number, random: Random): FaultSequence {
  const durationMs = uniform(random, 1.5, 3) * timers.fetchTimeoutMs;
  const trigger = { kind: 'cuts', count: 1 } as const;
  return {
    ops: burst(atMs + 1, between(random, 3, 12), 60, random),
    faults: [
      powerLoss(atMs - 0.01, trigger, random),
      { kind: 'cutLeader', atMs, durationMs, shape: 'isolate', brokersToo: false, moment: 'now' },
    ],
  };
}

/** During a slow flush, many batches wait for the next write. Power is lost during that write. */
function groupWithoutPower(_config: ScenarioConfig, atMs: number, random: Random): FaultSequence {
  const trigger = { kind: 'groups', count: between(random, 1, 2) } as const;
  return {
    ops: burst(atMs, between(random, 6, 15), 6, random),
    faults: [
      { kind: 'diskSlow', atMs, durationMs: 100, node: LEADER, factor: pick(random, [50, 200]) },
      // Mostly tear the write in the middle, with complete batches after the gap.
      { ...powerLoss(atMs + 0.01, trigger, random), ...(chance(random, 0.7) ? { power: 'scattered' } : {}) },
    ],
  };
}

function powerLoss(atMs: number, trigger: Extract<Fault, { kind: 'crash' }>['trigger'], random: Random): Fault {
  const power = pick(random, CRASH_MODES);
  return { kind: 'crash', atMs, node: LEADER, trigger, power, silent: false, downMs: uniform(random, 5, 300) };
}

function burst(sinceMs: number, length: number, durationMs: number, random: Random): ClientOp[] {
  return Array.from({ length }, () => {
    const atMs = sinceMs + uniform(random, 0, durationMs);
    return { kind: 'largeTopics', atMs, partitions: 1, settingBytes: between(random, 10, 400) };
  });
}
