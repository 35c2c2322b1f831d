/** A new active controller finds brokers that are not active, but have not left their partitions. */
import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { registrationChange } from '../../../src/controller/brokers/broker-heartbeat.ts';
import { partitionAt } from '../../../src/controller/lookups.ts';
import { changeBetween } from '../../../src/controller/partitions/partition-change.ts';
import { ELR_FEATURE } from '../../../src/metadata/features.ts';
import type { MetadataRecord, PartitionRecord } from '../../../src/metadata/records.ts';
import {
  brokerEpochOf,
  createTopics,
  heartbeat,
  kafkaFeatures,
  named,
  startBroker,
  topic,
  worldOf,
} from '../requests.ts';
import type { World } from '../world.ts';

/** Broker 1 leads a partition that is also on broker 2. */
function worldWith(hasElr: boolean, change: Partial<PartitionRecord>): World {
  const world = worldOf('kafka');
  startBroker(world, 2, { brokerKind: 'kafka', logDirs: [named('disk of 2')], features: kafkaFeatures() });
  if (hasElr) world.write([{ kind: 'FeatureLevel', name: ELR_FEATURE, level: 1 }]);
  const configs = [{ name: 'min.insync.replicas', value: '2' }];
  createTopics(world, [topic('t', { assignments: [{ partition: 0, replicas: [1, 2] }], configs })]);
  const record = changeBetween(partitionOf(world), { ...partitionOf(world), ...change });
  if (record !== null) world.write([record]);
  return world;
}

function partitionOf({ state }: World): PartitionRecord {
  const found = must(state.topics.byName('t'), 'the topic is missing');
  return partitionAt(state, found, found.rowOf(0));
}

function fencing({ state }: World, brokerId: number): MetadataRecord {
  return registrationChange(must(state.brokers.get(brokerId), 'the broker is missing'), { fenced: true });
}

function takeOverAfter(world: World, records: readonly MetadataRecord[]): void {
  world.controller.deactivate();
  world.write(records);
  world.maxDepartureMs = 1;
  world.activate();
  runTasks(world);
}

function runTasks(world: World): void {
  while (world.controller.nextDeadlineMs() <= world.nowMs) world.tick();
}

/** A fenced broker 1 leads until then. Broker 2 sends heartbeats, unless it is fenced. */
function endSession(world: World): void {
  for (const ms of [world.options.brokerSessionTimeoutMs - 1, 1]) {
    expect(partitionOf(world).leader).toBe(1);
    world.nowMs += ms;
    if (world.state.brokers.isActive(2)) world.run(heartbeat(world, 2));
    runTasks(world);
  }
}

test.each(['fenced', 'unregistered'])('elects from the ELR if Kafka has overlooked that the leader is %s', (how) => {
  const world = worldWith(true, { isr: [1], elr: [2] });
  const removal = { kind: 'UnregisterBroker', brokerId: 1, brokerEpoch: brokerEpochOf(world, 1) } as const;
  takeOverAfter(world, [how === 'fenced' ? fencing(world, 1) : removal]);
  if (how === 'fenced') endSession(world);
  expect(partitionOf(world)).toMatchObject({ leader: 2, isr: [2], leaderRecoveryState: 'RECOVERED' });
});

test.each([true, false])('waits for an overlooked leader that has the only complete replica (ELR: %s)', (hasElr) => {
  const world = worldWith(hasElr, { isr: [1] });
  takeOverAfter(world, [fencing(world, 1)]);
  endSession(world);
  expect(partitionOf(world).leader).toBe(-1);
  world.run(heartbeat(world, 1));
  expect(partitionOf(world)).toMatchObject({ leader: 1, isr: [1] });
});

test('remembers the last leader of an ISR whose members were all fenced before they left it', () => {
  const world = worldWith(true, {});
  takeOverAfter(world, [fencing(world, 1), fencing(world, 2)]);
  endSession(world);
  expect(partitionOf(world)).toMatchObject({ leader: -1, isr: [], elr: [1, 2], lastKnownElr: [1] });
});
