/**
 * The profile `moves`: operators start, throttle and cancel move jobs, and healing is on in half of the seeds. Others
 * change replicas, topics and throttles meanwhile. The faults are those of `lite`, and brokers that stay away for
 * longer. In a third of the seeds, operators also demote and promote brokers.
 */
import { type Random, SeededRandom } from '../../../src/base/random.ts';
import { brokerIds, type Scenario, type ScenarioConfig, scenarioSchema } from '../scenario.ts';
import { between, chance, pick, shuffled, uniform } from '../world/random-streams.ts';
import { generateDirectoryLosses } from './fault-sequences.ts';
import { generateFaults } from './faults.ts';
import { drawHalfDoneMoves } from './half-done-moves.ts';

const ACTIVE_MS = 8_000;
/** By then, the brokers have usually registered. */
const READY_MS = 1_200;
const TOPICS = ['a', 'b', 'c'];
const MAX_PARTITIONS = 6;

export function generateMovesScenario(seed: number): Scenario {
  const random = new SeededRandom(seed, 'move jobs');
  const config = drawConfig(random);
  const brokers = brokerIds(config);
  const ops: object[] = TOPICS.map((name) => drawTopic(name, READY_MS, random));
  const absences: object[] = [];
  const jobTimes: number[] = [];
  for (let atMs = READY_MS + 300; atMs < ACTIVE_MS; atMs += uniform(random, 300, 2_000)) {
    ops.push(drawJob(atMs, brokers, random));
    jobTimes.push(atMs);
    const soon = (): number => Math.min(atMs + uniform(random, 0, 600), ACTIVE_MS - 1);
    for (let count = between(random, 0, 3); count > 0; count--) ops.push(drawOtherOp(soon(), brokers, random));
    if (!chance(random, 0.4)) continue;
    const [node, downMs] = [pick(random, brokers), uniform(random, 300, 4_000)];
    absences.push({ kind: 'crash', atMs: soon(), node, trigger: { kind: 'now' }, power: null, silent: false, downMs });
  }
  ops.push(...drawThrottleChanges(jobTimes, brokers, new SeededRandom(seed, 'throttle changes')));
  ops.push(...drawNewThrottles(jobTimes, new SeededRandom(seed, 'new throttles')));
  const faults = [
    ...generateFaults(config, [], new SeededRandom(seed, 'faults')),
    ...generateDirectoryLosses(config, new SeededRandom(seed, 'directories')),
    ...absences,
  ];
  const halfDone = drawHalfDoneMoves(READY_MS + 150, brokers, new SeededRandom(seed, 'half-done moves'));
  ops.push(...halfDone.ops);
  ops.push(...drawDemotions(brokers, new SeededRandom(seed, 'demotions')));
  return scenarioSchema.parse({ profile: 'moves', seed, config, ops, faults: [...faults, ...halfDone.faults] });
}

function drawConfig(random: Random): ScenarioConfig {
  const trimming = { segmentBytes: 16 * 1024, snapshotRecords: 30, retentionBytes: 0, stateHashRecords: 8 };
  const config = {
    brokers: between(random, 3, 5),
    activeMs: ACTIVE_MS,
    elr: chance(random, 0.5),
    secondDirectories: chance(random, 0.2),
    kafkaObserver: chance(random, 0.2),
    readsAreProven: true,
    timers: { brokerSessionTimeoutMs: 1_000, leaderImbalanceMs: pick(random, [0, 700]) },
    limits: chance(random, 0.3) ? trimming : {},
    moveJobs: {
      waitTimeoutMs: pick(random, [300, 2_000]),
      maxMovesPerBroker: pick(random, [1, 2, 5]),
      healingDelayMs: pick(random, [null, null, 300, 1_000]),
      healingBytesPerSecond: pick(random, [0, 3_000]),
    },
  };
  return scenarioSchema.parse({ profile: 'moves', seed: 0, config }).config;
}

function drawTopic(name: string, atMs: number, random: Random): object {
  const [partitions, replicationFactor] = [between(random, 1, MAX_PARTITIONS), pick(random, [2, 2, 3])];
  return { kind: 'createTopic', atMs, name, partitions, replicationFactor, minInsyncReplicas: pick(random, [0, 2]) };
}

function drawJob(atMs: number, brokers: readonly number[], random: Random): object {
  return {
    kind: 'startMoveJob',
    atMs,
    type: pick(random, ['DECOMMISSION', 'REBALANCE', 'REPLICATION_FACTOR']),
    brokerId: pick(random, brokers),
    factor: between(random, 1, 4),
    throttleBytesPerSecond: pick(random, [0, 1_000, 2_000]),
    isTried: chance(random, 0.1),
  };
}

/** Clients change throttles right after a job has set its own, also in the lists of the partitions that it moves. */
function drawThrottleChanges(jobTimes: readonly number[], brokers: readonly number[], random: Random): object[] {
  const drawChange = (): object => {
    const throttle = `${pick(random, ['leader', 'follower'])}.replication.throttled`;
    const rate = { resourceType: 'BROKER', resourceName: String(pick(random, brokers)), setting: `${throttle}.rate` };
    const list = { resourceType: 'TOPIC', resourceName: pick(random, TOPICS), setting: `${throttle}.replicas` };
    // There is no broker 99, so no job adds these entries.
    const entries = Array.from({ length: MAX_PARTITIONS }, (_, partition) => `${partition}:99`).join();
    return pick<object>(random, [
      { ...rate, operation: pick(random, ['SET', 'DELETE']), value: '777' },
      { ...list, operation: pick(random, ['APPEND', 'APPEND', 'SET', 'DELETE']), value: entries },
    ]);
  };
  return jobTimes.flatMap((jobMs) =>
    Array.from({ length: pick(random, [0, 2, 6]) }, () => {
      const atMs = Math.min(jobMs + uniform(random, 50, 500), ACTIVE_MS - 1);
      return { kind: 'alterOtherSetting', atMs, isTried: false, ...drawChange() };
    }),
  );
}

function drawNewThrottles(jobTimes: readonly number[], random: Random): object[] {
  return jobTimes
    .filter(() => chance(random, 0.25))
    .map((jobMs) => ({
      kind: 'throttleMoveJob',
      atMs: Math.min(jobMs + uniform(random, 50, 500), ACTIVE_MS - 1),
      throttleBytesPerSecond: pick(random, [0, 1_000, 4_000]),
    }));
}

function drawDemotions(brokers: readonly number[], random: Random): object[] {
  return Array.from({ length: pick(random, [0, 0, 6]) }, () => {
    const atMs = uniform(random, READY_MS - 200, ACTIVE_MS - 1);
    const brokerIds = shuffled(random, brokers).slice(0, between(random, 1, 2));
    if (chance(random, 0.35)) return { kind: 'promoteBrokers', atMs, brokerIds };
    return { kind: 'demoteBrokers', atMs, brokerIds, force: chance(random, 0.5) };
  });
}

function drawOtherOp(atMs: number, brokers: readonly number[], random: Random): object {
  const [brokerId, topic] = [pick(random, brokers), pick(random, TOPICS)];
  const side = pick(random, ['leader', 'follower']);
  const setting = { kind: 'alterOtherSetting', operation: pick(random, ['SET', 'SET', 'DELETE']), isTried: false };
  const rate = {
    resourceType: 'BROKER',
    resourceName: String(brokerId),
    setting: `${side}.replication.throttled.rate`,
  };
  const list = { resourceType: 'TOPIC', resourceName: topic, setting: `${side}.replication.throttled.replicas` };
  const replicas = shuffled(random, brokers).slice(0, between(random, 2, 3));
  const op = pick<object>(random, [
    { kind: 'cancelMoveJob' },
    { kind: 'cancelMoveJob' },
    { kind: 'recommissionBroker', brokerId },
    { kind: 'recommissionBroker', brokerId },
    { kind: 'pauseHealing', isPaused: chance(random, 0.5) },
    { kind: 'describeMoveJobs' },
    { kind: 'describeStopImpact', brokerIds: replicas.slice(1) },
    // No job uses these values, so it is clear whose throttle is whose.
    { ...setting, ...rate, value: '777' },
    { ...setting, ...list, value: pick(random, ['99:101', '*']) },
    { kind: 'alterSetting', topic, setting: 'min.insync.replicas', value: String(between(random, 1, 3)) },
    { kind: 'movePartition', place: uniform(random, 0, 1), replicas, isCancelled: chance(random, 0.5) },
    pick(random, [
      { kind: 'deleteTopic', name: topic },
      { kind: 'unregisterBroker', brokerId },
      drawTopic(`later-${atMs}`, atMs, random),
    ]),
  ]);
  return { ...op, atMs };
}
