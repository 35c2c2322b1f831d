import { expect, test } from 'vitest';
import { epoch, offset } from '../../src/base/ids.ts';
import type { FollowedMessage } from '../../src/client/follow/follow-records.ts';
import { replayMetadata } from '../../src/client/metadata-snapshot.ts';
import type { MetadataRecord } from '../../src/metadata/records.ts';
import { SnapshotDecoder } from '../../src/schema/bytes/snapshot.ts';
import { batchOf, namedUuid } from './fixtures.ts';

function topic(name: string): MetadataRecord {
  return { kind: 'Topic', name, topicId: namedUuid(name) };
}

test('saving discards a partial snapshot if the next controller sends the whole log', async () => {
  const id = { offset: offset(5), epoch: epoch(1) };
  async function* messages(): AsyncGenerator<FollowedMessage, void> {
    yield { message: { kind: 'snapshotBegin', id }, snapshotId: id, from: 0 };
    yield { message: { kind: 'snapshotRecords', records: [topic('kept')] }, snapshotId: id, from: 0 };
    // The stream broke here; the next controller has taken no snapshot yet.
    const batches = [batchOf([topic('kept'), topic('other')], 0, 1)];
    yield { message: { kind: 'batches', batches, stableEndOffset: offset(2) }, snapshotId: null, from: 0 };
  }
  const { bytes, endOffset } = await replayMetadata(messages(), offset(2), 'the-cluster');
  expect(endOffset).toBe(2);
  const decoder = new SnapshotDecoder(epoch(1));
  const records = [...bytes].flatMap((chunk) =>
    decoder.push(chunk).flatMap((part) => (part.kind === 'records' ? part.records : [])),
  );
  const topics = records.flatMap((record) => (record.kind === 'Topic' ? [record.name] : []));
  expect(topics.sort()).toEqual(['kept', 'other']);
});

test('saving from one controller includes all of its stable records, even across several messages', async () => {
  async function* messages(): AsyncGenerator<FollowedMessage, void> {
    for (const [at, name] of ['a', 'b', 'c', 'later'].entries()) {
      const stableEndOffset = offset(Math.max(3, at + 1));
      yield {
        message: { kind: 'batches', batches: [batchOf([topic(name)], at, 1)], stableEndOffset },
        snapshotId: null,
        from: 0,
      };
    }
  }
  expect((await replayMetadata(messages(), null, 'the-cluster')).endOffset).toBe(3);
});
