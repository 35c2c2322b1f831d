/**
 * The profile `kafka`: a Kafka broker restarts at the boundaries of a log that is trimmed all the time. It gets
 * snapshots in many chunks over narrow links, while newer snapshots are taken and the leader changes.
 */
import { SeededRandom } from '../../../src/base/random.ts';
import { KAFKA_OBSERVER_ID, LEADER, type Scenario, scenarioSchema } from '../scenario.ts';
import { between, pick, uniform } from '../world/random-streams.ts';

const ACTIVE_MS = 4_000;
const FIRST_TOPIC_MS = 800;
const VOTERS = [1, 2, 3];

export function generateKafkaScenario(seed: number): Scenario {
  const random = new SeededRandom(seed, 'kafka');
  const times = (maxGapMs: number): number[] => {
    const all: number[] = [];
    for (let atMs = FIRST_TOPIC_MS; atMs < ACTIVE_MS; atMs += uniform(random, 0, maxGapMs)) all.push(atMs);
    return all;
  };
  const topics = times(pick(random, [300, 500])).map((atMs, index) => {
    const partitions = index === 0 ? between(random, 30, 60) : between(random, 1, 4);
    return { kind: 'createTopic', atMs, name: `topic-${index}`, partitions, replicationFactor: 1 };
  });
  const [transfers, crashes] = [times(1_000).slice(1), times(5_000).slice(1)];
  const bandwidth = { bytesPerMs: pick(random, [10, 25, 100]), queueBytes: 1 << 20 };
  return scenarioSchema.parse({
    profile: 'kafka',
    seed,
    config: {
      activeMs: ACTIVE_MS,
      kafkaObserver: true,
      kafkaAtBoundaries: true,
      limits: {
        segmentBytes: 1024,
        preallocateBytes: 1024,
        retentionBytes: pick(random, [0, 0, 2048]),
        snapshotRecords: pick(random, [3, 8]),
        snapshotLogOffsets: pick(random, [10, 50_000]),
        followMessageBytes: pick(random, [300, 3_000]),
      },
    },
    ops: [...topics, ...transfers.map((atMs) => ({ kind: 'transferLeader', atMs, node: null }))],
    faults: [
      ...VOTERS.map((from) => {
        return { kind: 'narrowLink', atMs: 0, durationMs: ACTIVE_MS, from, to: KAFKA_OBSERVER_ID, ...bandwidth };
      }),
      ...crashes.map((atMs) => {
        return { kind: 'crash', atMs, node: LEADER, trigger: { kind: 'now' }, power: null, silent: false, downMs: 300 };
      }),
    ],
  });
}
