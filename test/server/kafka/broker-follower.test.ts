/** A `BrokerFollower` on a stream that the test writes, in turns that the test runs. */
import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { epoch, offset } from '../../../src/base/ids.ts';
import type { FollowSink } from '../../../src/engine/driver/ports.ts';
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

  fetch(at: number): void {
    this.#follower.next({ offset: offset(at), epoch: epoch(1) }, MAX_BYTES, (followed) =>
      this.responses.push(followed),
    );
  }

  runTurns(count = Number.POSITIVE_INFINITY): void {
    for (let done = 0; done < count && this.#deferred.length > 0; done++) this.#deferred.shift()?.();
  }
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
  const harness = new LogHarness(newDisk());
  for (let count = 0; count < 2; count++) harness.append();
  const fixture = new Fixture();
  fixture.fetch(0);
  fixture.stream.batches(must(harness.log.readCached(offset(0), offset(2), MAX_BYTES), 'cached'), offset(2), null);
  fixture.runTurns(1);
  fixture.fetch(0);
  fixture.runTurns();
  expect(fixture.responses).toMatchObject([{ kind: 'batches', batches: [{ baseOffset: 0 }, { baseOffset: 1 }] }]);
});
