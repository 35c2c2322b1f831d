import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Uuid } from '../../src/base/uuid.ts';
import { Topic, type TopicsView, TopicTable } from '../../src/metadata/topics.ts';

function toggle(table: TopicTable, name: string): void {
  const topic = table.byName(name);
  if (topic === undefined) table.add(new Topic(name, name as Uuid, table.takeNumber()));
  else {
    table.remove(topic);
    table.releaseNumber(topic.number);
  }
}

function read(view: TopicsView, from: string): { readonly names: readonly string[]; readonly work: number } {
  const steps = view.inNameOrder(from);
  for (let work = 0; ;) {
    const next = steps.next();
    if (next.done === true) return { names: Array.from(next.value, ({ name }) => name), work };
    work += next.value;
  }
}

test('gives the table and each frozen view its own topics in order, whichever was read last', async () => {
  const name = fc.stringMatching(/^[a-e]{1,2}$/);
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.array(name), fc.nat(), name)), (rounds) => {
      const table = new TopicTable();
      const views: TopicsView[] = [table];
      for (const [names, which, from] of rounds) {
        for (const each of names) toggle(table, each);
        views.push(table.freeze());
        // A reader that gives up leaves nothing behind.
        table.inNameOrder('').next();
        const view = views[which % views.length] as TopicsView;
        const all = Array.from(view.all(), (topic) => topic.name).sort();
        expect(read(view, from).names).toEqual(all.filter((each) => each >= from));
      }
    }),
  );
});

test('sorts only the topics that are new since the last reader', () => {
  const table = new TopicTable();
  for (let n = 0; n < 5000; n++) toggle(table, `t${(n * 7919) % 5000}`);
  const first = read(table.freeze(), '');
  expect(first.names).toEqual(first.names.toSorted());
  expect(read(table.freeze(), 't4').work).toBe(0);
  toggle(table, 'new');
  expect(read(table, '').work).toBeLessThan(first.work / 50);
});
