import { expect, test } from 'vitest';
import { offset } from '../../src/base/ids.ts';
import { TransactionFilter } from '../../src/metadata/transaction-filter.ts';

test('passes on a batch outside a transaction at once and marks it stable', () => {
  const filter = new TransactionFilter<string>(offset(0));
  expect(filter.push('a', 3, 'none')).toEqual(['a']);
  expect(filter.stableEndOffset).toBe(3);
});

test('holds back a transaction until its end, then passes it on whole and marks it stable', () => {
  const filter = new TransactionFilter<string>(offset(0));
  expect(filter.push('begin', 1, 'begin')).toEqual([]);
  expect(filter.push('a', 2, 'none')).toEqual([]);
  filter.skip(3);
  expect(filter.stableEndOffset).toBe(0);
  expect(filter.push('end', 4, 'end')).toEqual(['begin', 'a', 'end']);
  expect(filter.stableEndOffset).toBe(4);
});

test('drops an aborted transaction and passes on what follows it', () => {
  const filter = new TransactionFilter<string>(offset(0));
  filter.push('begin', 1, 'begin');
  filter.push('a', 2, 'none');
  expect(filter.inTransaction).toBe(true);
  expect(filter.push('abort', 3, 'abort')).toEqual([]);
  expect(filter.stableEndOffset).toBe(3);
  expect(filter.push('b', 4, 'none')).toEqual(['b']);
});

test('rejects misplaced transaction markers', () => {
  const filter = new TransactionFilter<string>(offset(0));
  expect(() => filter.push('end', 1, 'end')).toThrow('no transaction is open');
  expect(() => filter.push('abort', 1, 'abort')).toThrow('no transaction is open');
  filter.push('begin', 1, 'begin');
  expect(() => filter.push('begin', 2, 'begin')).toThrow('open already');
});
