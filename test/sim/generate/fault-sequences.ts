/**
 * Generates fault sequences: combinations of a few faults and operations that are dangerous only together, and rarely
 * occur by chance.
 */

import type { Random } from '../../../src/base/random.ts';
import { ASKED } from '../admin-op-schema.ts';
import {
  allPairs,
  brokerIds,
  type ClientOp,
  controllerIds,
  type Fault,
  firstVoters,
  LEADER,
  type ScenarioConfig,
} from '../scenario.ts';
import { between, chance, pick, shuffled, uniform } from '../world/random-streams.ts';
import { CRASH_MODES } from '../world/sim-file.ts';
import { interruptedInstall } from './interruptions.ts';

export interface FaultSequence {
  readonly ops: readonly ClientOp[];
  readonly faults: readonly Fault[];
  /** A period without any other operations. */
  readonly quiet?: { readonly fromMs: number; readonly toMs: number };
}

const PROBABILITY = 0.15;
const FIRST_MS = 1_000;
const LEAST_GAP_MS = 10_000;

/** Probabilities in addition to the sequences above. */
const CONTEST_PROBABILITY = 0.12;
const DEPOSED_PROBABILITY = { voters: 0.15, withJoiners: 0.5 } as const;
/** Probability in scenarios with observers that may become voters. */
const CHANGE_PROBABILITY = 0.4;
/** Probability in scenarios where the beginning of the log is deleted often. */
const TRANSFER_PROBABILITY = 0.8;
/** The share of these in which the voter has a longer log of its own. */
const LEFT_BEHIND = 0.4;

/** All fault sequences of a scenario. */
export interface FaultSequences extends Pick<FaultSequence, 'ops' | 'faults'> {
  readonly quiet: readonly { readonly fromMs: number; readonly toMs: number }[];
}

export function generateFaultSequences(config: ScenarioConfig, random: Random): FaultSequences {
  const sequences: FaultSequence[] = [];
  for (let atMs = FIRST_MS; atMs < config.activeMs - 1_000; atMs += LEAST_GAP_MS) {
    if (config.voters < 3 || !chance(random, PROBABILITY)) continue;
    const beginMs = atMs + uniform(random, 0, 1_000);
    const drawn = [
      fullDisk,
      fullDisk,
      olderAndLonger,
      longLeftBehind,
      longLeftBehind,
      ...(fitsLongTail(config) ? [longTail, longTail, longTail] : []),
    ];
    sequences.push(pick(random, drawn)(config, beginMs, random));
  }
  for (let atMs = FIRST_MS; atMs < config.activeMs; atMs += LEAST_GAP_MS) {
    if (config.voters < 3 || !chance(random, CONTEST_PROBABILITY)) continue;
    sequences.push(contest(config, atMs + uniform(random, 0, 500), random));
  }
  for (let atMs = FIRST_MS; atMs < config.activeMs; atMs += LEAST_GAP_MS) {
    // A leader that writes no-op records while it is disconnected delays the reads after that.
    const isApt = config.voters >= 3 && config.readsAreProven && config.timers.noOpIntervalMs === 0;
    const probability = DEPOSED_PROBABILITY[config.joiners > 0 ? 'withJoiners' : 'voters'];
    if (!isApt || !chance(random, probability)) continue;
    sequences.push(deposed(config, atMs + uniform(random, 0, 500), sequences.length, random));
  }
  for (let atMs = FIRST_MS; atMs < config.activeMs; atMs += LEAST_GAP_MS) {
    if (config.voters < 3 || config.joiners === 0 || !chance(random, CHANGE_PROBABILITY)) continue;
    sequences.push(changeDuringElection(config, atMs + uniform(random, 0, 1_000), random));
  }
  for (let atMs = FIRST_MS; atMs < config.activeMs; atMs += LEAST_GAP_MS) {
    const isApt = config.voters >= 3 && isTrimmedOften(config);
    if (!isApt || !chance(random, TRANSFER_PROBABILITY)) continue;
    const sequence = chance(random, LEFT_BEHIND) ? leftBehindASnapshot : slowTransfer;
    sequences.push(sequence(config, atMs - uniform(random, 0, 500), sequences.length, random));
  }
  return {
    ops: sequences.flatMap(({ ops }) => ops),
    faults: sequences.flatMap(({ faults }) => faults),
    quiet: sequences.flatMap(({ quiet }) => quiet ?? []),
  };
}

function isTrimmedOften({ limits }: ScenarioConfig): boolean {
  return limits.retentionBytes === 0 && limits.snapshotRecords <= 30;
}

/**
 * Generates failures of log directories, for brokers with two of them. Usually the broker has restarted shortly before,
 * so that it has the second directory, and older replicas are in the first.
 */
export function generateDirectoryLosses(config: ScenarioConfig, random: Random): Fault[] {
  const brokers = brokerIds(config).filter((id) => id !== LEADER);
  if (!config.secondDirectories || brokers.length === 0) return [];
  const faults: Fault[] = [];
  for (let atMs = between(random, 600, 1100); atMs < config.activeMs; atMs += between(random, 5_000, 30_000)) {
    const node = pick(random, brokers);
    if (chance(random, 0.9)) faults.push({ kind: 'shutdown', atMs, node, downMs: 0 });
    const directory = chance(random, 0.8) ? 0 : 1;
    faults.push({ kind: 'loseDirectory', atMs: atMs + uniform(random, 1_100, 1_700), node, directory });
  }
  return faults;
}

/**
 * A disk is full and slow while the others elect a leader. The old leader restarts at once. The quorum state that
 * contains the new leader waits behind one for which there is no space.
 */
function fullDisk(config: ScenarioConfig, atMs: number, random: Random): FaultSequence {
  const node = pick(random, controllerIds(config));
  const durationMs = uniform(random, 300, 900);
  const diesMs = atMs + uniform(random, 1, 100);
  const downMs = uniform(random, 5, 80);
  return {
    ops: [],
    faults: [
      { kind: 'diskFull', atMs, durationMs, node, freeBytes: 0 },
      { kind: 'diskSlow', atMs, durationMs, node, factor: pick(random, [500, 2_000]) },
      crash(diesMs, { kind: 'now' }, downMs),
    ],
  };
}

/** A disconnected leader continues to write over several segments. It dies while these are removed again. */
function longTail(config: ScenarioConfig, atMs: number, random: Random): FaultSequence {
  const { settingBytes, topics } = tailOf(config);
  const trigger = { kind: 'removals', count: between(random, 1, 2) } as const;
  return {
    ops: Array.from({ length: topics }, (_, index) => {
      return { kind: 'largeTopics', atMs: atMs + 2 + index, partitions: 1, settingBytes };
    }),
    faults: [crash(atMs - 0.01, trigger, uniform(random, 10, 300), random), isolate(atMs, config, random)],
  };
}

/**
 * A disconnected leader continues to write. Its successor is disconnected when it is elected. The first leader returns
 * earlier, and leads again with its records. When the successor returns, it has fewer records of the first epoch,
 * followed by records of a newer epoch.
 */
function olderAndLonger(config: ScenarioConfig, atMs: number, random: Random): FaultSequence {
  const { fetchTimeoutMs } = config.timers;
  return {
    ops: writesWithoutFollowers(atMs, 3, random),
    faults: [
      isolate(atMs, config, random),
      {
        kind: 'cutLeader',
        atMs: atMs + 1,
        durationMs: uniform(random, 3, 5) * fetchTimeoutMs,
        shape: 'isolate',
        brokersToo: false,
        moment: 'elected',
      },
    ],
  };
}

/**
 * A disconnected leader continues to write. Its successor writes less, and others have its records. The successor dies,
 * the others restart without a leader, and the first leader returns. It has the longer log of the older epoch, and must
 * not lead.
 */
function longLeftBehind(config: ScenarioConfig, atMs: number, random: Random): FaultSequence {
  const { fetchTimeoutMs } = config.timers;
  const durationMs = uniform(random, 1.4, 1.8) * fetchTimeoutMs;
  const diesMs = atMs + durationMs - uniform(random, 1, 20);
  return {
    ops: writesWithoutFollowers(atMs, between(random, 3, 8), random),
    faults: [
      { kind: 'cutLeader', atMs, durationMs, shape: 'isolate', brokersToo: chance(random, 0.5), moment: 'now' },
      crash(diesMs, { kind: 'now' }, 3 * fetchTimeoutMs),
      { kind: 'allDown', atMs: diesMs + 1, power: null, downMs: uniform(random, 5, 50) },
    ],
  };
}

/**
 * A leader dies and restarts at once, while messages take as long as the election timeout. There are many candidates,
 * and requests for votes that are already decided.
 */
function contest(config: ScenarioConfig, atMs: number, random: Random): FaultSequence {
  const { timers } = config;
  const durationMs = 4 * timers.electionTimeoutMs + timers.fetchTimeoutMs;
  const slow = slowNetwork(controllerIds(config), atMs, durationMs, config, () => uniform(random, 0.02, 0.4));
  return { ops: [], faults: [crash(atMs + 1, { kind: 'now' }, uniform(random, 5, 80)), ...slow] };
}

/**
 * A leader is disconnected from its voters, who soon elect another one. Clients and brokers reach all controllers.
 * Until the old leader notices that it has no majority, all controllers are asked what they know, while topics are
 * created at the new leader. Observers still follow the old one.
 */
function deposed(config: ScenarioConfig, atMs: number, sequence: number, random: Random): FaultSequence {
  const { fetchTimeoutMs } = config.timers;
  const ids = firstVoters(config);
  const ops: ClientOp[] = [];
  // The voters wait at most this long. Records that the old leader writes before it notices would delay all later
  // reads.
  const electedMs = atMs + 1.12 * fetchTimeoutMs;
  for (let opMs = atMs + 0.3 * fetchTimeoutMs; opMs < atMs + 1.6 * fetchTimeoutMs; opMs += uniform(random, 10, 50)) {
    ops.push({ kind: 'listEverywhere', atMs: opMs });
    if (opMs < electedMs || chance(random, 0.5)) continue;
    const shape = { partitions: 1, replicationFactor: 1, minInsyncReplicas: 0, unclean: false };
    const name = `deposed-${sequence}-${ops.length}`;
    ops.push({ kind: 'createTopic', atMs: opMs, name, ...shape, anywhere: false, also: [] });
  }
  // CheckHealth writes a record, which would delay the later responses of the old leader.
  const reads = ASKED.filter((about) => about !== 'CheckHealth');
  for (const timeouts of [0.1, 0.7, 1.2])
    ops.push({ kind: 'askEverywhere', atMs: atMs + timeouts * fetchTimeoutMs, about: pick(random, reads) });
  const resets = ids.flatMap((a) =>
    ids.filter((b) => b > a).map((b): Fault => ({ kind: 'reset', atMs: atMs + 1, a, b })),
  );
  const durationMs = 3 * fetchTimeoutMs;
  const cut: Fault = { kind: 'cutLeader', atMs, durationMs, shape: 'fromVoters', brokersToo: false, moment: 'now' };
  return { ops, faults: [cut, ...resets], quiet: { fromMs: atMs - 50, toMs: atMs + 1.6 * fetchTimeoutMs } };
}

/**
 * A leader dies while voters are added and removed. The next leader gets such requests before it knows the high
 * watermark.
 */
function changeDuringElection(config: ScenarioConfig, atMs: number, random: Random): FaultSequence {
  const ops: ClientOp[] = [];
  const endMs = atMs + 1.2 * config.timers.fetchTimeoutMs;
  for (let opMs = atMs + 10; opMs < endMs; opMs += uniform(random, 1, 5)) {
    const change = chance(random, 0.5) ? 'add' : 'remove';
    const node = pick(random, controllerIds(config));
    ops.push({ kind: 'changeVoters', atMs: opMs, change, node, isUnheardOf: false });
  }
  return { ops, faults: [crash(atMs, { kind: 'now' }, uniform(random, 5, 300))] };
}

function writesWithoutFollowers(sinceMs: number, length: number, random: Random): ClientOp[] {
  const topics = Array.from({ length }, (): ClientOp => {
    return { kind: 'largeTopics', atMs: sinceMs + uniform(random, 1, 100), partitions: 1, settingBytes: 100 };
  });
  const entity = [{ type: 'user' as const, name: 'alice' }];
  const quota = { kind: 'alterQuota', entity, limit: 'consumer_byte_rate', value: 7, isTried: false } as const;
  return [...topics, { ...quota, atMs: sinceMs + 50 }];
}

/** Enough data for a little more than three segments. */
function tailOf({ limits }: ScenarioConfig): { readonly settingBytes: number; readonly topics: number } {
  const settingBytes = Math.floor(0.7 * Math.min(limits.segmentBytes, limits.maxBatchBytes));
  return { settingBytes, topics: Math.ceil((3.2 * limits.segmentBytes) / settingBytes) };
}

function fitsLongTail(config: ScenarioConfig): boolean {
  const { settingBytes, topics } = tailOf(config);
  return settingBytes <= LARGEST_SETTING && topics <= config.limits.maxUncommittedBatches;
}

const LARGEST_SETTING = 12_000;

/** Disconnects the leader long enough for the election of a successor. */
function isolate(atMs: number, { timers }: ScenarioConfig, random: Random): Fault {
  const durationMs = uniform(random, 1.5, 3) * timers.fetchTimeoutMs;
  return { kind: 'cutLeader', atMs, durationMs, shape: 'isolate', brokersToo: chance(random, 0.5), moment: 'now' };
}

function crash(
  atMs: number,
  trigger: Extract<Fault, { kind: 'crash' }>['trigger'],
  downMs: number,
  random: Random | null = null,
): Fault {
  const power = random !== null && chance(random, 0.6) ? pick(random, CRASH_MODES) : null;
  return { kind: 'crash', atMs, node: LEADER, trigger, power, silent: false, downMs };
}

/** Slows all links between these hosts. `share` draws the delay of one, as a part of the election timeout. */
export function slowNetwork(
  ids: number[],
  atMs: number,
  durationMs: number,
  config: ScenarioConfig,
  share: () => number,
): Fault[] {
  return allPairs(ids).map(([from, to]) => {
    const factor = (share() * config.timers.electionTimeoutMs) / config.network.delayMs;
    return { kind: 'slowLink', atMs, durationMs, from, to, factor };
  });
}

/**
 * Fault sequences for the transfer of snapshots. A voter is away while the beginning of the log is deleted. It then
 * gets a snapshot in small pieces over slow links, while new records are written, the leader changes, and the receiver
 * dies. Or it is a disconnected leader that has written more than its successor, whose log begins after the point where
 * the two diverge.
 */
export function slowTransfer(config: ScenarioConfig, atMs: number, sequence: number, random: Random): FaultSequence {
  const node = pick(random, firstVoters(config));
  const { fetchTimeoutMs } = config.timers;
  const awayMs = uniform(random, 0.7, 1.2) * fetchTimeoutMs;
  const backMs = atMs + awayMs;
  const slowMs = uniform(random, 0.7, 2) * fetchTimeoutMs;
  const power = chance(random, 0.5) ? pick(random, CRASH_MODES) : null;
  const away: Fault = { kind: 'crash', atMs, node, trigger: { kind: 'now' }, power, silent: false, downMs: awayMs };
  return {
    ops: written(atMs, backMs + slowMs, sequence, random),
    faults: [
      away,
      ...slowLinks(config, node, backMs, slowMs, random),
      ...disturbances(node, backMs, slowMs, random),
      ...interruptedInstall(node, backMs + 0.01, random),
    ],
  };
}

export function leftBehindASnapshot(
  config: ScenarioConfig,
  atMs: number,
  sequence: number,
  random: Random,
): FaultSequence {
  const { fetchTimeoutMs } = config.timers;
  const durationMs = uniform(random, 3, 4) * fetchTimeoutMs;
  const ops: ClientOp[] = Array.from({ length: 3 }, (_, index) => {
    const shape = { partitions: between(random, 100, 200), replicationFactor: 1, minInsyncReplicas: 0, unclean: false };
    const name = `left-${sequence}-${index}`;
    return { kind: 'createTopic', atMs: atMs + uniform(random, 1, 50), name, ...shape, anywhere: false, also: [] };
  });
  // Few but large records, because the log is deleted in whole segments.
  const settingBytes = Math.floor(0.7 * Math.min(config.limits.segmentBytes, config.limits.maxBatchBytes));
  for (let opMs = atMs + 1.2 * fetchTimeoutMs; opMs < atMs + durationMs; opMs += uniform(random, 10, 40))
    ops.push({ kind: 'largeTopics', atMs: opMs, partitions: 1, settingBytes });
  const cut: Fault = { kind: 'cutLeader', atMs, durationMs, shape: 'isolate', brokersToo: false, moment: 'now' };
  const faults = [...interruptedInstall(LEADER, atMs - 0.01, random), cut];
  return { ops, faults, quiet: { fromMs: atMs - 10, toMs: atMs + durationMs } };
}

/** Enough records for several snapshots, while the voter is away and while it receives. */
function written(fromMs: number, toMs: number, sequence: number, random: Random): ClientOp[] {
  const ops: ClientOp[] = [];
  for (let atMs = fromMs; atMs < toMs; atMs += uniform(random, 20, 80)) {
    const shape = { partitions: between(random, 1, 4), replicationFactor: 1, minInsyncReplicas: 0, unclean: false };
    ops.push({
      kind: 'createTopic',
      atMs,
      name: `slow-${sequence}-${ops.length}`,
      ...shape,
      anywhere: false,
      also: [],
    });
  }
  return ops;
}

function slowLinks(config: ScenarioConfig, node: number, atMs: number, durationMs: number, random: Random): Fault[] {
  const factor = uniform(random, 5, 25) / config.network.delayMs;
  return controllerIds(config)
    .filter((other) => other !== node)
    .map((from) => ({ kind: 'slowLink', atMs, durationMs, from, to: node, factor }));
}

function disturbances(node: number, backMs: number, slowMs: number, random: Random): Fault[] {
  const during = (): number => backMs + uniform(random, 0, slowMs);
  const faults: Fault[] = [];
  const crash = { kind: 'crash', silent: false } as const;
  if (chance(random, 0.6)) {
    const downMs = uniform(random, 5, 300);
    const atMs = backMs + uniform(random, 0, 0.6 * slowMs);
    faults.push({ ...crash, atMs, node: LEADER, trigger: { kind: 'now' }, power: null, downMs });
  }
  if (chance(random, 0.4)) {
    const trigger = { kind: 'diskOps', count: between(random, 0, 8) } as const;
    const power = pick(random, CRASH_MODES);
    faults.push({ ...crash, atMs: during(), node, trigger, power, downMs: uniform(random, 5, 100) });
  }
  // Received pieces wait for a slow disk, while the log itself may arrive after all.
  if (chance(random, 0.5))
    faults.push({ kind: 'diskSlow', atMs: backMs, durationMs: slowMs, node, factor: pick(random, [20, 100]) });
  return faults;
}

const LOSES_LEADER = 0.08;
/** Higher, because the choice of the leader matters only with several candidates. */
const LOSES_LEADER_OF_SEVERAL = 0.3;

/**
 * Generates partitions that lose their leader while the other replicas lack records. All brokers but one stop. Then the
 * last one, now the only leader, stops, and the others return. An operator designates the new leader.
 */
export function generateLostLeaders(config: ScenarioConfig, random: Random): FaultSequence {
  const brokers = brokerIds(config).filter((id) => id !== LEADER);
  const sequences: FaultSequence[] = [];
  for (let atMs = 700; atMs < config.activeMs - 1_000; atMs += LEAST_GAP_MS)
    if (brokers.length >= 2 && chance(random, brokers.length > 2 ? LOSES_LEADER_OF_SEVERAL : LOSES_LEADER))
      sequences.push(lostLeader(brokers, atMs + uniform(random, 0, 200), sequences.length, config.elr, random));
  return { ops: sequences.flatMap(({ ops }) => ops), faults: sequences.flatMap(({ faults }) => faults) };
}

function lostLeader(
  brokers: readonly number[],
  atMs: number,
  sequence: number,
  elr: boolean,
  random: Random,
): FaultSequence {
  const [last = LEADER, ...others] = shuffled(random, brokers);
  const shape = {
    // Many partitions, so that the move below usually affects one of them.
    partitions: elr ? 12 : 3,
    replicationFactor: Math.min(3, brokers.length),
    minInsyncReplicas: elr ? 2 : pick(random, [0, 2]),
    unclean: false,
  };
  const name = `designated-${sequence}`;
  const ops: ClientOp[] = [{ kind: 'createTopic', atMs: atMs - 100, name, ...shape, anywhere: false, also: [] }];
  // With eligible leader replicas, the returning broker may become the only replica.
  const move = { kind: 'movePartition', atMs: atMs + 200, replicas: others.slice(0, 1), isCancelled: false } as const;
  if (chance(random, 0.5)) ops.push({ ...move, place: random.nextInt(1000) / 1000 });
  const backMs = atMs + 400;
  for (let opMs = backMs + 50; opMs < backMs + 1_000; opMs += between(random, 20, 150)) {
    const [place, leader] = [random.nextInt(1000) / 1000, random.nextInt(1000) / 1000];
    ops.push({ kind: 'designateLeader', atMs: opMs, place, leader });
  }
  return {
    ops,
    faults: [
      ...others.map((node) => ({ kind: 'shutdown', atMs: atMs + 100, node, downMs: 300 }) as const),
      { kind: 'shutdown', atMs: atMs + 250, node: last, downMs: 2_000 },
    ],
  };
}
