import { expect, test } from 'vitest';
import { heapProblem } from '../../../src/node/checks/heap-size.ts';

const MIB = 2 ** 20;
const MEMORY = 768 * MIB;

test.each([
  [{}, '-Xmx1G'],
  [{ JAVA_TOOL_OPTIONS: '-Xmx256m' }, '-Xmx1G'],
  [{ KAFKA_HEAP_OPTS: '-Xms1g -Xmx4G' }, '-Xmx4G'],
  [{ KAFKA_HEAP_OPTS: '-Xmx760m' }, '-Xmx760m'],
  [{ KAFKA_HEAP_OPTS: '-Xms1g' }, '-Xms1g'],
  [{ KAFKA_HEAP_OPTS: '-XX:MaxRAMPercentage=100' }, '-XX:MaxRAMPercentage=100'],
  [{ KAFKA_HEAP_OPTS: '-XX:MaxRAM=4g' }, "Java's default"],
  [{ KAFKA_HEAP_OPTS: '-Xmx256m', KAFKA_OPTS: '-XX:MaxHeapSize=2048m' }, '-XX:MaxHeapSize=2048m'],
  [{ KAFKA_HEAP_OPTS: '-Xmx256m', _JAVA_OPTIONS: `-Xmx${900 * MIB}` }, `-Xmx${900 * MIB}`],
])('names a heap that does not fit beside the rest of the node: %j', (env, option) => {
  expect(heapProblem(env, MEMORY, false)).toContain(`(${option}) and 192.0 MiB for the rest of the node do not fit`);
});

test.each([
  { KAFKA_HEAP_OPTS: '-Xmx8g -Xmx512m' },
  { KAFKA_HEAP_OPTS: '-XX:MaxRAMPercentage=62.5' },
  { KAFKA_HEAP_OPTS: '-Xmx512m -XX:MaxRAMPercentage=100' },
  { KAFKA_HEAP_OPTS: '-Xms128m' },
  { KAFKA_HEAP_OPTS: '-Xmx512m', JAVA_TOOL_OPTIONS: '-Xmx8g' },
])('accepts a heap that fits: %j', (env) => {
  expect(heapProblem(env, MEMORY, false)).toBeNull();
});

test('counts the controller of a combined node', () => {
  const env = { KAFKA_HEAP_OPTS: '-Xmx550m' };
  expect(heapProblem(env, MEMORY, false)).toBeNull();
  expect(heapProblem(env, MEMORY, true)).toContain('256.0 MiB for the rest');
});
