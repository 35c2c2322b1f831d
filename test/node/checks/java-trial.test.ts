import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { javaProblem } from '../../../src/jvm/kafka-release.ts';
import { agentProblem } from '../../../src/node/supervisor/broker/socket-shutdown.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { useFakeRelease } from '../supervisor/broker/fake-release.ts';

const dir = scratchForEachTest();
const NO_HEAP = 'echo "Error occurred during initialization of VM"; echo "Could not reserve enough space"; exit 1';

function useJava(script: string): void {
  useFakeRelease(dir);
  writeFileSync(join(dir, 'bin', 'java'), `#!/bin/sh\n${script}\n`);
}

test.each(['JAVA_TOOL_OPTIONS', 'JDK_JAVA_OPTIONS', '_JAVA_OPTIONS'])(
  "the trial of the socket agent does not get the broker's heap from %s",
  async (name) => {
    useJava(`[ -z "$${name}" ]`);
    vi.stubEnv(name, '-Xms128m');
    expect(await agentProblem()).toBeNull();
  },
);

test("quotes Java's error if the trial of an agent fails", async () => {
  useJava(NO_HEAP);
  expect(await agentProblem()).toContain(
    '(Error occurred during initialization of VM: Could not reserve enough space)',
  );
});

test('does not say that Java is missing if it only fails to start', () => {
  useJava(NO_HEAP);
  expect(javaProblem()).toContain('does not run (Error occurred during initialization of VM)');
  vi.stubEnv('JAVA_HOME', join(dir, 'missing'));
  expect(javaProblem()).toMatch(/^there is no /);
});
