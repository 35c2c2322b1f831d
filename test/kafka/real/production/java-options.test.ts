/** The check before a restart, with the real Java and Kafka. No broker runs. */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { must } from '../../../../src/base/assert.ts';
import { checkKafka } from '../../../../src/node/checks/check-kafka.ts';
import { PURPOSES } from '../../../../src/node/checks/purposes.ts';
import { loadConfiguration } from '../../../../src/node/configured-node.ts';

const BROKER =
  'process.roles=broker\nnode.id=2\ncontroller.listener.names=C\ncontroller.quorum.voters=1@127.0.0.1:9093';

async function problemsWith(variable: string, value: string, line = ''): Promise<string> {
  const dir = mkdtempSync(join(tmpdir(), 'quorate-java-'));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(dir, { recursive: true });
  });
  vi.stubEnv(variable, value);
  const config = join(dir, 'server.properties');
  writeFileSync(config, `${BROKER}\nlog.dirs=${dir}/data\n${line}\n`);
  const broker = must(loadConfiguration({ config }).broker, 'the file has a broker');
  const findings = await checkKafka({ err: () => {} }, broker, process.env, PURPOSES.restart);
  return findings.flatMap(({ status, message }) => (status === 'ok' ? [] : message)).join();
}

test.each([
  ['KAFKA_HEAP_OPTS', '-Xmx4GB', 'Invalid maximum heap size: -Xmx4GB'],
  ['KAFKA_HEAP_OPTS', '-Xms2G -Xmx1G', 'Initial heap size'],
  ['KAFKA_HEAP_OPTS', 'Xmx1G', 'does not begin with a dash'],
  ['JAVA_TOOL_OPTIONS', '-Dpassword=two words', 'does not begin with a dash'],
  ['KAFKA_OPTS', '-javaagent:/opt/missing/agent.jar=7071:rules.yml', '/opt/missing/agent.jar does not exist'],
])('refuses %s=%s', async (variable, value, text) => {
  expect(await problemsWith(variable, value)).toContain(text);
});

test('checks the settings although JAVA_TOOL_OPTIONS chooses a garbage collector', async () => {
  expect(await problemsWith('JAVA_TOOL_OPTIONS', '-XX:+UseG1GC', 'log.retention.hours=abc')).toContain(
    'Invalid value abc',
  );
});

test("does not take the broker's JMX port", async () => {
  const taken = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void taken.close());
  await once(taken, 'listening');
  const options = [
    `port=${(taken.address() as AddressInfo).port}`,
    'host=127.0.0.1',
    'authenticate=false',
    'ssl=false',
  ];
  const jmx = options.map((option) => `-Dcom.sun.management.jmxremote.${option}`).join(' ');
  expect(await problemsWith('JAVA_TOOL_OPTIONS', `${jmx} -Xss1m`)).toBe('');
});
