import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SeededRandom } from '../../../src/base/random.ts';
import { naturalOrder } from '../../../src/base/text/natural-order.ts';
import { randomUuid } from '../../../src/base/uuid.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { ConsoleNode } from '../../../src/server/console/console-node.ts';
import { currentTopic, TopicOrder } from '../../../src/server/console/topic-order.ts';

const random = new SeededRandom(1);

function orderOf(state: MetadataState): TopicOrder {
  const node = { driver: { inspect: () => ({ state }) } } as unknown as ConsoleNode;
  return new TopicOrder(node);
}

function create(state: MetadataState, name: string): void {
  state.apply({ kind: 'Topic', name, topicId: randomUuid(random) }, state.appliedEndOffset);
}

test('orders any topics by name', async () => {
  const names = fc.uniqueArray(fc.stringMatching(/^[a-zA-Z0-9._-]{1,4}$/), { maxLength: 3_000, size: 'max' });
  await fc.assert(
    fc.asyncProperty(names, async (list) => {
      const state = new MetadataState();
      for (const name of list) create(state, name);
      expect((await orderOf(state).get()).map(({ name }) => name)).toEqual([...list].sort(naturalOrder));
    }),
    { numRuns: 20 },
  );
});

test('does not confuse a deleted topic with the one that reuses its number', async () => {
  const state = new MetadataState();
  create(state, 'old');
  const [old] = await orderOf(state).get();
  if (old === undefined) throw new Error('there is a topic');
  expect(currentTopic(state, old)).toBe(old);
  state.apply({ kind: 'RemoveTopic', topicId: old.id }, state.appliedEndOffset);
  state.releaseStable(state.appliedEndOffset);
  create(state, 'new');
  expect(state.topics.byName('new')?.number).toBe(old.number);
  expect(currentTopic(state, old)).toBe(null);
});
