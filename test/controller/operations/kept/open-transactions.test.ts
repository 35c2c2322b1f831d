import { expect, test } from 'vitest';
import { transactionEnds } from '../../../../src/controller/operations/kept/open-transactions.ts';
import type { ProducerHistory, TransactionEnd } from '../../../../src/schema/commands/reports/kept-reports.ts';

type Run = readonly [firstEpoch: number, lastEpoch: number, end: TransactionEnd];

function history(runs: readonly Run[], logOffset = 1, producerId = 7): ProducerHistory {
  const all = runs.map(([firstEpoch, lastEpoch, end]) => ({ firstEpoch, lastEpoch, end }));
  return { producerId, runs: all, logOffset, startedMs: 0 };
}

function endAmong(reported: readonly ProducerHistory[], isNameReused = false): TransactionEnd {
  return transactionEnds(reported, isNameReused)({ producerId: 7, producerEpoch: 5 });
}

test('takes the end from the replica that has got furthest, in any order', () => {
  const [behind, ahead] = [history([[5, 5, 'OPEN']]), history([[5, 5, 'COMMIT']], 2)];
  expect([endAmong([behind, ahead]), endAmong([ahead, behind])]).toEqual(['COMMIT', 'COMMIT']);
});

test('knows no end of a producer or an epoch that was not reported', () => {
  expect(endAmong([history([[5, 5, 'COMMIT']], 1, 8)])).toBe('OPEN');
  const around: readonly Run[] = [
    [1, 4, 'COMMIT'],
    [6, 7, 'ABORT'],
  ];
  expect(endAmong([history(around)])).toBe('OPEN');
});

test('takes the last transaction with the epoch, unless a later topic with the name may have had it', () => {
  const sameEpoch = history([
    [5, 5, 'ABORT'],
    [5, 5, 'COMMIT'],
  ]);
  expect([endAmong([sameEpoch]), endAmong([sameEpoch], true)]).toEqual(['COMMIT', 'OPEN']);
  const ownEpochs = history([
    [3, 5, 'ABORT'],
    [6, 9, 'COMMIT'],
  ]);
  expect(endAmong([ownEpochs], true)).toBe('ABORT');
});
