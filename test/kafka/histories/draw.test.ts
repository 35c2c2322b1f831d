import { expect, test } from 'vitest';
import { drawHistory, WEIGHTS } from './draw.ts';
import { DISKS, type History } from './history.ts';
import { shrink } from './shrink.ts';

const HISTORIES = Array.from({ length: 40 }, (_, index) => drawHistory(index + 1, 20));

test('a seed always draws the same history, and a shorter one is its beginning', () => {
  const { steps, ...rest } = drawHistory(5, 20);
  expect(drawHistory(5, 8)).toEqual({ ...rest, steps: steps.slice(0, 8) });
  expect(drawHistory(7, 20).steps).not.toEqual(steps);
});

test.each(['combined', 'separate'])('half of the first 40 histories are %s, and have every kind of event', (name) => {
  const histories = HISTORIES.filter(({ layout }) => layout.name === name);
  const events = histories.flatMap(({ steps }) => steps.map(({ event }) => event));
  expect(histories).toHaveLength(20);
  expect(new Set(events.map(({ kind }) => kind))).toEqual(new Set(Object.keys(WEIGHTS)));
  expect(new Set(events.flatMap((event) => ('disk' in event ? event.disk : [])))).toEqual(new Set(DISKS));
});

test('the topics of a history have different pasts', () => {
  for (const { topics, steps } of HISTORIES) {
    const pastOf = (name: string): string =>
      steps
        .map(({ event, writes }) => ['topics' in event && event.topics.includes(name), writes.includes(name)])
        .join();
    expect(new Set(topics.map(({ name }) => pastOf(name))).size).toBeGreaterThan(40);
  }
});

test('records are deleted only in topics that are not compacted, where Kafka allows it', () => {
  for (const { topics, steps } of HISTORIES) {
    const named = steps.flatMap(({ event }) => (event.kind === 'delete-records' ? event.topics : []));
    named.push(...steps.flatMap(({ purges }) => purges));
    expect(topics.filter(({ name, isCompacted }) => isCompacted && named.includes(name))).toEqual([]);
  }
});

test('shrinking keeps only the steps that the failure needs', async () => {
  const daysOf = ({ steps }: History): readonly number[] => steps.map(({ day }) => day);
  const stillFails = async (history: History): Promise<boolean> => [4, 17].every((d) => daysOf(history).includes(d));
  let shortest = drawHistory(1, 20);
  for await (const shorter of shrink(shortest, stillFails)) shortest = shorter;
  expect(daysOf(shortest)).toEqual([4, 17]);
});
