import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkKeys } from '../../src/checker/history/check-keys.ts';
import type { KeyOperation } from '../../src/checker/history/history.ts';
import { Findings } from '../../src/checker/history/invariants.ts';
import { check } from '../sim/linearizability/check.ts';
import type { Operation } from '../sim/linearizability/operation.ts';
import { type RegisterInput, type RegisterOutput, registerModel } from '../sim/linearizability/register-model.ts';

function operation(
  op: 'put' | 'get',
  value: string | null,
  calledMs: number,
  endedMs: number,
  outcome: KeyOperation['outcome'] = 'acked',
): KeyOperation {
  return { client: 'c', partition: 't/0', key: 'k', op, value, calledMs, endedMs, outcome, code: 'E' };
}

function evidenceOf(operations: readonly KeyOperation[]): readonly string[] {
  const findings = new Findings();
  checkKeys(operations, findings);
  return findings.violations.map(({ evidence }) => evidence);
}

const times = fc.tuple(fc.nat(20), fc.nat(8)).map(([from, length]) => [from, from + length] as const);
const outcome = fc.constantFrom('acked', 'acked', 'unknown', 'refused');
const histories = fc
  .tuple(fc.array(fc.tuple(times, outcome), { maxLength: 5 }), fc.array(fc.tuple(times, fc.nat()), { maxLength: 4 }))
  .map(([writes, reads]) => [
    ...writes.map(([at, result], i) => operation('put', `${i + 1}`, ...at, result)),
    ...reads.map(([at, n]) =>
      operation('get', n % (writes.length + 1) === 0 ? null : `${n % (writes.length + 1)}`, ...at),
    ),
  ]);

/** The same operation for the simulator's search, whose register begins with 0. */
function searched({ op, value, calledMs, endedMs, outcome }: KeyOperation): Operation<RegisterInput, RegisterOutput> {
  const number = Number(value);
  if (op === 'get') return { input: { kind: 'read' }, output: { value: number }, callMs: calledMs, returnMs: endedMs };
  const end =
    outcome === 'acked' ? { output: { done: true }, returnMs: endedMs } : { output: null, returnMs: Infinity };
  return { input: { kind: 'write', value: number }, callMs: calledMs, ...end };
}

test('agrees with a search through all orders', async () => {
  const verdicts = new Set<boolean>();
  await fc.assert(
    fc.property(histories, (history) => {
      const possible = history.filter(({ outcome }) => outcome !== 'refused');
      const isValid = check(registerModel, possible.map(searched)).kind === 'linearizable';
      verdicts.add(isValid);
      expect(evidenceOf(history).length === 0).toBe(isValid);
    }),
    { numRuns: 2_000 },
  );
  expect(verdicts.size).toBe(2);
});

test('shows the write of each value, also one that was never acknowledged', () => {
  const writes = [operation('put', '1', 0, 10), operation('put', '2', 5, 90, 'unknown')];
  const reads = [operation('get', '2', 20, 30), operation('get', '1', 40, 50), operation('get', '2', 60, 70)];
  const steps = evidenceOf([...writes, ...reads])
    .join()
    .match(/\w+ "\d"/g);
  expect(steps).toEqual(['wrote "1"', 'wrote "2"', 'read "2"', 'read "1"', 'read "2"']);
});

test('shows the operations of a stale read in their order', () => {
  const history = [operation('put', '1', 0, 10), operation('put', '2', 20, 30), operation('get', '1', 40, 50)];
  expect(evidenceOf(history).join().split('\n')).toEqual([
    'key k of t/0: a value came back after it had been replaced',
    'c wrote "1" from 0.000 s to 0.010 s',
    'c wrote "2" from 0.020 s to 0.030 s',
    'c read "1" from 0.040 s to 0.050 s',
  ]);
});

test('reports a value that nobody has written, and checks each key alone', () => {
  const history = [operation('put', '1', 0, 10), { ...operation('get', '1', 20, 30), key: 'other' }];
  expect(evidenceOf(history)).toEqual([expect.stringMatching(/^key other .* nobody has written that$/)]);
});
