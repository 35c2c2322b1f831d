import { expect, test } from 'vitest';
import { offset } from '../../../src/base/ids.ts';
import type { Steps } from '../../../src/controller/outcome.ts';
import { Transactions } from '../../../src/engine/driver/transactions/transactions.ts';
import { create, OPTIONS } from './single-node.ts';

test('a transaction that gives way is rolled back one batch in each step', () => {
  const events: string[] = [];
  const raft = { logEndOffset: offset(10) };
  const transactions = new Transactions({
    raft,
    options: OPTIONS,
    now: () => ({ monotonicMs: 0, wallMs: 0 }),
    state: { rollbackTo: (endOffset) => events.push(`back to ${endOffset}`) },
    pending: { add: () => events.push('reply') },
    write(records) {
      events.push(...records.map(({ kind }) => kind));
      raft.logEndOffset = offset(raft.logEndOffset + records.length);
      return null;
    },
    putBack: () => events.push('again'),
    onPeriodicWorkRefused: () => events.push('refused'),
    resign: () => events.push('resign'),
  });
  function* endless(): Steps {
    for (;;) yield [{ kind: 'NoOp' }];
  }
  const waiting = { command: create('large'), client: null, deadlineMs: 30_000, done: () => {}, parts: null };
  const reply = () => ({ kind: 'CreateTopics', topics: [] }) as const;
  transactions.begin({ kind: 'transaction', name: 'large', steps: endless(), reply }, { waiting, reply });
  const eventsOfSteps = [false, false, true, true, true].map((isUrgent) => {
    events.length = 0;
    transactions.step(() => isUrgent);
    return events.join(', ');
  });
  expect(eventsOfSteps).toEqual(['NoOp', 'NoOp', 'back to 12', 'back to 11', 'back to 10, AbortTransaction, again']);
});
