import { expect, test } from 'vitest';
import { BrokerOutput } from '../../../../src/node/supervisor/broker/broker-output.ts';

function read(...lines: readonly string[]): { readonly levels: readonly string[]; readonly failure: string } {
  const output = new BrokerOutput();
  return { levels: lines.map((line) => output.add(line)), failure: output.failure };
}

test("reports the broker's first error with its root cause", () => {
  const { levels, failure } = read(
    '[main] WARN a.B - retrying',
    'java.io.IOException: harmless',
    '[main] ERROR kafka.Kafka$ - cannot start',
    'java.lang.RuntimeException: outer',
    '\tat a.B.c(B.java:1)',
    'Caused by: java.net.BindException: in use',
    '[main] INFO a.B - shut down',
  );
  expect(levels).toEqual(['warn', 'warn', 'error', 'error', 'error', 'error', 'info']);
  expect(failure).toBe('ERROR kafka.Kafka$ - cannot start: java.net.BindException: in use');
});

test('reports the last output of Java if Kafka logged no error', () => {
  expect(read('Invalid maximum heap size: -Xmx1Q', 'Error: no machine').failure).toBe(
    'Invalid maximum heap size: -Xmx1Q Error: no machine',
  );
});

test("the node's log keeps the broker's debug lines if the operator has enabled them", () => {
  expect(read('[main] DEBUG a.B - detail').levels).toEqual(['info']);
});

test('keeps the cause of a fatal error if the shutdown after it fails too', () => {
  const { failure } = read(
    '[main] ERROR a.B - Fatal error in the start',
    'a.OuterException: outer',
    'Caused by: java.lang.ClassNotFoundException: a.Missing',
    '[main] ERROR a.B - Fatal error in the shutdown',
    'a.LaterException: not installed',
  );
  expect(failure).toBe('ERROR a.B - Fatal error in the start: java.lang.ClassNotFoundException: a.Missing');
});

test('does not take a thread dump for the rest of an error', () => {
  const { levels } = read(
    '[main] ERROR a.B - failed',
    '2026-03-01 10:00:00',
    'Full thread dump OpenJDK 64-Bit Server VM (17.0.15+6 mixed mode, sharing):',
    '\tat a.B.c(B.java:1)',
  );
  expect(levels).toEqual(['error', 'info', 'info', 'info']);
});
