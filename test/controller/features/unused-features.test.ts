/** What the check of health says about things that a cluster could have. */
import { expect, test } from 'vitest';
import { featureRemarks, unsupervisedRemarks } from '../../../src/client/health/unused-remarks.ts';
import { levelsOfRelease } from '../../../src/metadata/features.ts';
import type { CheckHealthReply } from '../../../src/schema/commands/commands.ts';
import { broker } from '../../client/health/findings.ts';
import { FakeNode } from '../operations/restart/restart-world.ts';
import { heartbeat, kafkaFeatures, named, startBroker } from '../requests.ts';
import { activeWorld, type World } from '../world.ts';

const [KAFKA_3_9, KAFKA_4_0, KAFKA_4_4] = [21, 25, 33];
const healthOf = (world: World): CheckHealthReply => world.run({ kind: 'CheckHealth' }).reply as CheckHealthReply;

function withBrokers(...releases: readonly number[]): World {
  const world = activeWorld({ brokerSessionTimeoutMs: 1e9 });
  for (const [at, release] of releases.entries()) {
    const others = [...levelsOfRelease(release)].map(([name, maxVersion]) => ({ name, minVersion: 0, maxVersion }));
    const features = [...kafkaFeatures(release), ...others];
    startBroker(world, 101 + at, { brokerKind: 'kafka', logDirs: [named(`directory ${at}`)], features });
  }
  return world;
}

test('names the features that the oldest broker supports, and the command that tries them', () => {
  expect(featureRemarks(healthOf(withBrokers(KAFKA_4_4, KAFKA_4_0)), [broker(101), broker(102)])).toEqual([
    'all brokers support higher levels of group.version, transaction.version; when no older broker will return, ' +
      'try: quorate features upgrade --release-version 4.0-IV3 --dry-run',
  ]);
});

test('advises no upgrade while a broker is away', () => {
  expect(featureRemarks(healthOf(withBrokers(KAFKA_4_4)), [broker(101, { fenced: true })])).toEqual([]);
});

test('names no feature once the levels are raised', () => {
  const world = withBrokers(KAFKA_4_0);
  const levels = [['metadata.version', KAFKA_4_0] as const, ['group.version', 1], ['transaction.version', 2]] as const;
  const updates = levels.map(([feature, maxVersionLevel]) => ({
    feature,
    maxVersionLevel,
    upgradeType: 'UPGRADE' as const,
  }));
  world.run({ kind: 'UpdateFeatures', updates, validateOnly: false });
  expect(healthOf(world).unusedFeatures).toBeUndefined();
});

test('names no feature while an old broker is registered, even a fenced one', () => {
  const world = withBrokers(KAFKA_4_4, KAFKA_3_9);
  world.run(heartbeat(world, 102, { wantFence: true }));
  expect(healthOf(world).unusedFeatures).toBeUndefined();
});

test("says nothing without Kafka's brokers", () => {
  const world = withBrokers();
  expect(healthOf(world).unusedFeatures).toBeUndefined();
  startBroker(world, 101);
  world.nowMs += 10_000;
  expect(Object.keys(healthOf(world)).filter((key) => /unused|unsupervised/.test(key))).toEqual([]);
});

test('names the serving brokers whose nodes do not report, but not just after a fail-over', () => {
  const world = withBrokers(KAFKA_4_4, KAFKA_4_4, KAFKA_4_4, KAFKA_4_4);
  expect(healthOf(world).unsupervisedBrokerIds).toBeUndefined();
  world.nowMs += 10_000;
  const report = { kind: 'ReportNode', hasBroker: true, isOverloaded: false, disks: [], brokers: [] } as const;
  world.run({ ...report, nodeId: 101, run: new FakeNode().run });
  world.run(heartbeat(world, 102, { wantFence: true }));
  const health = healthOf(world);
  expect(health.unsupervisedBrokerIds).toEqual([103, 104]);
  const brokers = [broker(101), broker(103), broker(104, { inControlledShutdown: true })];
  expect(unsupervisedRemarks(health, brokers)).toEqual([
    expect.stringMatching(/^no quorate server reports for broker 103: /),
  ]);
});
