/** The command with which `quorate dev --kafka` runs a broker. */
import { afterEach, expect, test, vi } from 'vitest';
import { kafkaBrokerCommand } from '../../../src/node/dev/dev-kafka.ts';

afterEach(() => vi.unstubAllEnvs());

test.each([
  ['/opt/jdk', '/opt/jdk/bin/java'],
  ['', 'java'],
])("with JAVA_HOME='%s', checks the version of %s and runs it", (home, program) => {
  vi.stubEnv('JAVA_HOME', home);
  expect(kafkaBrokerCommand('libs/*', 'server.properties')).toContain(program);
});
