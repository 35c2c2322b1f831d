/** What the active controller says about a fenced Kafka broker whose process is running. */
import { expect, test } from 'vitest';
import { REMEDIES } from '../../../src/controller/brokers/explain-broker.ts';
import { heartbeat, named, registration, worldOf } from '../requests.ts';
import type { World } from '../world.ts';

const DIRECTORIES = [named('directory of 1')];
const RECOVERING = {
  reason: 'It has been starting since 2023-11-14T22:13:30.000Z, and is loading or recovering its logs.',
  remedy: REMEDIES.recover,
};

function pass(world: World, ms: number, fetches: boolean): void {
  for (const endMs = world.nowMs + ms; world.nowMs < endMs;) {
    world.nowMs += 500;
    if (fetches) world.controller.noteFetch(1, world.nowMs);
    while (world.controller.nextDeadlineMs() <= world.nowMs) world.tick();
  }
}

function expectExplanation(world: World, expected: object): void {
  const { reply } = world.run({ kind: 'Explain', brokerIds: [1], partitions: [] });
  expect(reply).toMatchObject({ brokers: [{ state: 'fenced', ...expected }] });
}

/** Broker 1 is lost, and its next process registers ten seconds later. */
function restarted(): World {
  const world = worldOf('kafka');
  pass(world, 10_000, false);
  const features = [
    { name: 'metadata.version', minVersion: 7, maxVersion: 30 },
    { name: 'kraft.version', minVersion: 0, maxVersion: 1 },
  ];
  world.run(registration(1, { brokerKind: 'kafka', incarnationId: named('next'), logDirs: DIRECTORIES, features }));
  return world;
}

test('says since when a broker has been starting, while it catches up and while it recovers its logs', () => {
  const world = restarted();
  world.run(heartbeat(world, 1, { wantFence: true, metadataEndOffset: world.endOffset - 2 }));
  const reason = 'It has been starting since 2023-11-14T22:13:30.000Z, and has 2 metadata records left to apply.';
  expectExplanation(world, { reason, remedy: REMEDIES.catchUp });
  world.run(heartbeat(world, 1, { wantFence: true }));
  expectExplanation(world, RECOVERING);
});

test('says that a broker is starting as long as it fetches, although its heartbeats have stopped', () => {
  const world = restarted();
  world.run(heartbeat(world, 1, { wantFence: true }));
  pass(world, 60_000, true);
  expectExplanation(world, RECOVERING);
  pass(world, 3_000, false);
  expectExplanation(world, { reason: expect.stringContaining('session expired'), remedy: REMEDIES.heartbeat });
});

test('does not say that a broker is starting once it has served', () => {
  const world = restarted();
  world.run(heartbeat(world, 1));
  pass(world, 10_000, true);
  const reason = expect.stringMatching(/^Its session expired .*; now it fetches the metadata, but sends no heartbeats/);
  expectExplanation(world, { reason, remedy: REMEDIES.wait });
});

test('says what it knows about a broker that registered with the previous active controller', () => {
  const world = restarted();
  world.controller.deactivate();
  world.activate();
  pass(world, 1_000, true);
  expectExplanation(world, { remedy: REMEDIES.wait });
  world.run(heartbeat(world, 1, { wantFence: true }));
  expectExplanation(world, { reason: 'It is starting, and is loading or recovering its logs.' });
});

test('says that a crashed broker is starting as soon as its next process fetches', () => {
  const world = worldOf('kafka');
  pass(world, 500, true);
  const ended = { kind: 'processEnded', brokerId: 1, directories: DIRECTORIES } as const;
  world.crashes.note(ended, world.state.brokers, world.endOffset, world.nowMs);
  pass(world, 500, true);
  expectExplanation(world, { reason: expect.stringContaining('Its process ended'), remedy: REMEDIES.start });
  pass(world, 5_000, true);
  expectExplanation(world, { reason: 'It is starting after a crash, and has not registered yet.' });
});

test('names failed directories rather than the start', () => {
  const world = restarted();
  world.run(heartbeat(world, 1, { wantFence: true, offlineLogDirs: DIRECTORIES }));
  expectExplanation(world, { reason: 'All of its log directories are offline.' });
});

test('describes a fenced broker as running for as long as it sends heartbeats or fetches', () => {
  const world = restarted();
  const expectRunning = (runsWhileFenced: boolean): void =>
    expect(world.run({ kind: 'DescribeBrokers', brokerIds: [1] }).reply).toMatchObject({
      brokers: [{ runsWhileFenced }],
    });
  world.run(heartbeat(world, 1, { wantFence: true, offlineLogDirs: DIRECTORIES }));
  pass(world, 4_500, false);
  expectRunning(true);
  pass(world, 500, false);
  expectRunning(false);
  pass(world, 60_000, true);
  expectRunning(true);
  pass(world, 3_000, false);
  expectRunning(false);
});
