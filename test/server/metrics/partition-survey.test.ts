import { expect, test } from 'vitest';
import { SeededRandom } from '../../../src/base/random.ts';
import { randomUuid } from '../../../src/base/uuid.ts';
import { FileMinimums } from '../../../src/controller/configs/file-minimums.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { PartitionRecord } from '../../../src/metadata/records.ts';
import type { Topic } from '../../../src/metadata/topics.ts';
import { PartitionSurvey } from '../../../src/server/metrics/partition-survey.ts';
import { countRows, noCounts } from '../../../src/server/metrics/row-counts.ts';
import { worldOf } from '../../controller/requests.ts';
import { partitionRecord } from '../../fixtures/records.ts';

const random = new SeededRandom(7);
const DEFAULTS = { minInsyncReplicas: 2, uncleanLeaderElection: false };
const REPLICAS = [1, 2, 3];

/** A state, and a clock that moves by hand: what is deferred waits until `run`. */
class World {
  state = new MetadataState();
  monotonicMs = 0;
  /** How much time passes with each read of the clock. */
  lookMs = 0;
  steps = 0;
  readonly #deferred: (() => void)[] = [];
  readonly fileMinimums = new FileMinimums();
  readonly survey = new PartitionSurvey({
    state: () => this.state,
    defaults: DEFAULTS,
    fileMinimums: this.fileMinimums,
    clock: {
      monotonicMs: () => {
        this.monotonicMs += this.lookMs;
        return this.monotonicMs;
      },
      wallMs: () => 1000 + this.monotonicMs,
    },
    defer: (callback) => this.#deferred.push(callback),
  });

  run(): void {
    for (let next = this.#deferred.shift(); next !== undefined; next = this.#deferred.shift()) {
      this.steps++;
      next();
    }
  }

  /** Partitions by leader and ISR. */
  topic(name: string, ...partitions: readonly (readonly [leader: number, isr: readonly number[]])[]): Topic {
    const topicId = randomUuid(random);
    const directories = REPLICAS.map(() => randomUuid(random));
    let at = this.state.appliedEndOffset;
    this.state.apply({ kind: 'Topic', name, topicId }, at++);
    for (const [partition, [leader, isr]] of partitions.entries()) {
      const record: PartitionRecord = partitionRecord({
        topicId,
        partition,
        replicas: REPLICAS,
        isr,
        leader,
        directories,
      });
      this.state.apply(record, at++);
    }
    const topic = this.state.topics.byId(topicId);
    if (topic === undefined) throw new Error('the topic is not there');
    return topic;
  }

  minInsyncReplicas(topic: string, value: string): void {
    const resource = { resourceType: 'TOPIC', resourceName: topic, name: 'min.insync.replicas', value } as const;
    this.state.apply({ kind: 'Config', ...resource }, this.state.appliedEndOffset);
  }
}

test('counts each kind of partition problem, using the min.insync.replicas of the topic', () => {
  const world = new World();
  const bad = world.topic('bad', [-1, [2]], [2, [1, 2, 3]], [1, [1, 3]]);
  const strict = world.topic('strict', [1, [1, 2]]);
  const good = world.topic('good', [1, [1, 2, 3]]);
  world.minInsyncReplicas('strict', '3');
  world.survey.look();
  world.survey.counts();
  world.run();
  expect(world.survey.counts()).toEqual({
    total: 5,
    offline: 1,
    underReplicated: 3,
    underMinIsr: 2,
    notPreferred: 1,
    countedMs: 1000,
  });
  const ofTopic = noCounts();
  for (const { firstRow, count } of bad.extents)
    countRows(world.state, world.survey.minimums(), firstRow, firstRow + count, ofTopic);
  expect(ofTopic).toEqual({
    offline: 1,
    underReplicated: 2,
    underMinIsr: 1,
    notPreferred: 1,
  });
  const withProblem = (problem: 'underMinIsr' | 'notPreferred'): string[] =>
    [bad, strict, good].filter((topic) => world.survey.hasProblem(topic, problem)).map(({ name }) => name);
  expect(withProblem('underMinIsr')).toEqual(['bad', 'strict']);
  expect(withProblem('notPreferred')).toEqual(['bad']);
});

test("counts again when the minimum in a broker's file becomes known", () => {
  const world = new World();
  world.state = worldOf('kafka').state;
  world.topic('two-in-sync', [1, [1, 2]]);
  const underMinIsr = (): number => {
    world.survey.counts();
    world.run();
    return world.survey.counts().underMinIsr;
  };
  expect(underMinIsr()).toBe(0);
  for (const broker of world.fileMinimums.takeRequests(world.state, 0)) world.fileMinimums.complete(broker, 3, 0);
  expect(underMinIsr()).toBe(1);
});

test('scans only if the counts were requested recently and the metadata has changed', async () => {
  const world = new World();
  world.topic('one', [1, [1, 2, 3]]);
  world.survey.look();
  world.run();
  expect(world.steps, 'nobody has asked').toBe(0);
  const counted = world.survey.counted();
  world.run();
  await counted;
  expect(world.steps).toBe(1);
  world.state.apply({ kind: 'NoOp' }, world.state.appliedEndOffset);
  world.survey.counts();
  world.run();
  expect(world.steps, 'a no-op record changes nothing').toBe(1);
  world.topic('two', [1, [1]]);
  world.monotonicMs += 61_000;
  world.survey.look();
  world.run();
  expect(world.steps, 'nobody has asked for a minute').toBe(1);
  world.survey.counts();
  world.run();
  expect(world.survey.counts()).toMatchObject({ total: 2, underReplicated: 1, countedMs: 62_000 });
});

test('scans many partitions in short slices with pauses, and restarts if the state is replaced', () => {
  const world = new World();
  const partitions = Array.from({ length: 10_000 }, () => [2, REPLICAS] as const);
  world.topic('large', ...partitions);
  world.lookMs = 3;
  world.survey.counts();
  world.run();
  expect(world.steps, '4,096 rows at least, and then no more once 2 ms have passed').toBe(3);
  expect(world.survey.counts().notPreferred).toBe(10_000);
  world.lookMs = 0;
  world.topic('small', [2, REPLICAS]);
  world.survey.counts();
  world.run();
  expect(world.survey.counts().notPreferred, 'it rests').toBe(10_000);
  world.monotonicMs += 1000;
  world.survey.counts();
  world.state = new MetadataState();
  world.topic('other', [2, REPLICAS]);
  world.monotonicMs += 1000;
  world.run();
  expect(world.survey.counts()).toMatchObject({ total: 1, notPreferred: 1 });
});
