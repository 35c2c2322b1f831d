import { describe, expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { sealed } from '../../fixtures/stored.ts';
import { checkStreams, SeenStream } from './seen-stream.ts';

/** A batch of one record at this offset. Batches with different `content` differ. */
function batch(baseOffset: number, content = 0, inEpoch = 1): Uint8Array {
  return sealed({ baseOffset, epoch: inEpoch, appendTimeMs: content });
}

/** A stream that received these batches, each in its own frame. */
function stream(...batches: readonly Uint8Array[]): SeenStream {
  const seen = new SeenStream('s');
  seen.opens('a');
  batches.forEach((one, i) => {
    seen.takes([one], i + 1);
  });
  return seen;
}

describe('one stream', () => {
  test('accepts batches in order and without gaps, also after resuming', () => {
    const seen = stream(batch(0), batch(1));
    seen.opens('b');
    seen.takes([batch(2)], 3);
    expect(seen.problems).toEqual([]);
    expect(seen.position).toEqual({ offset: 3, epoch: 1 });
  });

  test.each([
    ['a gap', [batch(0), batch(2)], /at 2 where 1 is next/],
    ['a duplicate batch', [batch(0), batch(0)], /at 0 where 1 is next/],
    ['a decreasing epoch', [batch(0, 0, 2), batch(1, 0, 1)], /epoch 1 at 1 after a later one/],
  ])('reports %s', (_what, batches, expected) => {
    const seen = new SeenStream('s');
    seen.takes(batches, 10);
    expect(seen.problems.join()).toMatch(expected);
  });

  test('reports batches above the stable end offset, and an offset that decreases within one stream', () => {
    const seen = new SeenStream('s');
    seen.takes([batch(0), batch(1)], 1);
    expect(seen.problems.join()).toMatch(/above the stable end 1/);
    const other = stream(batch(0), batch(1));
    other.takes([], 1);
    expect(other.problems.join()).toMatch(/from 2 back to 1/);
    const moved = stream(batch(0), batch(1));
    moved.opens('b');
    moved.takes([], 1);
    expect(moved.problems).toEqual([]);
  });

  test('reports a snapshot before its position, and moves to a later one', () => {
    const seen = stream(batch(0), batch(1));
    seen.snapshotBegins({ offset: offset(1), epoch: epoch(1) });
    expect(seen.problems.join()).toMatch(/lies before the position 2/);
    const other = stream(batch(0));
    other.snapshotBegins({ offset: offset(5), epoch: epoch(1) });
    other.snapshotEnds();
    other.takes([batch(5)], 6);
    expect(other.problems).toEqual([]);
  });
});

describe('several streams', () => {
  const whole = stream(batch(0), batch(1), batch(2));

  test('accepts streams that show parts of the same log', () => {
    expect(checkStreams([whole, stream(batch(0), batch(1), batch(2))], [stream(batch(0), batch(1))])).toEqual([]);
  });

  test('reports controllers with different batches, whichever is read first', () => {
    expect(checkStreams([whole, stream(batch(0), batch(1, 7), batch(2))], []).join()).toMatch(/\[1, 2\)/);
    expect(checkStreams([stream(batch(0), batch(1, 7), batch(2)), whole], []).join()).toMatch(/\[1, 2\)/);
  });

  test('reports an observer that saw a lost or different batch', () => {
    expect(checkStreams([whole], [stream(batch(0), batch(1), batch(2), batch(3))]).join()).toMatch(/nothing there/);
    expect(checkStreams([whole], [stream(batch(0), batch(1, 7))]).join()).toMatch(/saw \[1, 2\)/);
  });
});
