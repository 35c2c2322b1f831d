import { expect, test } from 'vitest';
import { heapProblem } from '../../../src/node/checks/java-trial.ts';

const GIB = 2 ** 30;

test.each([
  [{ KAFKA_HEAP_OPTS: '-Xms1g -Xmx4G' }, '-Xmx4G'],
  [{ KAFKA_HEAP_OPTS: '-Xmx1g', KAFKA_OPTS: '-XX:MaxHeapSize=2048m' }, '-XX:MaxHeapSize=2048m'],
  [{ JAVA_TOOL_OPTIONS: `-Xmx${3 * GIB}` }, `-Xmx${3 * GIB}`],
])('a heap that does not fit into the memory is named: %j', (env, option) => {
  expect(heapProblem(env, 2 * GIB)).toContain(`(${option}) does not fit into the 2.0 GiB`);
});

test.each([{}, { KAFKA_HEAP_OPTS: '-Xmx1g' }, { KAFKA_HEAP_OPTS: '-Xmx8g -Xmx1g' }])('a heap that fits: %j', (env) => {
  expect(heapProblem(env, 2 * GIB)).toBeNull();
});
