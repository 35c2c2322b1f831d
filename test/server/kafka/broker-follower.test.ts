/** A `BrokerFollower` on a stream that the test writes, in turns that the test runs. */

import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { epoch, offset } from '../../../src/base/ids.ts';
import type { FollowSink } from '../../../src/engine/driver/ports.ts';
import { BATCH_HEADER_BYTES } from '../../../src/schema/bytes/batch.ts';
import { BrokerFollower, type Followed } from '../../../src/server/kafka/broker-follower.ts';
import { EncodedBatches } from '../../../src/server/kafka/encoded-batches.ts';
import { LogHarness, newDisk } from '../../engine/storage/log-harness.ts';

const MAX_BYTES = 1 << 20;

class Fixture {
  readonly responses: Followed[] = [];
  readonly #sinks: FollowSink[] = [];
  readonly #deferred: (() => void)[] = [];
  readonly #follower: BrokerFollower;

  constructor() {
    const turns = { nowMs: () => 0, defer: (run: () => void) => void this.#deferred.push(run), after: () => () => {} };
    const follow = (_request: unknown, sink: FollowSink) => {
      this.#sinks.push(sink);
      return { resume: () => {}, cancel: () => {} };
    };
    this.#follower = new BrokerFollower({ follow }, new EncodedBatches(MAX_BYTES, turns, () => {}), 'broker');
  }

  get stream(): FollowSink {
    return must(this.#sinks.at(-1), 'the broker has fetched');
  }

  fetch(at: number, maxBytes = MAX_BYTES): void {
    this.#follower.next({ offset: offset(at), epoch: epoch(1) }, maxBytes, (followed) => this.responses.push(followed));
  }

  giveUp(): void {
    this.#follower.giveUp();
  }

  /** For each response, the offsets of its batches, or its kind. */
  get outline(): (number[] | string)[] {
    return this.responses.map((each) =>
      each.kind === 'batches' ? each.batches.map(({ baseOffset }) => baseOffset) : each.kind,
    );
  }

  runTurns(count = Number.POSITIVE_INFINITY): void {
    for (let done = 0; done < count && this.#deferred.length > 0; done++) this.#deferred.shift()?.();
  }
}

/** Each has one record. */
function storedBatches(count: number): readonly Uint8Array[] {
  const harness = new LogHarness(newDisk());
  for (let done = 0; done < count; done++) harness.append();
  return must(harness.log.readCached(offset(0), offset(count), MAX_BYTES), 'cached');
}

test.each([
  [10, []],
  [11, [{ kind: 'snapshot', id: { offset: 11 } }]],
])('offers a broker at offset 10 only a snapshot that ends later: %i', (end, responses) => {
  const fixture = new Fixture();
  fixture.fetch(10);
  fixture.stream.snapshotBegin({ offset: offset(end), epoch: epoch(1) }, 100);
  fixture.runTurns();
  expect(fixture.responses).toMatchObject(responses);
});

test('sends each batch once if the broker fetches again while one is being converted', () => {
  const fixture = new Fixture();
  fixture.fetch(0);
  fixture.stream.batches(storedBatches(2), offset(2), null);
  fixture.runTurns(1);
  fixture.fetch(0);
  fixture.runTurns();
  expect(fixture.responses).toMatchObject([{ kind: 'batches', batches: [{ baseOffset: 0 }, { baseOffset: 1 }] }]);
});

test.each([0, 1, 2, 3])('keeps all batches for the next fetch if the broker gives up after %i turns', (turns) => {
  const fixture = new Fixture();
  fixture.fetch(0);
  fixture.stream.batches(storedBatches(3), offset(3), null);
  fixture.runTurns(turns);
  fixture.giveUp();
  fixture.runTurns();
  expect(fixture.outline).toEqual([]);
  fixture.fetch(0);
  fixture.runTurns();
  expect(fixture.outline).toEqual([[0, 1, 2]]);
});

test('keeps the converted batches that do not fit into a response for the next one', () => {
  const fixture = new Fixture();
  fixture.fetch(0);
  fixture.stream.batches(storedBatches(3), offset(3), null);
  fixture.runTurns(3);
  fixture.fetch(0, 1);
  fixture.runTurns();
  fixture.fetch(1);
  fixture.runTurns();
  expect(fixture.outline).toEqual([[0], [1, 2]]);
});

test('sends a batch again if the broker has not received the response', () => {
  const fixture = new Fixture();
  for (let attempt = 0; attempt < 2; attempt++) {
    fixture.fetch(0, 1);
    fixture.stream.batches(storedBatches(2), offset(2), null);
    fixture.runTurns();
  }
  expect(fixture.outline).toEqual([[0], [0]]);
});

test('sends nothing beyond a batch that cannot be converted', () => {
  const fixture = new Fixture();
  const batches = storedBatches(3).map((bytes, at) =>
    at === 1 ? Uint8Array.from(bytes).fill(0xff, BATCH_HEADER_BYTES) : bytes,
  );
  fixture.fetch(0);
  fixture.stream.batches(batches, offset(3), null);
  fixture.runTurns();
  fixture.fetch(1);
  fixture.runTurns();
  expect(fixture.outline).toEqual([[0], 'failed']);
});
