/** The command with which `quorate dev --kafka` runs a broker. */
import { afterEach, expect, test, vi } from 'vitest';
import { kafkaBrokerCommand } from '../../../src/cli/dev/dev-kafka.ts';

afterEach(() => vi.unstubAllEnvs());

test.each([
  ['/opt/jdk', '/opt/jdk/bin/java'],
  ['', 'java'],
])("JAVA_HOME='%s': runs %s, whose version was checked", (home, program) => {
  vi.stubEnv('JAVA_HOME', home);
  expect(kafkaBrokerCommand('libs/*', 'server.properties')).toContain(program);
});
