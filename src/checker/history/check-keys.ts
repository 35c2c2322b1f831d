/**
 * Checks that the reads and writes of each key are linearizable.
 *
 * No two writes have the same value, so each read names its write, and no search is needed (Gibbons and Korach,
 * "Testing shared memories", 1997). In any valid order, a write and the reads of its value stand together. So a history
 * is linearizable unless a read ends before its write begins, or two values must each come before the other.
 */
import { seconds } from '../run.ts';
import type { KeyOperation } from './history.ts';
import type { Findings } from './invariants.ts';

/** The write of a value and its reads. `null` stands for the start, when the key had no value. */
interface Value {
  readonly write: KeyOperation | null;
  /** The operation that ended first, and the one that began last. */
  first: KeyOperation | null;
  last: KeyOperation | null;
  firstEndMs: number;
  lastCallMs: number;
}

const NEVER = Number.POSITIVE_INFINITY;

export function checkKeys(operations: readonly KeyOperation[], findings: Findings): void {
  const byKey = new Map<string, KeyOperation[]>();
  for (const operation of operations) {
    const name = `key ${operation.key} of ${operation.partition}`;
    const ofKey = byKey.get(name);
    if (ofKey === undefined) byKey.set(name, [operation]);
    else ofKey.push(operation);
  }
  for (const [name, ofKey] of byKey) {
    const report = (evidence: string): void => findings.add('linearizable keys', `${name}: ${evidence}`);
    checkOrder(valuesOf(ofKey, report), report);
  }
}

/** Reports the reads that no write explains. */
function valuesOf(operations: readonly KeyOperation[], report: (evidence: string) => void): readonly Value[] {
  const writes = new Map<string | null, KeyOperation>();
  const values = new Map<string | null, Value>([
    [null, { write: null, first: null, last: null, firstEndMs: -NEVER, lastCallMs: -NEVER }],
  ]);
  for (const write of operations.filter(({ op }) => op === 'put')) {
    // If a value is written twice, the result of this check is worthless.
    if (values.has(write.value)) throw new RangeError(`${describe(write)}: each write of a key needs a new value`);
    writes.set(write.value, write);
    // A write that was not acknowledged may take effect at any later time.
    const firstEndMs = write.outcome === 'acked' ? write.endedMs : NEVER;
    values.set(write.value, { write, first: write, last: write, firstEndMs, lastCallMs: write.calledMs });
  }
  for (const read of operations.filter(({ op, outcome }) => op === 'get' && outcome === 'acked')) {
    const [write, value] = [writes.get(read.value), values.get(read.value)];
    if (value === undefined) report(`${describe(read)}, but nobody has written that`);
    else if (write !== undefined && (write.outcome === 'refused' || read.endedMs < write.calledMs))
      report(`${describe(read)}, but ${describe(write)}`);
    else {
      if (read.endedMs < value.firstEndMs) [value.first, value.firstEndMs] = [read, read.endedMs];
      if (read.calledMs > value.lastCallMs) [value.last, value.lastCallMs] = [read, read.calledMs];
    }
  }
  return [...values.values()];
}

/** Compares each value only with the earlier one that was seen last. If there is any conflict, such a pair has one. */
function checkOrder(values: readonly Value[], report: (evidence: string) => void): void {
  let older: Value | null = null;
  for (const newer of values
    .filter(({ firstEndMs }) => firstEndMs < NEVER)
    .sort((a, b) => a.firstEndMs - b.firstEndMs)) {
    if (older !== null && older.firstEndMs < newer.lastCallMs && newer.firstEndMs < older.lastCallMs) {
      const steps = new Set([older, newer].flatMap(({ write, first, last }) => [write, first, last]));
      const inOrder = [...steps].sort((a, b) => (a?.calledMs ?? -NEVER) - (b?.calledMs ?? -NEVER));
      report(`a value came back after it had been replaced\n${inOrder.map(describe).join('\n')}`);
      older = null;
    }
    if (older === null || newer.lastCallMs > older.lastCallMs) older = newer;
  }
}

function describe(operation: KeyOperation | null): string {
  if (operation === null) return 'at the start, the key had no value';
  const { client, op, value, calledMs, endedMs, outcome, code } = operation;
  const what = `${op === 'put' ? 'wrote' : 'read'} ${value === null ? 'no value' : JSON.stringify(value)}`;
  const failure = outcome === 'acked' ? '' : ` (${outcome}: ${code})`;
  return `${client} ${what} from ${seconds(calledMs)} to ${seconds(endedMs)}${failure}`;
}
