/** The records of one broker and one partition, at each level of metadata.version as Kafka's own classes write them. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { uuidFromBytes } from '../../../src/base/uuid.ts';
import { NEWEST_METADATA_VERSION, OLDEST_METADATA_VERSION } from '../../../src/metadata/features.ts';
import type { SingleRecord } from '../../../src/metadata/records.ts';
import { recordEncoder } from '../../../src/net/kafka/log/records.ts';
import { WireWriter } from '../../../src/net/kafka/wire/writer.ts';

const LEVELS = readFileSync(new URL('levels.txt', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n');

/** Kafka's `new Uuid(high, low)`. */
function uuid(high: number, low: number): ReturnType<typeof uuidFromBytes> {
  const bytes = new Uint8Array(16);
  bytes[7] = high;
  bytes[15] = low;
  return uuidFromBytes(bytes);
}

const RECORDS: Readonly<Record<string, SingleRecord>> = {
  broker: {
    kind: 'RegisterBroker',
    brokerId: 101,
    brokerEpoch: 12,
    incarnationId: uuid(1, 2),
    listeners: [{ name: 'PLAINTEXT', host: 'host', port: 9092, securityProtocol: 'PLAINTEXT' }],
    features: [{ name: 'metadata.version', minVersion: 7, maxVersion: 33 }],
    rack: 'r',
    fenced: true,
    inControlledShutdown: false,
    logDirs: [uuid(3, 4), uuid(5, 6)],
    cordonedLogDirs: [uuid(5, 6)],
  },
  partition: {
    kind: 'Partition',
    topicId: uuid(9, 10),
    partition: 7,
    replicas: [1, 2, 3],
    isr: [],
    removingReplicas: [],
    addingReplicas: [],
    leader: -1,
    leaderRecoveryState: 'RECOVERED',
    leaderEpoch: 4,
    partitionEpoch: 5,
    directories: [uuid(3, 4), uuid(5, 6), uuid(7, 8)],
    elr: [1, 2],
    lastKnownElr: [2],
  },
};

test("records have the same bytes as Kafka's at every level that can be finalised", () => {
  const seen = new Set<number>();
  for (const line of LEVELS) {
    const [level, what = '', hex] = line.split(' ');
    const writer = new WireWriter();
    recordEncoder(Number(level))(writer, RECORDS[what] as SingleRecord);
    expect(Buffer.from(writer.finish()).toString('hex'), `${what} at ${level}`).toBe(hex);
    seen.add(Number(level));
  }
  expect([Math.min(...seen), Math.max(...seen)]).toEqual([OLDEST_METADATA_VERSION, NEWEST_METADATA_VERSION]);
});
