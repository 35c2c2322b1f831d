/** A `SnapshotFeed` on a stored file that arrives in parts, in turns that the test runs. */
import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { epoch, offset } from '../../../src/base/ids.ts';
import { SnapshotConversion } from '../../../src/net/kafka/log/snapshot.ts';
import { SnapshotEncoder } from '../../../src/schema/bytes/snapshot.ts';
import { SnapshotFeed, type SnapshotPiece } from '../../../src/server/kafka/snapshot-feed.ts';

const ID = { offset: offset(500), epoch: epoch(5) };
const HEAD = { lastContainedLogTimestampMs: 5, metadataVersion: 21, kraftVersion: null, voters: null };
/** More than the feed converts in one step. */
const PART_BYTES = 15_000;

const encoder = new SnapshotEncoder({ ...HEAD, endOffset: ID.offset, epoch: ID.epoch });
const STORED = Buffer.concat([
  encoder.start(),
  ...[...'abcde'].map((letter) => encoder.add([{ kind: 'FeatureLevel', name: letter.repeat(4_000), level: 1 }])),
  encoder.finish(),
]);
const conversion = new SnapshotConversion(ID.epoch);
const BATCHES = [...conversion.push(STORED), conversion.end()];
const WHOLE = Buffer.concat(BATCHES);

class Fixture {
  readonly reports: string[] = [];
  readonly #deferred: (() => void)[] = [];
  readonly #feed: SnapshotFeed;

  constructor(stored: Uint8Array = STORED) {
    const turns = { nowMs: () => 0, defer: (run: () => void) => void this.#deferred.push(run), after: () => () => {} };
    let rest = stored;
    this.#feed = new SnapshotFeed(ID, 1, { turns, report: (what) => this.reports.push(...what) }, () => {
      if (rest.length === 0) this.#feed.end();
      else this.#feed.push(rest.subarray(0, PART_BYTES));
      rest = rest.subarray(PART_BYTES);
    });
  }

  /** undefined: there was no response within so many turns. */
  ask(position: number, maxBytes: number, turns = 1_000): SnapshotPiece | null | undefined {
    const responses: (SnapshotPiece | null)[] = [];
    this.#feed.ask(position, maxBytes, (piece) => responses.push(piece));
    for (let done = 0; done < turns; done++) this.#deferred.shift()?.();
    expect(responses.length).toBeLessThanOrEqual(1);
    return responses[0];
  }

  /** Like a broker, it stops when it has reached the size that the last response has named. */
  expectRest(position: number, maxBytes: number): void {
    const pieces: Uint8Array[] = [];
    for (let at = position, size = Number.POSITIVE_INFINITY; at < size;) {
      const { bytes, sizeBytes } = must(this.ask(at, maxBytes), 'the feed has responded');
      expect(bytes.length).toBeGreaterThan(0);
      expect(bytes.length).toBeLessThanOrEqual(maxBytes);
      pieces.push(bytes);
      at += bytes.length;
      size = sizeBytes;
    }
    expect(Buffer.compare(Buffer.concat(pieces), WHOLE.subarray(position))).toBe(0);
  }
}

test('sends the whole snapshot if a chunk ends at the end of a batch, or a byte beside it', () => {
  let end = 0;
  for (const { length } of BATCHES) {
    end += length;
    for (const maxBytes of [end - 1, end, end + 1]) new Fixture().expectRest(0, maxBytes);
  }
});

test('sends the whole snapshot to a broker that gave up waiting, before or after the response', () => {
  for (let turns = 0; turns < 20; turns++) {
    const fixture = new Fixture();
    fixture.ask(0, 9_000, turns);
    fixture.expectRest(0, 9_000);
  }
});

test('continues in the middle for a broker that began on another connection', () => {
  new Fixture().expectRest(9_001, 5_000);
});

test('lets a broker start again if it requests bytes before the last chunk', () => {
  const fixture = new Fixture();
  fixture.ask(0, 100);
  fixture.ask(100, 100);
  expect(fixture.ask(0, 100)).toBeNull();
});

test('fails every request once the stored file has turned out to be truncated', () => {
  const fixture = new Fixture(STORED.subarray(0, -1));
  expect([fixture.ask(0, WHOLE.length), fixture.ask(0, 100)]).toEqual([null, null]);
  expect(fixture.reports).toEqual([expect.stringContaining('the snapshot 500-5')]);
});
