import { expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { KafkaScrape } from '../../../src/server/metrics/kafka-metric.ts';
import { EXPIRY_MS, MBeanFeed, type Reading } from '../../../src/server/metrics/mbean-feed.ts';
import { Measures } from '../../../src/server/metrics/measures.ts';
import { RecentAverages } from '../../../src/server/metrics/recent-averages.ts';
import { noCounts } from '../../../src/server/metrics/row-counts.ts';
import { brokerCounts } from '../../../src/server/metrics/scrape.ts';
import { systemClock } from '../../../src/server/runtime/start-controller.ts';

/** A follower with two offline partitions. It has caught up at offset 10. */
function follower(appliedOffset: number, wallMs = 100_000): KafkaScrape {
  const [state, measures, end] = [new MetadataState(), new Measures(systemClock), offset(10)];
  const status: KafkaScrape['status'] = {
    ...{ clusterId: 'c', nodeId: 1, directoryId: ONE_UUID, role: 'follower', epoch: epoch(1), active: false },
    ...{ highWatermark: end, logEndOffset: end, stableOffset: end, appliedOffset: offset(appliedOffset) },
    leader: { id: 2, epoch: epoch(1), endpoints: [] },
  };
  measures.appliedElections.update(state, status);
  return {
    ...{ state, status, measures, wallMs, recent: new RecentAverages([]), brokers: brokerCounts(state) },
    ...{ voterCount: 3, isVoter: true, vote: null, logEndEpoch: 1, votersWithoutAddress: 0 },
    ...{ ignoresStaticVoters: false, lastAppliedMs: null, leading: null },
    partitions: { ...noCounts(), offline: 2, total: 2, countedMs: wallMs },
  };
}

/** Returns a function that publishes, and returns the values that were sent, by name. */
function feedOf(isBroker: boolean, canSend = (): boolean => true): (scrape: KafkaScrape) => Record<string, unknown> {
  const sent: Reading[] = [];
  const feed = new MBeanFeed({
    isBroker,
    canSend,
    servesStrimziNames: () => false,
    send: ({ readings }) => sent.push(...readings),
  });
  return (scrape) => {
    feed.publish(scrape);
    return Object.fromEntries(sent.splice(0).map(([name, , value]) => [name.split(' ')[2], value]));
  };
}

test('sends each event once, also if the JVM was down when it happened', () => {
  let isUp = false;
  const [publish, scrape] = [feedOf(true, () => isUp), follower(10)];
  scrape.measures.appliedElections.totals.unclean = 3;
  for (const ms of [0.1, 0.5, 8]) scrape.measures.queue.observe(ms);
  expect(publish(scrape)).toEqual({});
  isUp = true;
  expect(publish(scrape)).toMatchObject({
    UncleanLeaderElectionsPerSec: 3,
    EventQueueTimeMs: [
      [0, 2],
      [8, 1],
    ],
  });
  for (const next of [scrape, follower(10)])
    expect(publish(next)).toMatchObject({ UncleanLeaderElectionsPerSec: 0, EventQueueTimeMs: [] });
});

test('leaves out the counts of a node that catches up, but keeps the last ones through a take-over', () => {
  const publish = feedOf(true);
  const scrapes = [follower(9), follower(10, 0), follower(9, EXPIRY_MS - 1), follower(9, EXPIRY_MS)];
  expect(scrapes.map((scrape) => publish(scrape).OfflinePartitionsCount)).toEqual([undefined, '2', '2', undefined]);
});

test("replaces only the controller's id among the metrics of a broker's loader", () => {
  const inBroker = feedOf(true)(follower(10));
  expect([inBroker.CurrentControllerId, inBroker.HandleLoadSnapshotCount]).toEqual(['2', undefined]);
  expect(feedOf(false)(follower(10)).HandleLoadSnapshotCount).toBe('0');
});
