import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test('the jar of the agent was built from the current source (npm run generate -- agent)', () => {
  const source = readFileSync('src/node/broker/agent/SocketAgent.java');
  expect(readFileSync('bin/socket-agent.jar').includes(source)).toBe(true);
});
