import { expect, test } from 'vitest';
import { drawDiskHistory } from './draw.ts';
import { type DiskEvent, type DiskHistory, isTiered } from './history.ts';

const HISTORIES = Array.from({ length: 40 }, (_, index) => drawDiskHistory(index + 1, 5));

/** The events that come before the end of the last job. */
function duringMoves({ steps }: DiskHistory): readonly DiskEvent[] {
  let isMoving = false;
  return steps.flatMap(({ event }) => {
    const during = isMoving ? [event] : [];
    if (event.kind === 'move') isMoving = true;
    else if (['finish', 'cancel', 'disk-dies'].includes(event.kind)) isMoving = false;
    return during;
  });
}

test('a seed always draws the same history of disks, and a shorter one is its beginning', () => {
  const { steps, topics, ...rest } = drawDiskHistory(5, 9);
  expect(drawDiskHistory(5, 4)).toEqual({ ...rest, topics: topics.slice(0, -5), steps: steps.slice(0, 4) });
  expect(drawDiskHistory(9, 9).steps).not.toEqual(steps);
});

test.each(['3.9.2', '4.4.0'])('on Kafka %s, the first 40 histories have every fault during a move', (version) => {
  const histories = HISTORIES.filter(({ release }) => release === version);
  const faults = histories
    .flatMap(duringMoves)
    .map((event) => ('side' in event ? `${event.kind} ${event.side}` : event.kind));
  expect(histories).toHaveLength(20);
  expect(faults).toEqual(
    expect.arrayContaining([
      ...['disk-dies source', 'disk-dies target', 'disk-fills source', 'disk-fills target'],
      ...['restart', 'delete', 'cancel', 'finish'],
    ]),
  );
  expect(histories.flatMap(({ steps }) => steps.map(({ event }) => event.kind))).toContain('restore');
  expect(new Set(histories.map(({ layout }) => layout.name))).toEqual(new Set(['combined', 'separate']));
});

test('topics with retention, compaction and tiering have one replica or three', () => {
  const kinds = HISTORIES.flatMap(({ topics }) => topics).map((topic) => {
    const policy = topic.isCompacted ? 'compaction' : 'retention';
    return `${isTiered(topic) ? 'tiering' : policy} ${topic.replicas.length}`;
  });
  const expected = ['retention', 'compaction', 'tiering'].flatMap((policy) => [`${policy} 1`, `${policy} 3`]);
  expect(new Set(kinds)).toEqual(new Set(expected));
});
