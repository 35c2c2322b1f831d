import { expect, test } from 'vitest';
import { VoterChecks } from '../../../../src/node/watch/voters/voter-checks.ts';
import type { ConnectFailure, VoterTarget } from '../../../../src/schema/commands/reports/voter-checks.ts';

const FIRST: VoterTarget = { voterId: 1, runId: 'a', address: 'one:9093' };
const SECOND: VoterTarget = { voterId: 2, runId: 'b', address: 'two:9093' };
const REFUSED: ConnectFailure = { cause: 'REFUSED', detail: 'ECONNREFUSED' };

/** A node on virtual time. Its first attempt is due after 3 s. */
class CheckingNode {
  /** What the replies name; null: no reply comes. */
  targets: readonly VoterTarget[] | null = [FIRST];
  outcome: ConnectFailure | 'hangs' | null = null;
  /** The second in which each attempt began. */
  readonly attempts: number[] = [];
  readonly cancelled: string[] = [];
  #seconds = 0;
  #done: ((failure: ConnectFailure | null) => void) | null = null;
  readonly checks = new VoterChecks(null, {
    nowMs: () => 1_000 * this.#seconds,
    random: () => 0.2,
    connect: (address, done) => {
      this.attempts.push(this.#seconds);
      this.#done = done;
      return () => this.cancelled.push(address);
    },
  });

  /** Returns the failures that the node then reports. */
  run(seconds: number): readonly ConnectFailure[] {
    for (const end = this.#seconds + seconds; this.#seconds < end; this.#seconds++) {
      if (this.targets !== null) this.checks.follow(this.targets);
      this.checks.tick();
      if (this.outcome === 'hangs') continue;
      this.#done?.(this.outcome);
      this.#done = null;
    }
    return this.checks.report.failures;
  }
}

function failingNode(): CheckingNode {
  const node = new CheckingNode();
  node.outcome = REFUSED;
  expect(node.run(30)).toEqual([{ ...FIRST, ...REFUSED }]);
  return node;
}

test('connects to a voter once a minute, beginning at a random time', () => {
  const node = new CheckingNode();
  expect(node.run(130)).toEqual([]);
  expect(node.attempts).toEqual([3, 63, 123]);
});

test('tries sooner only until a failure is confirmed, and one success ends it', () => {
  const node = failingNode();
  expect(node.run(60)).toHaveLength(1);
  node.outcome = null;
  expect(node.run(60)).toEqual([]);
  expect(node.attempts).toEqual([3, 13, 23, 83, 143]);
});

test('reports nothing if a success comes after each two failures', () => {
  const node = new CheckingNode();
  for (let round = 0; round < 3; round++) {
    node.outcome = REFUSED;
    expect(node.run(20)).toEqual([]);
    node.outcome = null;
    expect(node.run(60)).toEqual([]);
  }
  expect(node.attempts).toHaveLength(9);
});

test('makes one attempt at a time, and cancels it when its voter is no longer named', () => {
  const node = new CheckingNode();
  node.targets = [FIRST, SECOND];
  node.outcome = 'hangs';
  node.run(20);
  expect(node.attempts).toEqual([3]);
  node.targets = [SECOND];
  node.run(1);
  expect(node).toMatchObject({ attempts: [3, 20], cancelled: [FIRST.address] });
});

test('forgets the failures of a voter that has restarted', () => {
  const node = failingNode();
  node.targets = [{ ...FIRST, runId: 'next' }];
  expect(node.run(20)).toEqual([]);
});

test.each([
  [3, 1],
  [10, 0],
])('after a voter was not named for %d s, %d failures remain', (seconds, count) => {
  const node = failingNode();
  node.targets = [];
  node.run(seconds);
  node.targets = [FIRST];
  expect(node.run(1)).toHaveLength(count);
});

test('collects no failures while it is cut off from the active controller', () => {
  const node = new CheckingNode();
  node.run(10);
  node.targets = null;
  node.outcome = REFUSED;
  expect(node.run(600)).toEqual([]);
  expect(node.attempts).toEqual([3, 63]);
});
