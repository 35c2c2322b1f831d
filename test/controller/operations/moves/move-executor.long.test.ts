/** The invariants of `move-executor.ts`, under random faults, fail-overs and changes by others. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SeededRandom } from '../../../../src/base/random.ts';
import { ELR_FEATURE } from '../../../../src/metadata/features.ts';
import type { PartitionMove } from '../../../../src/metadata/moves/move-records.ts';
import { jobsNewestFirst, runningJob } from '../../../../src/metadata/moves/move-tables.ts';
import { describeState } from '../../../metadata/describe-state.ts';
import { changeSettings, createTopics, heartbeat, topic } from '../../requests.ts';
import type { World } from '../../world.ts';
import { BROKERS, catchUp, jobOf, moveWorld, partitionsNamed, runToEnd, successorOf } from './move-world.ts';

const TOPICS: readonly string[] = ['a', 'b'];
const MIN_ISR = 2;
const MAX_MOVES = 2;
const LEADER_RATE = 'leader.replication.throttled.rate';
const FOLLOWER_RATE = 'follower.replication.throttled.rate';
const LEADER_REPLICAS = 'leader.replication.throttled.replicas';
const FOLLOWER_REPLICAS = 'follower.replication.throttled.replicas';

class Run {
  world: World;
  readonly moves: readonly PartitionMove[];
  readonly configsBefore: ReturnType<typeof describeState>['configs'];
  readonly #random: SeededRandom;
  readonly #throttle: number;
  /** The rates at which the job may copy. It keeps a lower one if another client's copy uses it. */
  readonly #rates = ['1000'];

  constructor(seed: number) {
    this.#random = new SeededRandom(seed, 'moves');
    this.#throttle = this.#one([0, 1000, 1000]);
    const maxBatchOffsets = this.#one([8, 1000]);
    const world = moveWorld({ maxMovesPerBroker: MAX_MOVES, moveWaitTimeoutMs: 500, maxBatchOffsets });
    this.world = world;
    if (this.#one([true, false])) world.write([{ kind: 'FeatureLevel', name: ELR_FEATURE, level: 1 }]);
    const configs = [{ name: 'min.insync.replicas', value: String(MIN_ISR) }];
    createTopics(
      world,
      TOPICS.map((name) => topic(name, { partitions: 5, replicationFactor: this.#one([2, 3]), configs })),
    );
    changeSettings(world, { resourceType: 'BROKER', resourceName: '1' }, { [LEADER_RATE]: '77' });
    const earlier = { [LEADER_REPLICAS]: '0:1,0:2,1:3', [FOLLOWER_REPLICAS]: this.#one(['*', '2:4']) };
    changeSettings(world, { resourceType: 'TOPIC', resourceName: 'a' }, earlier);
    this.configsBefore = describeState(world.state).configs;
    this.moves = TOPICS.flatMap((name) =>
      partitionsNamed(world, name).map(({ partition, replicas }) => {
        return { topic: name, partition, from: replicas, to: this.#replicas(), bytes: 10 };
      }),
    );
    expect(world.run(jobOf(this.moves, { throttleBytesPerSecond: this.#throttle })).reply).toMatchObject({ jobId: 1 });
  }

  /** A round of the executor, a replica that catches up, or a fail-over. */
  step(): void {
    const [name, view] = this.#partition();
    const choice = this.#random.nextInt(8);
    if (choice < 3) this.round();
    else if (choice === 3) this.world = successorOf(this.world);
    else if (view !== undefined) catchUp(this.world, name, view, [this.#one(view.replicas)]);
  }

  fault(): void {
    const { world } = this;
    const [name, view] = this.#partition();
    const choice = this.#random.nextInt(30);
    if (choice < 22) world.run(heartbeat(world, this.#one(BROKERS), { wantFence: choice < 10 }));
    else if (choice === 22) world.run({ kind: 'CancelMoveJob', jobId: 1, validateOnly: false });
    else if (choice === 23) world.run({ kind: 'DeleteTopics', topics: [{ name: 'b' }] });
    else if (view !== undefined) {
      if (name === 'a') this.#rates.push('77');
      const partitions = [{ partition: view.partition, replicas: choice < 26 ? null : this.#replicas() }];
      world.run({
        kind: 'AlterPartitionReassignments',
        topics: [{ name, partitions }],
        allowReplicationFactorChange: true,
      });
    }
  }

  /** Checks what the executor does to each partition. */
  round(): void {
    const { world } = this;
    const before = describeState(world.state);
    world.nowMs += 100;
    world.tick();
    for (const move of this.moves) {
      const was = before.topics.find(({ name }) => name === move.topic)?.partitions[move.partition];
      const now = partitionsNamed(world, move.topic)[move.partition];
      if (was === undefined || now === undefined || was.partitionEpoch === now.partitionEpoch) continue;
      expect(now.isr.length).toBeGreaterThanOrEqual(Math.min(was.isr.length, move.from.length, move.to.length));
      expect(now.isr.length).toBeGreaterThanOrEqual(Math.min(was.isr.length, MIN_ISR));
      expect(now.leader).toBeGreaterThanOrEqual(0);
      const isOwn = before.moveJobs?.[0]?.activeMoves.some((each) => isSame(each, move) && each.isStarted);
      if (isOwn !== true) expect([was.replicas, was.addingReplicas, was.removingReplicas]).toEqual([move.from, [], []]);
      if (isOwn !== true && this.#throttle > 0) expectThrottled(before.configs, move, now.addingReplicas, this.#rates);
    }
    const active = runningJob(world.state)?.activeMoves ?? [];
    for (const id of BROKERS) {
      const received = active.filter(({ from, to }) => to.includes(id) && !from.includes(id));
      expect(received.length).toBeLessThanOrEqual(MAX_MOVES);
    }
  }

  #partition(): readonly [string, ReturnType<typeof partitionsNamed>[number] | undefined] {
    const name = this.#one(TOPICS);
    return [name, partitionsNamed(this.world, name)[this.#random.nextInt(5)]];
  }

  #replicas(): readonly number[] {
    const left = [...BROKERS];
    return Array.from({ length: this.#one([2, 3, 3, 4]) }, () =>
      left.splice(this.#random.nextInt(left.length), 1),
    ).flat();
  }

  #one<T>(values: readonly T[]): T {
    return values[this.#random.nextInt(values.length)] as T;
  }
}

function isSame(a: PartitionMove, b: PartitionMove): boolean {
  return a.topic === b.topic && a.partition === b.partition;
}

function expectThrottled(
  configs: Run['configsBefore'],
  move: PartitionMove,
  adding: readonly number[],
  rates: readonly string[],
): void {
  const isListed = (name: string, id: number): boolean =>
    (configs[`TOPIC ${move.topic}`]?.[name] ?? '')
      .split(',')
      .some((each) => ['*', `${move.partition}:${id}`].includes(each));
  const throttled = (ids: readonly number[], list: string, rate: string): boolean =>
    ids.every((id) => isListed(list, id) && rates.includes(configs[`BROKER ${id}`]?.[rate] ?? ''));
  expect(throttled(adding, FOLLOWER_REPLICAS, FOLLOWER_RATE)).toBe(true);
  if (adding.length > 0) expect(throttled(move.from, LEADER_REPLICAS, LEADER_RATE)).toBe(true);
}

function expectCleanEnd({ world, configsBefore }: Run): void {
  expect(runToEnd(world, TOPICS, 200)).not.toBeNull();
  const { configs, plannedMoves } = describeState(world.state);
  const { 'TOPIC b': _, ...withoutB } = configsBefore;
  expect(configs).toEqual(world.state.topics.byName('b') === undefined ? withoutB : configsBefore);
  expect(plannedMoves).toBeUndefined();
  expect(jobsNewestFirst(world.state)).toMatchObject([{ activeMoves: [], earlierRates: [] }]);
}

test('a job makes all its moves and restores the throttles, whenever the controller is replaced', async () => {
  const property = fc.property(fc.nat(), (seed) => {
    const run = new Run(seed);
    for (let step = 0; step < 60; step++) run.step();
    expectCleanEnd(run);
    expect(jobsNewestFirst(run.world.state)).toMatchObject([
      { state: 'COMPLETED', completedMoves: 10, completedBytes: 100 },
    ]);
    for (const { topic: name, partition, to } of run.moves)
      expect(partitionsNamed(run.world, name)[partition]?.replicas).toEqual(to);
  });
  await fc.assert(property, { numRuns: 10 });
});

test('a job ends without throttles and keeps replicas in sync, whatever brokers and other clients do', async () => {
  const property = fc.property(fc.nat(), (seed) => {
    const run = new Run(seed);
    for (let step = 0; step < 100; step++) {
      run.step();
      if (step % 4 === 0) run.fault();
    }
    expectCleanEnd(run);
    const [job] = jobsNewestFirst(run.world.state);
    if (job?.state !== 'CANCELLED') expect((job?.completedMoves ?? 0) + (job?.skippedMoves ?? 0)).toBe(10);
  });
  await fc.assert(property, { numRuns: 50 });
});
