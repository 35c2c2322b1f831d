/**
 * The profile `evidence`: brokers crash or only look as if they had, while controllers stall and fail over. Second
 * processes try to take their ids. Sessions are as long as in production, so that an early fencing stands out.
 */
import { type Random, SeededRandom } from '../../../src/base/random.ts';
import { type ClientOp, type Fault, FIRST_BROKER_ID, LEADER, type Scenario, scenarioSchema } from '../scenario.ts';
import { chance, pick, shuffled, uniform } from '../world/random-streams.ts';

const ACTIVE_MS = 16_000;
const FIRST_INCIDENT_MS = 1_500;
/** Probabilities for each incident. */
const OUTAGE = 0.2;
const SECOND_PROCESS = 0.3;
/** Probability for each seed with several voters. */
const SLOW_SEARCH = 0.2;

export function generateEvidenceScenario(seed: number): Scenario {
  const random = new SeededRandom(seed, 'evidence');
  // A single voter keeps its leadership through a pause of any length.
  const voters = pick(random, [[1], [1, 2, 3], [1, 2, 3]]);
  const brokers = Array.from({ length: pick(random, [2, 3, 3, 4]) }, (_, index) => FIRST_BROKER_ID + index);
  const faults: Fault[] = [];
  const ops: ClientOp[] = [];
  for (let atMs = FIRST_INCIDENT_MS; atMs < ACTIVE_MS; atMs += uniform(random, 500, 4_000)) {
    const node = pick(random, brokers);
    if (chance(random, OUTAGE)) faults.push(...drawOutage(atMs, brokers, voters, random));
    else faults.push(...drawBrokerFaults(atMs, node, brokers, voters, random));
    if (chance(random, SECOND_PROCESS)) ops.push(drawSecondProcess(atMs, node, random));
    if (chance(random, 0.6)) faults.push(drawLeaderFault(atMs + pick(random, [0, uniform(random, 0, 1_500)]), random));
  }
  const isSlowSearch = voters.length > 1 && chance(random, SLOW_SEARCH);
  return scenarioSchema.parse({
    profile: 'evidence',
    seed,
    config: {
      voters: voters.length,
      core: voters,
      brokers: brokers.length,
      activeMs: ACTIVE_MS,
      timers: { brokerSessionTimeoutMs: 9_000, fetchTimeoutMs: 1_000 },
      clocks: voters.map(() => ({ rate: uniform(random, 0.95, 1.05) })),
    },
    ops: [
      { kind: 'createTopic', atMs: FIRST_INCIDENT_MS - 200, name: 't', partitions: 4, replicationFactor: 2 },
      ...(isSlowSearch ? [] : ops),
    ],
    // The next leader must stay for a whole session.
    faults: isSlowSearch ? drawSlowSearch(brokers, voters, random) : faults,
  });
}

/** Most brokers lose their connections at once and live on, as behind a switch or a proxy that restarts. */
function drawOutage(atMs: number, brokers: readonly number[], voters: readonly number[], random: Random): Fault[] {
  const affected = shuffled(random, brokers).slice(
    0,
    pick(random, [Math.floor(brokers.length / 2) + 1, brokers.length]),
  );
  const durationMs = uniform(random, 500, 6_000);
  const links = affected.flatMap((broker) => voters.map((voter): [number, number] => [broker, voter]));
  const blocked = chance(random, 0.6) ? affected : [];
  return [
    { kind: 'cut', atMs, durationMs, shape: `mute ${affected.join()}`, links },
    ...links.map(([a, b]): Fault => ({ kind: 'reset', atMs, a, b })),
    ...blocked.map((node): Fault => ({ kind: 'blockListener', atMs: atMs + uniform(random, 0, 50), durationMs, node })),
  ];
}

/** The leader's machine is lost, and some brokers need more than a session to reach the next leader. */
function drawSlowSearch(brokers: readonly number[], voters: readonly number[], random: Random): Fault[] {
  const atMs = uniform(random, FIRST_INCIDENT_MS, 3_000);
  const affected = shuffled(random, brokers).slice(0, pick(random, [1, 2, brokers.length]));
  const links = affected.flatMap((broker) => voters.map((voter): [number, number] => [broker, voter]));
  return [
    { kind: 'cut', atMs, durationMs: ACTIVE_MS - atMs, shape: `mute ${affected.join()}`, links },
    { kind: 'crash', atMs, node: LEADER, trigger: { kind: 'now' }, power: null, silent: true, downMs: 3_000 },
  ];
}

function drawSecondProcess(incidentMs: number, brokerId: number, random: Random): ClientOp {
  const atMs = Math.min(incidentMs + uniform(random, 0, 1_500), ACTIVE_MS - 1);
  return { kind: 'secondBroker', atMs, brokerId, hasCleanMark: chance(random, 0.3) };
}

function drawBrokerFaults(
  atMs: number,
  node: number,
  brokers: readonly number[],
  voters: readonly number[],
  random: Random,
): Fault[] {
  const durationMs = uniform(random, 200, 5_000);
  const reset = (a: number, afterMs = 0): Fault[] => voters.map((b) => ({ kind: 'reset', atMs: atMs + afterMs, a, b }));
  const pause: Fault = { kind: 'pause', atMs, node, durationMs };
  const links = voters.map((voter): [number, number] => [node, voter]);
  const crash = { kind: 'crash', atMs, node, trigger: { kind: 'now' }, power: null, downMs: durationMs } as const;
  return pick<Fault[]>(random, [
    reset(node),
    brokers.flatMap((broker) => reset(broker)),
    [pause],
    [pause, ...reset(node, 1)],
    [{ kind: 'cut', atMs, durationMs, shape: `mute ${node}`, links }],
    [{ ...crash, silent: false }],
    [{ ...crash, silent: true }],
  ]);
}

function drawLeaderFault(atMs: number, random: Random): Fault {
  const node = LEADER;
  return pick<Fault>(random, [
    { kind: 'pause', atMs, node, durationMs: uniform(random, 200, 700) },
    { kind: 'pause', atMs, node, durationMs: uniform(random, 700, 5_000) },
    { kind: 'crash', atMs, node, trigger: { kind: 'now' }, power: null, silent: chance(random, 0.3), downMs: 500 },
    { kind: 'shutdown', atMs, node, downMs: 500 },
  ]);
}
