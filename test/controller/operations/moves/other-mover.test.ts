/** Jobs, healing and the return of leaderships beside another tool that moves replicas. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { jobsNewestFirst, runningJob } from '../../../../src/metadata/moves/move-tables.ts';
import { LEADER_RATE } from '../../../../src/metadata/moves/throttles.ts';
import { describeState } from '../../../metadata/describe-state.ts';
import { createTopics, heartbeat, startKafkaBroker, topic } from '../../requests.ts';
import type { World } from '../../world.ts';
import { BROKERS, catchUp, jobOf, moveWorld, partitionsNamed, runToEnd } from './move-world.ts';
import { OtherMover, type Placement } from './other-mover.ts';

const DELAY_MS = 300_000;
/** How often the mover looks at its batch. */
const POLL_MS = 10_000;
const RING = '12 23 34 45 51 12 23 34 45 51';

/** `layout`: a word for each partition, with a digit for each replica. */
function clusterOf(layout: string, enabled = true): { readonly world: World; readonly mover: OtherMover } {
  const world = moveWorld({
    healing: { enabled, delayMs: DELAY_MS, throttleBytesPerSecond: 1000 },
    maxMovesPerBroker: 1,
  });
  const assignments = layout.split(' ').map((word, partition) => ({ partition, replicas: [...word].map(Number) }));
  createTopics(world, [topic('t', { assignments })]);
  return { world, mover: new OtherMover(world) };
}

function pass(world: World, ms: number, copies = true): void {
  const untilMs = world.nowMs + ms;
  while (world.nowMs < untilMs) {
    world.nowMs += Math.min(ms, 1000);
    for (const { brokerId } of world.state.brokers.active()) world.run(heartbeat(world, brokerId));
    while (world.tick() !== null);
    if (copies) for (const view of partitionsNamed(world, 't')) catchUp(world, 't', view);
  }
}

/** Each batch copies for 100 s. */
function runBatches(world: World, mover: OtherMover, ...batches: readonly Placement[]): void {
  for (const batch of batches) {
    mover.begin(batch);
    pass(world, 10 * POLL_MS, false);
    pass(world, POLL_MS);
    expect(mover.tryFinish()).toBe(true);
  }
}

function restart(world: World, brokerId: number): void {
  world.run(heartbeat(world, brokerId, { wantFence: true }));
  pass(world, POLL_MS);
  world.run(heartbeat(world, brokerId));
}

const reasonsOf = ({ state }: World): readonly string[] => jobsNewestFirst(state).map(({ reason }) => reason);

test('healing does not fill a broker that the mover has emptied, but a later broker with its id', () => {
  const { world, mover } = clusterOf(RING);
  runBatches(world, mover, { 3: [4, 1], 4: [2, 1] }, { 8: [4, 3], 9: [3, 1] });
  restart(world, 5);
  pass(world, 2 * DELAY_MS);
  expect(reasonsOf(world)).toEqual([]);
  world.run({ kind: 'UnregisterBroker', brokerId: 5 });
  startKafkaBroker(world, 5);
  pass(world, DELAY_MS);
  expect(reasonsOf(world)).toEqual(['give a share of the replicas to broker 5']);
});

test('healing gives no share to a new broker that the mover fills', () => {
  const { world, mover } = clusterOf(RING);
  startKafkaBroker(world, 6);
  pass(world, POLL_MS);
  runBatches(world, mover, { 0: [1, 3] }, { 1: [2, 6] });
  pass(world, 2 * DELAY_MS);
  expect(reasonsOf(world)).toEqual([]);
});

test('healing gives a new broker its share only after the last batch of the mover', () => {
  const { world, mover } = clusterOf(RING);
  startKafkaBroker(world, 6);
  runBatches(world, mover, { 0: [1, 3] }, { 1: [2, 4] });
  expect(world.take('logHealingWait').at(-1)?.reason ?? null).toContain('another client is moving replicas');
  expect(reasonsOf(world)).toEqual([]);
  pass(world, 7 * POLL_MS);
  expect(reasonsOf(world)).toEqual(['give a share of the replicas to broker 6']);
});

/** Healing is about to replace the replicas of broker 5. */
function withLostBroker(): ReturnType<typeof clusterOf> {
  const cluster = clusterOf(RING);
  cluster.world.run(heartbeat(cluster.world, 5, { wantFence: true }));
  pass(cluster.world, DELAY_MS - POLL_MS);
  return cluster;
}

test('healing waits while the mover repairs a lost broker, and repairs what it leaves', () => {
  const { world, mover } = withLostBroker();
  runBatches(world, mover, { 3: [4, 1] }, { 4: [2, 1] }, { 8: [4, 3] });
  expect(reasonsOf(world)).toEqual([]);
  pass(world, 8 * POLL_MS);
  expect(jobsNewestFirst(world.state)).toMatchObject([{ plannedMoves: 1, state: 'COMPLETED' }]);
});

test.each([
  ['that is stuck', { 3: [4, 1] }, DELAY_MS + POLL_MS],
  ['that moves other replicas', { 0: [1, 3] }, 2 * POLL_MS],
])('healing repairs beside a mover %s', (_name, batch, afterMs) => {
  const { world, mover } = withLostBroker();
  mover.begin(batch);
  pass(world, afterMs, false);
  expect([reasonsOf(world), mover.lostThrottles()]).toEqual([['replace the replicas of broker 5'], []]);
});

test('a broker that returns after healing has emptied it is new, although the mover has used it before', () => {
  const { world, mover } = clusterOf(RING);
  runBatches(world, mover, { 0: [1, 5] });
  world.run(heartbeat(world, 5, { wantFence: true }));
  pass(world, 2 * DELAY_MS);
  world.run(heartbeat(world, 5));
  pass(world, DELAY_MS);
  expect(reasonsOf(world)[0]).toBe('give a share of the replicas to broker 5');
});

test('leaderships return by the order that the mover has set', () => {
  const { world, mover } = clusterOf(RING);
  const leaders = (): unknown => [0, 5].map((partition) => partitionsNamed(world, 't')[partition]?.leader);
  mover.begin({ 0: [2, 1] });
  mover.elect(0);
  for (const brokerId of [1, 2]) {
    expect(leaders()).toEqual([2, 1]);
    restart(world, brokerId);
    pass(world, 10 * POLL_MS);
  }
  expect(leaders()).toEqual([2, 1]);
  pass(world, 2 * DELAY_MS);
  expect(leaders()).toEqual([2, 1]);
});

test("a job keeps the mover's reassignments and throttles in any order of events, and no throttle is left", async () => {
  const pair = fc.shuffledSubarray([...BROKERS], { minLength: 2, maxLength: 2 });
  const pairs = fc.array(pair, { minLength: 3, maxLength: 3 });
  const kind = fc.constantFrom('round', 'round', 'round', 'batch', 'batch', 'copy', 'cancel batch', 'cancel job');
  const events = fc.array(fc.tuple(kind, fc.nat(2), pair), { minLength: 12, maxLength: 25 });
  const property = fc.property(pairs, pairs, events, (before, planned, steps) => {
    const { world, mover } = clusterOf(before.map((ids) => ids.join('')).join(' '), false);
    const moves = before.map((from, partition) => ({
      topic: 't',
      partition,
      from,
      to: planned[partition] ?? [],
      bytes: 0,
    }));
    world.run(
      jobOf(
        moves.filter(({ from, to }) => `${from}` !== `${to}`),
        { throttleBytesPerSecond: 1000 },
      ),
    );
    const placed = new Map<number, readonly number[]>();
    // The job removes its own entries, also if the mover has taken over their partition.
    let isTakenOver = false;
    const check = (): void => {
      expect(mover.lostThrottles().filter((lost) => !isTakenOver || lost.includes('.rate'))).toEqual([]);
      for (const [partition, to] of placed)
        expect(partitionsNamed(world, 't')[partition]?.replicas.slice(0, 2)).toEqual(to);
    };
    let last = -1;
    for (const [step, partition, to] of steps) {
      const view = partitionsNamed(world, 't')[partition];
      // The job cannot distinguish these two from its own plan.
      const isOfJob = [before, planned].some((lists) => `${lists[partition]}` === `${to}`);
      if (step === 'round') pass(world, 100, false);
      if (step === 'copy' && view !== undefined) catchUp(world, 't', view);
      if (step === 'cancel job') world.run({ kind: 'CancelMoveJob', jobId: 1, validateOnly: false });
      if (step === 'cancel batch') {
        mover.cancel();
        mover.tryFinish();
        placed.delete(last);
      }
      if (step === 'batch' && !isOfJob && mover.tryFinish()) {
        isTakenOver = runningJob(world.state)?.activeMoves.some((move) => move.partition === partition) === true;
        mover.begin({ [partition]: to });
        placed.set(partition, to);
        last = partition;
      }
      check();
    }
    runToEnd(world, ['t'], 30);
    pass(world, 100);
    check();
    expect([runningJob(world.state), mover.tryFinish(), describeState(world.state).configs]).toEqual([null, true, {}]);
  });
  await fc.assert(property, { numRuns: 60 });
});

test.each([
  [500, '500'],
  [1000, '777'],
])("beside the mover's copy at 777 bytes a second, a job with a throttle of %i copies at %s", (throttle, rate) => {
  const { world, mover } = clusterOf('12 12', false);
  mover.begin({ 0: [1, 3] });
  const move = { topic: 't', partition: 1, from: [1, 2], to: [1, 4], bytes: 0 };
  world.run(jobOf([move], { throttleBytesPerSecond: throttle }));
  pass(world, 3_000, false);
  expect(['1', '4'].map((id) => world.state.configs.valueOf('BROKER', id, LEADER_RATE))).toEqual([rate, `${throttle}`]);
});
