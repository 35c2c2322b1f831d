import { expect, it } from 'vitest';
import type { MetadataRecord } from '../../../../src/metadata/records.ts';
import { TransactionHold } from '../../../../src/net/kafka/log/transactions.ts';
import { encodeControlRecords } from '../../../../src/schema/bytes/control-records.ts';
import { encodeRecords } from '../../../../src/schema/bytes/records.ts';
import { sealed } from './sealed.ts';

const BEGIN = transactional({ kind: 'BeginTransaction', name: null });
const INSIDE = transactional({ kind: 'RemoveTopic', topicId: 'AAAAAAAAAAAAAAAAAAAAAQ' as never });
const END = transactional({ kind: 'EndTransaction' });
const ABORT = transactional({ kind: 'AbortTransaction', reason: null });
const ALONE = sealed({ payload: encodeRecords([{ kind: 'NoOp' }]) });
const CONTROL = sealed({ control: true, payload: encodeControlRecords([{ kind: 'KRaftVersion', kraftVersion: 1 }]) });

function transactional(record: MetadataRecord): Uint8Array {
  return sealed({ transactional: true, payload: encodeRecords([record]) });
}

/** What each push gives: `+` for a batch that goes out as it is, `0` for no-ops. */
function released(...batches: readonly Uint8Array[]): string[] {
  const hold = new TransactionHold();
  const out: Uint8Array[] = [];
  const marks = batches.map((batch) => {
    const given = hold.push(batch);
    out.push(...given.map(({ bytes }) => bytes));
    return given.map(({ asNoOps }) => (asNoOps ? '0' : '+')).join('');
  });
  expect(out).toEqual(batches.slice(0, out.length));
  expect(hold.heldBytes).toBe(batches.slice(out.length).reduce((sum, batch) => sum + batch.length, 0));
  return marks;
}

it('passes on batches outside a transaction at once', () => {
  expect(released(ALONE, CONTROL, ALONE)).toEqual(['+', '+', '+']);
});

it('passes on a whole transaction at its end', () => {
  expect(released(ALONE, BEGIN, INSIDE, INSIDE, END, ALONE)).toEqual(['+', '', '', '', '++++', '+']);
});

it('turns an aborted transaction into no-ops, but keeps the control records inside it', () => {
  expect(released(BEGIN, INSIDE, CONTROL, ABORT, ALONE)).toEqual(['', '', '', '00+0', '+']);
});

it('waits for the end of a transaction even if reading starts in its middle', () => {
  expect(released(INSIDE, INSIDE, END, ALONE)).toEqual(['', '', '+++', '+']);
  expect(released(INSIDE, ABORT, ALONE)).toEqual(['', '00', '+']);
  expect(released(END, ALONE)).toEqual(['+', '+']);
});

it('passes on nothing of an unfinished transaction', () => {
  expect(released(ALONE, BEGIN, INSIDE)).toEqual(['+', '', '']);
});
