import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { HEAD_START_MS } from '../../../src/controller/partitions/busy-topics.ts';
import { partitionsNamed } from '../operations/moves/move-world.ts';
import { ALL_IN_SYNC, ReportingNodes, SPREAD, WITHOUT_1 } from '../operations/sickness/reporting-nodes.ts';
import { createTopics, heartbeat, kafkaFeatures, named, registration, topic } from '../requests.ts';

const DIRECTORIES = [named('directory of 1')];
const MANY = Array.from({ length: 6 }, () => SPREAD).flat();

/** With these options, ten partitions are many, and four go first. */
function nodesWith(replicas: readonly (readonly number[])[], busy: readonly string[]): ReportingNodes {
  const nodes = new ReportingNodes(replicas, { maxChangesPerBroker: 2 });
  nodes.world.controller.noteBusyTopics(busy);
  nodes.world.maxDepartureMs = HEAD_START_MS + 1;
  return nodes;
}

/** Broker 1 crashes, and the controller does what is due at once. */
function crash(nodes: ReportingNodes): void {
  const { crashes, state, endOffset, nowMs } = nodes.world;
  nodes.silent.add(1);
  crashes.note({ kind: 'processEnded', brokerId: 1, directories: DIRECTORIES }, state.brokers, endOffset, nowMs);
  while (nodes.world.controller.nextDeadlineMs() <= nowMs) nodes.world.tick();
}

/** The topics whose ISR lacks broker 1. */
function left({ partitions }: ReportingNodes): readonly string[] {
  return partitions.flatMap(({ isr }, at) => (isr.includes(1) ? [] : `t${at}`));
}

/** The different numbers of partitions that broker 1 leads during this time. */
function leadsDuring(nodes: ReportingNodes, ms: number): readonly number[] {
  const leads = new Set([nodes.world.state.partitions.leadsOf(1)]);
  nodes.pass(ms, () => leads.add(nodes.world.state.partitions.leadsOf(1)));
  return [...leads];
}

describe('a crashed broker with many partitions', () => {
  test('is fenced with the busy topics, leaves the others after the head start, and only new leaders get an epoch', () => {
    const nodes = nodesWith(MANY, ['t17', 'deleted', 't15', 't16']);
    crash(nodes);
    nodes.pass(HEAD_START_MS - 100);
    expect([nodes.layout.slice(12), nodes.fenced]).toEqual([[...ALL_IN_SYNC, ...WITHOUT_1], [1]]);
    nodes.pass(100);
    expect([left(nodes).length, nodes.fenced]).toEqual([MANY.length, [1]]);
    expect(nodes.partitions.slice(12).map(({ leaderEpoch }) => leaderEpoch)).toEqual([1, 0, 0, 1, 0, 0]);
  });

  test('leaves the others under a controller that takes over during the head start', () => {
    const nodes = nodesWith(MANY, ['t0']);
    crash(nodes);
    nodes.world.controller.deactivate();
    nodes.world.activate();
    nodes.world.tick();
    expect(left(nodes)).toHaveLength(MANY.length);
  });

  test('leaves the others later if the first write is rejected', () => {
    const nodes = nodesWith(MANY, ['t0']);
    const { world } = nodes;
    crash(nodes);
    world.nowMs += HEAD_START_MS;
    expect(world.controller.tick(world.now, world.endOffset)).not.toBeNull();
    nodes.pass(1_000);
    expect(left(nodes)).toHaveLength(MANY.length);
  });

  test.each([
    ['it has few partitions', MANY.slice(0, 9), ['t0'], 0],
    ['no topic is known to be busy', MANY, [], 0],
    ['it has the only replica of the busy topic', [[1], ...MANY], ['t0'], 1],
  ])('leaves at once all that others can lead if %s', (_, replicas, busy, kept) => {
    const nodes = nodesWith(replicas, busy);
    crash(nodes);
    expect([nodes.fenced, nodes.world.state.partitions.leadsOf(1)]).toEqual([[1], kept]);
  });

  test('first leaves the busiest topics that fit as a whole', () => {
    const nodes = nodesWith(MANY, ['t9', 'wide', 't8', 't7', 't6', 't5']);
    const assignments = MANY.slice(0, 4).map((replicas, partition) => ({ partition, replicas }));
    createTopics(nodes.world, [topic('wide', { assignments })]);
    crash(nodes);
    expect(left(nodes)).toEqual(['t6', 't7', 't8', 't9']);
    expect(partitionsNamed(nodes.world, 'wide').map(({ isr }) => isr.length)).toEqual([3, 3, 3, 3]);
  });

  test('leaves the others at once if its next process starts during the head start', () => {
    const nodes = nodesWith(MANY, ['t0']);
    nodes.pass(300);
    crash(nodes);
    const fields = { incarnationId: named('next'), logDirs: DIRECTORIES, features: kafkaFeatures() };
    nodes.world.run(registration(1, { ...fields, brokerKind: 'kafka' }));
    expect(left(nodes)).toHaveLength(MANY.length);
    nodes.silent.clear();
    nodes.pass(HEAD_START_MS + 200);
    nodes.pass(2_000, () => expect(nodes.fenced).toEqual([]));
  });

  test('leaves the same leaders and ISRs behind, whichever topics are busy', async () => {
    const replicas = fc.array(fc.shuffledSubarray([1, 2, 3], { minLength: 1 }), { minLength: 20, maxLength: 20 });
    const busy = fc.shuffledSubarray(MANY.map((_, at) => `t${at}`));
    await fc.assert(
      fc.property(replicas, busy, fc.subarray([2]), (lists, names, brokerIds) => {
        const [first, plain] = [names, []].map((known) => {
          const nodes = nodesWith(lists, known);
          nodes.world.run({ kind: 'DemoteBrokers', brokerIds, reason: '', force: true, validateOnly: false });
          nodes.pass(1_000);
          crash(nodes);
          nodes.pass(HEAD_START_MS);
          return [nodes.layout, nodes.fenced];
        });
        expect(first).toEqual(plain);
      }),
      { numRuns: 20 },
    );
  });
});

describe('a stopping broker with many partitions', () => {
  function askToStop({ world, silent }: ReportingNodes): unknown {
    silent.add(1);
    return world.run(heartbeat(world, 1, { wantShutDown: true })).reply;
  }
  const isShuttingDown = ({ world }: ReportingNodes): unknown => world.state.brokers.get(1)?.inControlledShutdown;

  test('leaves the busy topics at once, and the others after the head start', () => {
    const nodes = nodesWith(MANY, ['t15', 't16', 't17', 't0', 't1']);
    askToStop(nodes);
    nodes.pass(HEAD_START_MS - 100, () => askToStop(nodes));
    expect([left(nodes), isShuttingDown(nodes)]).toEqual([['t0', 't15', 't16', 't17'], true]);
    nodes.pass(100);
    expect([left(nodes).length, isShuttingDown(nodes)]).toEqual([MANY.length, true]);
    nodes.pass(500);
    expect(askToStop(nodes)).toMatchObject({ shouldShutDown: true });
  });

  test('stays until the others know, even if it has led only busy topics', () => {
    const nodes = nodesWith([[1, 2, 3], ...MANY.map(() => [2, 3, 1])], ['t0']);
    nodes.lagging.add(3);
    nodes.pass(2_000, () => expect(askToStop(nodes)).toMatchObject({ shouldShutDown: false }));
  });

  test.each([
    ['it has few partitions', MANY.slice(0, 9), ['t0']],
    ['no topic is known to be busy', MANY, []],
    ['it leads nothing', MANY.map(() => [2, 3, 1]), ['t0']],
  ])('leaves all at once if %s', (_, replicas, busy) => {
    const nodes = nodesWith(replicas, busy);
    askToStop(nodes);
    expect(left(nodes)).toHaveLength(replicas.length);
  });

  test('does not pass its shutdown on to a process that has started during the head start', () => {
    const nodes = nodesWith(MANY, ['t0']);
    nodes.pass(300);
    askToStop(nodes);
    crash(nodes);
    const fields = { incarnationId: named('next'), logDirs: DIRECTORIES, features: kafkaFeatures() };
    nodes.world.run(registration(1, { ...fields, brokerKind: 'kafka' }));
    nodes.silent.clear();
    nodes.pass(1_000);
    expect([nodes.fenced, isShuttingDown(nodes)]).toEqual([[], false]);
  });

  test('leaves the same leaders and ISRs behind, whichever topics are busy', async () => {
    const replicas = fc.array(fc.shuffledSubarray([1, 2, 3], { minLength: 1 }), { minLength: 20, maxLength: 20 });
    const property = fc.property(replicas, fc.shuffledSubarray(MANY.map((_, at) => `t${at}`)), (lists, names) => {
      const [first, plain] = [names, []].map((known) => {
        const nodes = nodesWith(lists, known);
        askToStop(nodes);
        nodes.pass(HEAD_START_MS);
        return nodes.layout;
      });
      expect(first).toEqual(plain);
    });
    await fc.assert(property, { numRuns: 20 });
  });
});

test('a sick broker with many partitions leaves all of them at once, whichever are busy', () => {
  const nodes = nodesWith(MANY, ['t15', 't16']);
  nodes.inject({ kind: 'frozen', node: 1 });
  for (let steps = 0; steps < 50 && left(nodes).length === 0; steps++) nodes.pass(100);
  expect(left(nodes)).toHaveLength(MANY.length);
});

describe('leaderships move in small steps', () => {
  const LED_BY_1 = new Array<number[]>(5).fill([1, 2, 3]);

  test('away from a demoted broker, and back to it', () => {
    const nodes = nodesWith(LED_BY_1, []);
    nodes.world.run({ kind: 'DemoteBrokers', brokerIds: [1], reason: '', force: false, validateOnly: false });
    expect(leadsDuring(nodes, 1_000)).toEqual([5, 3, 1, 0]);
    nodes.world.run({ kind: 'PromoteBrokers', brokerIds: [1], validateOnly: false });
    expect(leadsDuring(nodes, 1_000)).toEqual([0, 2, 4, 5]);
  });

  test('with a first one for the busy topics, in both directions', () => {
    const nodes = nodesWith(MANY, ['t15']);
    const ledBy1 = (): readonly number[] => nodes.partitions.flatMap(({ leader }, at) => (leader === 1 ? at : []));
    nodes.world.run({ kind: 'DemoteBrokers', brokerIds: [1], reason: '', force: false, validateOnly: false });
    nodes.pass(HEAD_START_MS);
    expect(ledBy1()).toEqual([0, 3, 6, 9, 12]);
    nodes.pass(1_500);
    nodes.world.run({ kind: 'PromoteBrokers', brokerIds: [1], validateOnly: false });
    nodes.pass(HEAD_START_MS);
    expect(ledBy1()).toEqual([15]);
  });

  test('and wait with their return for a broker that lags, for a session each', () => {
    const nodes = nodesWith(MANY, []);
    nodes.lagging.add(3);
    nodes.world.run({ kind: 'DemoteBrokers', brokerIds: [1], reason: '', force: false, validateOnly: false });
    nodes.pass(1_000);
    nodes.world.run({ kind: 'PromoteBrokers', brokerIds: [1], validateOnly: false });
    expect([leadsDuring(nodes, 8_000), leadsDuring(nodes, 3_000)]).toEqual([[0], [0, 2]]);
    nodes.lagging.clear();
    expect(leadsDuring(nodes, 1_500)).toEqual([2, 4, 6]);
  });

  test('with time for the brokers to apply each step', () => {
    const nodes = new ReportingNodes([]);
    const assignments = Array.from({ length: 150 }, (_, partition) => ({ partition, replicas: [1, 2, 3] }));
    createTopics(nodes.world, [topic('wide', { assignments })]);
    nodes.world.run({ kind: 'DemoteBrokers', brokerIds: [1], reason: '', force: false, validateOnly: false });
    expect([leadsDuring(nodes, 500), leadsDuring(nodes, 100)]).toEqual([
      [150, 50],
      [50, 0],
    ]);
  });
});
