/**
 * Generates a scenario from a seed: first the cluster, then the operations of clients, then the kinds of faults, then
 * the faults. Each kind is off in about half of the seeds, because a mix of everything hides what a few faults alone
 * would show.
 */

import { type Random, SeededRandom } from '../../../src/base/random.ts';
import { DEFAULT_METADATA_VERSION } from '../../../src/metadata/metadata-versions.ts';
import {
  controllerIds,
  DEFAULT_CONFIG,
  type MixedProfile,
  type Profile,
  type Scenario,
  type ScenarioConfig,
} from '../scenario.ts';
import { hasOutsiders } from '../world/outside-readers.ts';
import { between, chance, pick, shuffled, uniform } from '../world/random-streams.ts';
import {
  generateAcls,
  generateAdminOps,
  generateLevels,
  generateSettings,
  generateTokens,
  generateUsers,
} from './admin-ops.ts';
import { generateDiskSequences } from './disk-sequences.ts';
import { generateEvidenceScenario } from './evidence-profile.ts';
import { generateDirectoryLosses, generateFaultSequences, generateLostLeaders } from './fault-sequences.ts';
import { generateFaults } from './faults.ts';
import { generateImpostors, generateWrongEpochs } from './impostors.ts';
import {
  generateCopies,
  generateFlushErrors,
  generateHangingNames,
  generateMigrations,
  generateMoves,
  withoutReboot,
} from './incidents.ts';
import { generateInterruptedElections, generateSettingsDuringOutages } from './interruptions.ts';
import { generateKafkaScenario } from './kafka-profile.ts';
import { generateMembership, generateReleases, generateRemovals } from './membership.ts';
import { generateMovesScenario } from './moves-profile.ts';
import { generateNarrowScenario } from './narrow-profile.ts';
import { atRushHours, generateOps, longTransactions } from './ops.ts';

export function generate(profile: Profile, seed: number): Scenario {
  const scenario = generateProfile(profile, seed);
  return { ...scenario, config: { ...scenario.config, outsiders: hasOutsiders(seed) } };
}

function generateProfile(profile: Profile, seed: number): Scenario {
  switch (profile) {
    case 'evidence':
      return generateEvidenceScenario(seed);
    case 'kafka':
      return generateKafkaScenario(seed);
    case 'narrow':
      return generateNarrowScenario(seed);
    case 'moves':
      return generateMovesScenario(seed);
    default:
      return generateMixed(profile, seed);
  }
}

function generateMixed(profile: MixedProfile, seed: number): Scenario {
  // Each part has its own random numbers, so that a change of one leaves the rest of the scenario as it is.
  const random = (part: string): Random => new SeededRandom(seed, part);
  const world = generateConfig(profile, random('config'));
  const releases = generateReleases(profile, world, random('releases'));
  const removals = generateRemovals({ ...world, ...releases.config }, random('removals'));
  const config = {
    ...world,
    ...releases.config,
    ...removals.config,
    limits: withStateHashes(world, random('hashes')),
    throughAdminClient: chance(random('client library'), 0.5),
    errands: chance(random('errands'), BROKER_REQUESTS_PROBABILITY),
    kafkaObserver: chance(random('kafka observer'), KAFKA_OBSERVED),
  };
  const ops = generateOps(config, random('ops'));
  const transactions = longTransactions(config, ops);
  const wrongEpochs = generateWrongEpochs(config, random('wrong epochs'));
  const sequences = generateFaultSequences(config, random('plots'));
  const lostLeaders = generateLostLeaders(config, random('lost leaders'));
  const diskSequences = generateDiskSequences(config, random('disk plots'));
  return {
    profile,
    seed,
    config,
    ops: [
      ...atRushHours(
        [
          ...ops,
          ...generateSettings(config, ops, random('settings')),
          ...generateAcls(config, random('acls')),
          ...generateTokens(config, random('tokens')),
          ...generateLevels(config, random('levels')),
          ...generateUsers(config, random('users')),
          ...generateAdminOps(config, random('chores')),
          ...generateImpostors(config, random('impostors')),
          ...generateMembership(config, random('membership')),
        ],
        config.activeMs,
        random('rush hours'),
      ).filter(({ atMs }) => !sequences.quiet.some(({ fromMs, toMs }) => atMs > fromMs && atMs < toMs)),
      ...sequences.ops,
      ...diskSequences.ops,
      ...lostLeaders.ops,
      ...generateSettingsDuringOutages(lostLeaders.faults, random('settings during outages')),
      ...removals.ops,
      ...wrongEpochs.ops,
    ],
    faults: [
      ...withoutReboot(generateFaults(config, transactions, random('faults')), random('reboots')),
      ...generateFlushErrors(config, random('flush errors')),
      ...diskSequences.faults,
      ...lostLeaders.faults,
      ...generateDirectoryLosses(config, random('directories')),
      ...sequences.faults,
      ...generateInterruptedElections(config, random('interrupted elections')),
      ...releases.restarts,
      ...generateCopies(profile, config, random('copies')),
      ...wrongEpochs.faults,
      ...generateMoves(profile, config, random('moves')),
      ...generateMigrations(config, random('migrations')),
      ...generateHangingNames(config, random('hanging names')),
    ],
  };
}

/** Probability that brokers send optional requests, too. */
const BROKER_REQUESTS_PROBABILITY = 0.3;

/** Small clusters run fast. Some larger ones are included, so that short runs can find their bugs, too. */
const LITE_VOTERS = [...Array.from({ length: 28 }, () => 3), 1, 5];
const LITE_BROKERS = [...Array.from({ length: 15 }, () => 2), 4];

/** Probability of more brokers than a row of the partition table has space for replicas. */
const MANY_BROKERS = { lite: 0.03, swarm: 0.1 } as const;

/** How long faults continue. With tiny batches and messages, everything takes many times as many events. */
const SWARM_MS = { usual: [15_000, 20_000, 30_000, 40_000, 60_000], tiny: [15_000, 30_000] } as const;

function generateConfig(profile: MixedProfile, random: Random): ScenarioConfig {
  const lite = profile === 'lite';
  const voters = lite ? pick(random, LITE_VOTERS) : pick(random, [1, 2, 3, 3, 3, 4, 5, 5, 7]);
  const fetchTimeoutMs = lite ? 400 : pick(random, [200, 400, 400, 1000]);
  const tiny = chance(random, lite ? 0.15 : 0.3);
  // With tiny batches and messages on a slow network, every transaction would take longer than the sessions of brokers.
  const delayMs = lite ? 0.2 : pick(random, tiny ? [0.05, 0.2, 0.2, 1] : [0.05, 0.2, 1, 5]);
  const ids = Array.from({ length: voters }, (_, i) => i + 1);
  const coreSize = between(random, Math.floor(voters / 2) + 1, voters);
  const config: ScenarioConfig = {
    voters,
    joiners: 0,
    autoJoin: false,
    brokers: lite ? pick(random, LITE_BROKERS) : between(random, 0, 4),
    knownDirectories: chance(random, 0.5),
    elr: chance(random, 0.25),
    readsAreProven: true,
    activeMs: lite ? 2_350 : pick(random, tiny ? SWARM_MS.tiny : SWARM_MS.usual),
    core: shuffled(random, ids)
      .slice(0, coreSize)
      .sort((a, b) => a - b),
    timers: {
      fetchTimeoutMs,
      electionTimeoutMs: lite ? 150 : pick(random, [100, 150, 300]),
      noOpIntervalMs: chance(random, 0.5) ? 500 : 0,
      commandTimeoutMs: pick(random, tiny ? [500, 500, 2000] : [500, 2000, 5000]),
      brokerSessionTimeoutMs: pick(random, [1000, 3000]),
      leaderImbalanceMs: pick(random, [0, 0, 700]),
    },
    limits: {
      maxBatchBytes: tiny ? pick(random, [512, 512, 512, 1024]) : 1024 * 1024,
      maxFetchBytes: tiny ? pick(random, [1, 1024]) : pick(random, [16 * 1024, 1024 * 1024]),
      segmentBytes: tiny ? 8 * 1024 : pick(random, [16 * 1024, 64 * 1024, 1024 * 1024]),
      preallocateBytes: tiny ? pick(random, [1, 4 * 1024]) : pick(random, [4 * 1024, 16 * 1024]),
      tailCacheBytes: tiny ? pick(random, [1, 1024]) : pick(random, [4 * 1024, 256 * 1024]),
      maxUncommittedBatches: tiny ? pick(random, [1, 1, 1, 2, 16]) : 16,
      maxWaitingCommands: chance(random, 0.1) ? between(random, 1, 3) : 10_000,
      snapshotLogOffsets: pick(random, [1, 10, 300, 50_000]),
      followMessageBytes: tiny ? pick(random, [64, 300, 3_000]) : 256 * 1024,
      snapshotRecords: 1_000_000_000,
      snapshotMs: 3_600_000,
      retentionBytes: 1024 * 1024 * 1024,
      stateHashRecords: 2 ** 20,
    },
    network: {
      delayMs,
      longestDelayMs: delayMs * pick(random, [10, 100, 300]),
      keepAliveMs: between(random, 300, 1500),
      connectTimeoutMs: between(random, 100, 600),
    },
    disk: { writeMs: 0.02, flushMs: pick(random, [0.1, 0.5, 2]), readMs: 0.05 },
    turnMs: pick(random, [0, 0.1, 1]),
    luck: chance(random, 0.2) ? { node: pick(random, ids), isGood: chance(random, 0.5) } : null,
    clocks: ids.map(() => ({
      rate: chance(random, 0.5) ? 1 : uniform(random, 0.95, 1.05),
      wallOffsetMs: chance(random, 0.5) ? 0 : between(random, -5000, 5000),
    })),
    metadataVersion: DEFAULT_METADATA_VERSION,
    throughAdminClient: false,
    errands: false,
    outsiders: false,
    kafkaObserver: false,
    kafkaAtBoundaries: false,
    formerStarts: [],
    lateStarts: [],
    secondDirectories: chance(random, 0.08),
    zeroBroker: false,
    moveJobs: DEFAULT_CONFIG.moveJobs,
  };
  const brokers = chance(random, MANY_BROKERS[profile]) ? (lite ? 6 : between(random, 5, 6)) : config.brokers;
  const zeroBroker = chance(random, 0.15);
  const trimming = chance(random, TRIMMED[profile]) ? drawTrimming(config.limits.maxFetchBytes, delayMs, random) : {};
  const limits = { ...config.limits, ...trimming };
  const joiners = chance(random, JOINING[profile]) ? between(random, 1, 2) : 0;
  // The voters at the end are unknown, so all controllers are healed.
  const core = joiners === 0 ? config.core : controllerIds({ ...config, joiners });
  const clocks = [...config.clocks, ...Array.from({ length: joiners }, () => ({ rate: 1, wallOffsetMs: 0 }))];
  const autoJoin = joiners > 0 && chance(random, 0.3);
  return { ...config, brokers, zeroBroker, limits, joiners, autoJoin, core, clocks };
}

/** Probability that a Kafka broker follows the log. */
const KAFKA_OBSERVED = 0.2;

/** Probability that controllers compare their states, then after a few records each time. */
const COMPARED = 0.1;

function withStateHashes({ limits }: ScenarioConfig, random: Random): ScenarioConfig['limits'] {
  return chance(random, COMPARED) ? { ...limits, stateHashRecords: pick(random, [1, 1, 8, 64]) } : limits;
}

/** Probability of observers that may become voters. */
const JOINING = { lite: 0.06, swarm: 0.2 } as const;

/** Probability that the beginning of the log is deleted during the run. */
const TRIMMED = { lite: 0.12, swarm: 0.25 } as const;

/** On slower networks, a large snapshot in pieces of a few bytes would take longer than the time limit for progress. */
const MAX_SMALL_PIECE_DELAY_MS = 1;
const LARGE_PIECE = 1024;

function drawTrimming(fetchBytes: number, delayMs: number, random: Random): Partial<ScenarioConfig['limits']> {
  const pieces = delayMs > MAX_SMALL_PIECE_DELAY_MS ? [LARGE_PIECE] : [50, 200, LARGE_PIECE];
  return {
    segmentBytes: pick(random, [1024, 8 * 1024]),
    preallocateBytes: 1024,
    snapshotRecords: pick(random, [5, 30, 200]),
    snapshotMs: pick(random, [200, 3_600_000]),
    retentionBytes: pick(random, [0, 0, 0, 8 * 1024]),
    maxFetchBytes: chance(random, 0.7) ? pick(random, pieces) : Math.max(fetchBytes, LARGE_PIECE),
  };
}
