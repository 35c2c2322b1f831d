import { expect, test } from 'vitest';
import { jvmAfter } from '../../../src/node/dev/dev-kafka.ts';

test.each([
  [{ event: 'kafka-broker-started', pid: 8 }, 8],
  [{ event: 'kafka-broker-ended' }, null],
  [{ event: 'kafka-log', line: '"event":"kafka-broker-started","pid":1' }, 7],
])('after the line %j, the lab pauses the JVM %s', (fields, pid) => {
  expect(jvmAfter(JSON.stringify({ nodeId: 101, ...fields }), 7)).toBe(pid);
});
