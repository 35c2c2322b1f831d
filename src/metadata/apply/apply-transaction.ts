/** Applies the markers of metadata transactions. They do not nest. */
import type { RecordOf } from '../records.ts';
import type { StateParts } from '../state-parts.ts';
import { ReplayError } from './replay-error.ts';
import { undoFrom } from './undo.ts';

export function applyBeginTransaction(state: StateParts, { kind }: RecordOf<'BeginTransaction'>, offset: number): void {
  if (state.openTransactionOffset !== null) {
    const reason = `the transaction that began at ${state.openTransactionOffset} is still open`;
    throw new ReplayError(kind, offset, reason);
  }
  // Recorded as if a transaction were already open: an abort undoes everything from the marker on.
  if (state.undo.enabled) state.undo.push({ kind: 'transaction', offset, previous: null });
  state.openTransactionOffset = offset;
}

export function applyEndTransaction(state: StateParts, record: RecordOf<'EndTransaction'>, offset: number): void {
  const begin = openTransaction(state, record, offset);
  if (state.undo.enabled) state.undo.push({ kind: 'transaction', offset, previous: begin });
  else state.undo.forget(offset);
  state.openTransactionOffset = null;
}

/** Restores the state at the begin marker. */
export function applyAbortTransaction(state: StateParts, record: RecordOf<'AbortTransaction'>, offset: number): void {
  const begin = openTransaction(state, record, offset);
  undoFrom(state, begin);
  state.openTransactionOffset = null;
  if (state.undo.enabled) state.undo.push({ kind: 'aborted', offset, beginOffset: begin });
}

function openTransaction(
  state: StateParts,
  { kind }: RecordOf<'EndTransaction'> | RecordOf<'AbortTransaction'>,
  offset: number,
): number {
  if (state.openTransactionOffset === null) throw new ReplayError(kind, offset, 'no transaction is open');
  return state.openTransactionOffset;
}
